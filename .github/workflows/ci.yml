name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Also run the parts that `.ci/run all` adds.
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  INTERLOCK_BUILD_CACHE: /tmp/interlock-build

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    container: &swift
      image: swift:6.3.1-bookworm
      # The tests of the manual and of the pods make Linux namespaces.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/run verify

  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    container: *swift
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - uses: actions/cache@v5
        with:
          path: /tmp/interlock-build
          key: test-swift-6.3.1-${{ hashFiles('Package.swift', 'Scripts/lib/build.bash') }}
          restore-keys: test-swift-6.3.1-
      - run: .ci/run test
      - run: tar -cf test-programs.tar -C .build/debug interlock interlockPackageTests.xctest
      - uses: actions/upload-artifact@v7
        with:
          name: test-programs
          path: test-programs.tar
          retention-days: 1
          if-no-files-found: error

  system:
    name: ${{ matrix.part }}
    needs: test
    strategy:
      fail-fast: false
      matrix:
        part: >-
          ${{ fromJSON(inputs.all
          && '["manual", "contract", "slow", "newest", "install", "library", "release"]'
          || '["manual", "contract"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    container: *swift
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - if: matrix.part == 'library' || matrix.part == 'release'
        uses: actions/cache@v5
        with:
          path: /tmp/interlock-build
          key: ${{ matrix.part }}-swift-6.3.1-${{ hashFiles('Package.swift', 'Scripts/lib/build.bash') }}
          restore-keys: ${{ matrix.part }}-swift-6.3.1-
      - uses: actions/download-artifact@v8
        with:
          name: test-programs
      # build.bash links .build to the cache, which it does only while there is no .build.
      - run: |
          . Scripts/lib/build.bash
          mkdir -p "$(programs)"
          tar -xf test-programs.tar -C "$(programs)"
        shell: bash
      - run: .ci/run ${{ matrix.part }}
