# Runs the stages of CI, and sums up their results. Sourced after build.bash and tools.bash.

begin_stages() {
    STAGES_BEGAN=$SECONDS
    STAGES_FOLDER=$(mktemp -d)
    passed=0
    failed=0
    started=0
    background=()
    trap end_background EXIT
    touch "$STAGES_FOLDER"/{times,notes}
}

end_background() {
    local job
    for job in $(jobs -p); do kill -TERM -- "-$job" 2>/dev/null || true; done
    rm -rf "$STAGES_FOLDER"
}

# stage TITLE COMMAND…
stage() {
    local title=$1 status=0 began=$SECONDS
    shift
    printf '\n== %s\n' "$title"
    "$@" </dev/null 2>&1 | tee "$STAGES_FOLDER/log" || status=$?
    count_stage "$title" "$STAGES_FOLDER/log" "$status" $((SECONDS - began))
}

# stage_beside TITLE COMMAND…: runs while the next stages do. join_stages shows its output.
stage_beside() {
    local file=$STAGES_FOLDER/beside-$((++started))
    echo "$1" >"$file.title"
    shift
    # In a process group of its own, so that all of it can be ended.
    set -m
    (
        began=$SECONDS status=0
        "$@" || status=$?
        echo "$status $((SECONDS - began))" >"$file.end"
    ) </dev/null >"$file" 2>&1 &
    set +m
    background[started]=$!
}

# when_idle COMMAND…: leaves the processors to tests with time limits. `nice` is not enough: for root, SwiftPM resets it.
when_idle() {
    if chrt --idle 0 true 2>/dev/null; then chrt --idle 0 "$@"; else nice -n 19 "$@"; fi
}

# join_stages [TITLE]: waits for this stage, or for all.
join_stages() {
    local index file status seconds
    for index in "${!background[@]}"; do
        file=$STAGES_FOLDER/beside-$index status=1 seconds=0
        if [ $# -gt 0 ] && [ "$(cat "$file.title")" != "$1" ]; then continue; fi
        if wait "${background[index]}"; then read -r status seconds <"$file.end"; fi
        printf '\n== %s\n' "$(cat "$file.title")"
        cat "$file"
        count_stage "$(cat "$file.title")" "$file" "$status" "$seconds" ", beside others"
        unset 'background[index]'
    done
}

# skip_stage TITLE REASON
skip_stage() { echo "skipped: $1: $2" >>"$STAGES_FOLDER/notes"; }

# count_stage TITLE LOG STATUS SECONDS [REMARK]: counts its closing line. A bad end without a failed test is a failure of its own.
count_stage() {
    local title=$1 log=$2 status=$3 failures=0 line
    if [[ $(grep -aE '^[0-9]+ passed, [0-9]+ failed$' "$log" | tail -n 1) =~ ^([0-9]+)\ passed,\ ([0-9]+) ]]; then
        passed=$((passed + BASH_REMATCH[1]))
        failures=${BASH_REMATCH[2]}
    fi
    # A skip needs its reason, so that no other program's status 77 passes for one.
    if [ "$status" -eq "$SKIPPED" ] && grep -aq '^skipped: ' "$log"; then status=0; fi
    if [ "$status" -ne 0 ] && [ "$failures" -eq 0 ]; then failures=1; fi
    failed=$((failed + failures))
    while IFS= read -r line; do
        echo "${line%%: *}: $title: ${line#*: }"
    done < <(grep -aE '^(skipped|passed at the second try): ' "$log" | sort -u) >>"$STAGES_FOLDER/notes"
    if [ "$failures" -gt 0 ]; then echo "failed: $title" >>"$STAGES_FOLDER/notes"; fi
    printf '%12s  %s\n' "$(duration "$4")" "$title${5:-}" | tee -a "$STAGES_FOLDER/times"
}

# Prints the last lines; ends with 1 if anything failed.
finish_stages() {
    printf '\n== summary\n'
    cat "$STAGES_FOLDER/times"
    echo "total time: $(duration $((SECONDS - STAGES_BEGAN)))"
    cat "$STAGES_FOLDER/notes"
    echo "$passed passed, $failed failed"
    [ "$failed" -eq 0 ]
}
