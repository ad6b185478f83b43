# Checks a pull request against its base branch. Copy this file and interlock-comment.yml to .github/workflows.
#
# This workflow reads the pull request's files, so it has no secrets and cannot write. The other one writes the comment.
# It needs the repository variables INTERLOCK_DEB_URL and INTERLOCK_DEB_SHA256: where you publish the package of `make package`.
name: Interlock check

on:
  pull_request:

permissions:
  contents: read

concurrency:
  group: interlock-check-${{ github.event.pull_request.number }}
  cancel-in-progress: true

env:
  MANIFESTS: deploy
  POLICIES: policies
  # With kustomize: the directories to build and check instead of MANIFESTS, separated by spaces.
  KUSTOMIZATIONS: ""

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      # The result of the merge. Its first parent is the base branch.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2
          persist-credentials: false

      - name: Install Interlock
        env:
          URL: ${{ vars.INTERLOCK_DEB_URL }}
          SHA256: ${{ vars.INTERLOCK_DEB_SHA256 }}
        run: |
          curl --fail --silent --show-error --location --output "$RUNNER_TEMP/interlock.deb" "$URL"
          echo "$SHA256  $RUNNER_TEMP/interlock.deb" | sha256sum --check
          sudo apt-get install --yes "$RUNNER_TEMP/interlock.deb"

      - name: Check
        run: |
          git worktree add --detach .base HEAD^1
          if [ -n "$KUSTOMIZATIONS" ]; then
            MANIFESTS=$(mktemp -d built.XXXXXX)
            mkdir ".base/$MANIFESTS"
            for overlay in $KUSTOMIZATIONS; do
              file="$MANIFESTS/overlay-${overlay//\//_}.yaml"
              # A change can add or delete an overlay. One that neither side has is an error.
              if [ -d ".base/$overlay" ] && ! kubectl kustomize ".base/$overlay" >".base/$file"; then
                echo "warning: the base branch cannot build $overlay, so all its objects count as new" >&2
                rm ".base/$file"
              fi
              if [ -d "$overlay" ] || [ ! -d ".base/$overlay" ]; then kubectl kustomize "$overlay" >"$file"; fi
            done
          fi
          [ -e "$MANIFESTS" ] || [ -e ".base/$MANIFESTS" ] || { echo "error: neither branch has $MANIFESTS; correct MANIFESTS" >&2; exit 1; }
          mkdir -p "$MANIFESTS" ".base/$MANIFESTS"
          # The policies of the base branch are those in force.
          check=(interlock check "$MANIFESTS" --base ".base/$MANIFESTS" --policy ".base/$POLICIES")
          status=0
          "${check[@]}" -o markdown >"$RUNNER_TEMP/comment.md" || status=$?
          "${check[@]}" -o markdown --comment-size 1000000 >>"$GITHUB_STEP_SUMMARY" || true
          # With 2, people approve the change in the cluster after the merge.
          [ "$status" -eq 0 ] || [ "$status" -eq 2 ]

      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: interlock-comment
          path: ${{ runner.temp }}/comment.md
          retention-days: 1
