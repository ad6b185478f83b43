# Checks a merge request against its target branch, writes the result as one comment, and replaces it after each push.
# Include this file in .gitlab-ci.yml, and set these variables of the project:
#   INTERLOCK_DEB_URL, INTERLOCK_DEB_SHA256   where you publish the package of `make package`
#   INTERLOCK_COMMENT_TOKEN                   a masked project access token with the role Reporter and the scope api
#
# A fork's pipeline has no token, and only keeps the result as an artifact. Whoever can push a branch here can read the token.
interlock:
  image: debian:12-slim
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  resource_group: interlock-$CI_MERGE_REQUEST_IID
  variables:
    MANIFESTS: deploy
    POLICIES: policies
    # With kustomize: the directories to build and check instead of MANIFESTS, separated by spaces. The image then needs kubectl.
    KUSTOMIZATIONS: ""
    GIT_DEPTH: "0"
  before_script:
    - apt-get update && apt-get install --yes --no-install-recommends ca-certificates curl git jq
    - curl --fail --silent --show-error --location --output /tmp/interlock.deb "$INTERLOCK_DEB_URL"
    - echo "$INTERLOCK_DEB_SHA256  /tmp/interlock.deb" | sha256sum --check
    - apt-get install --yes /tmp/interlock.deb
  script:
    # The first variable is set where the pipeline runs on the result of the merge.
    - git worktree add --force --detach .base "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"
    - |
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
    # The policies of the target branch are those in force.
    - |
      status=0
      interlock check "$MANIFESTS" --base ".base/$MANIFESTS" --policy ".base/$POLICIES" -o markdown --comment-size 990000 \
        >interlock.md || status=$?
    - exit "$status"
  # This also runs if the job fails before the check.
  after_script:
    - |
      marker='<!-- interlock-check -->'
      # An earlier verdict must not stay when the check has none.
      [ -s interlock.md ] || printf '%s\n### ❌ Interlock: the check has no result\n' "$marker" >interlock.md
      printf '\nFor commit %s. [The job](%s) has the log.\n' "$CI_COMMIT_SHA" "$CI_JOB_URL" >>interlock.md
      if [ -n "${INTERLOCK_COMMENT_TOKEN:-}" ]; then
        api() { printf 'PRIVATE-TOKEN: %s' "$INTERLOCK_COMMENT_TOKEN" | curl --fail --silent --show-error --header @- "$@"; }
        notes="$CI_API_V4_URL/projects/$CI_MERGE_REQUEST_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"
        me=$(api "$CI_API_V4_URL/user" | jq .id)
        earlier='' page=1
        while [ -z "$earlier" ]; do
          api --output /tmp/notes.json "$notes?sort=asc&per_page=100&page=$page"
          [ "$(jq length /tmp/notes.json)" -gt 0 ] || break
          earlier=$(jq --argjson me "$me" --arg marker "$marker" \
            'map(select(.author.id == $me and (.body | startswith($marker)))) | first | .id // empty' /tmp/notes.json)
          page=$((page + 1))
        done
        if [ -n "$earlier" ]; then method=PUT notes="$notes/$earlier"; else method=POST; fi
        api --output /dev/null --request "$method" --data-urlencode body@interlock.md "$notes"
      fi
  # With 2, people approve the change in the cluster after the merge.
  allow_failure:
    exit_codes: 2
  artifacts:
    when: always
    expose_as: Interlock
    paths: [interlock.md]
