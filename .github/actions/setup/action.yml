name: Set up
description: Installs what the scripts cannot install themselves, in the container of the Swift toolchain.
runs:
  using: composite
  steps:
    - run: apt-get update -q && apt-get install -q -y --no-install-recommends bzip2 curl make zstd
      shell: bash
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    # For Kubernetes, Helm and the linters.
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
        generate-run-shell: false
        micromamba-binary-path: /usr/local/bin/micromamba
