# Writes the result of interlock-check.yml as one comment, and replaces it after each push. It must be on the default branch.
#
# This workflow may write, also for pull requests from forks. So it checks nothing out, and treats the artifact only as text.
name: Interlock comment

on:
  workflow_run:
    workflows: [Interlock check]
    types: [completed]

permissions:
  actions: read
  pull-requests: write

concurrency:
  group: interlock-comment-${{ github.event.workflow_run.head_repository.id }}-${{ github.event.workflow_run.head_branch }}

jobs:
  comment:
    if: github.event.workflow_run.event == 'pull_request' && github.event.workflow_run.conclusion != 'cancelled'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - name: Write the comment
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          RUN: ${{ github.event.workflow_run.id }}
          RUN_URL: ${{ github.event.workflow_run.html_url }}
          COMMIT: ${{ github.event.workflow_run.head_sha }}
          BRANCH: ${{ github.event.workflow_run.head_repository.owner.login }}:${{ github.event.workflow_run.head_branch }}
        run: |
          set -o pipefail
          cd "$RUNNER_TEMP"
          # GitHub names the pull request, not the artifact, which could name any. After a newer push there is none.
          number=$(gh api --method GET "repos/$GH_REPO/pulls" -f state=open -f head="$BRANCH" \
            --jq 'map(select(.head.sha == env.COMMIT)) | first | .number // empty')
          [ -n "$number" ] || exit 0

          # An earlier verdict must not stay when the check has none.
          marker='<!-- interlock-check -->'
          if gh run download "$RUN" --name interlock-comment --dir artifact && [ ! -L artifact/comment.md ] &&
            [ "$(head -n 1 artifact/comment.md)" = "$marker" ] && [ "$(wc -c <artifact/comment.md)" -le 65000 ]; then
            cp artifact/comment.md body.md
          else
            printf '%s\n### ❌ Interlock: the check has no result\n' "$marker" >body.md
          fi
          printf '\nFor commit %s. [The run](%s) has the log, and room for a longer result.\n' "$COMMIT" "$RUN_URL" >>body.md

          earlier=$(MARKER=$marker gh api --paginate "repos/$GH_REPO/issues/$number/comments" \
            --jq '.[] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARKER))) | .id' | tail -n 1)
          if [ -n "$earlier" ]; then
            gh api --silent --method PATCH "repos/$GH_REPO/issues/comments/$earlier" -F body=@body.md
          else
            gh api --silent "repos/$GH_REPO/issues/$number/comments" -F body=@body.md
          fi
