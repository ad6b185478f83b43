# Runs tests and counts from Swift Testing's own report, because the console also has a line of XCTest's that says
# "Executed 0 tests" whatever happened. Sourced by the scripts that run tests.

# shellcheck source=Scripts/lib/retry.bash
. Scripts/lib/retry.bash

# Seconds after which a run of tests is taken for hanging.
TEST_LIMIT=${TEST_LIMIT:-1800}

# Where the reports are collected; a caller's folder is used and kept.
begin_results() {
    if [ -z "${RESULTS_FOLDER:-}" ]; then
        RESULTS_FOLDER=$(mktemp -d)
        # Expanded now: the folder of this run.
        # shellcheck disable=SC2064
        trap "rm -rf '$RESULTS_FOLDER'" EXIT
    fi
    export RESULTS_FOLDER
}

# run_tests TITLE [ARGUMENT OF swift test]…: runs, shows the progress, and leaves a count or what broke.
run_tests() {
    local title=$1 name=${1//[^A-Za-z0-9]/-} start=$SECONDS last=.build/last-${1//[^A-Za-z0-9]/-}
    shift
    if [ -s "$last" ]; then echo "$title ($(cat "$last") the last time)"; else echo "$title"; fi
    attempt_tests "$name" "$@"
    echo "  took $(duration $((SECONDS - start)))"
    if [ -s "$RESULTS_FOLDER/$name.count" ]; then
        echo "$(cut -d ' ' -f 1 "$RESULTS_FOLDER/$name.count") tests in $(duration $((SECONDS - start)))" >"$last"
    fi
    repeat_failures "$name"
}

# leave_out REASON: a part cannot run on this machine. It is named at the end.
leave_out() { echo "$1" >>"$RESULTS_FOLDER/skipped"; }

attempt_tests() {
    local name=$1 status=0 report=$RESULTS_FOLDER/$1-swift-testing.xml xunit total failed skipped
    shift
    set_test_command
    # `swift test` puts "-swift-testing" behind the name that it is given.
    if [ "${TEST_COMMAND[0]}" = swift ]; then xunit=$RESULTS_FOLDER/$name.xml; else xunit=$report; fi
    # Thousands of "started" and "passed" lines hide the few that matter; a dot stands for each test that passed.
    limited_tests --xunit-output "$xunit" "$@" 2>&1 |
        tee "$RESULTS_FOLDER/$name.log" | show_progress || status=$?
    if [ "$status" -eq 130 ]; then exit 130; fi
    if [ "$status" -ne 0 ]; then keep_log "$name"; fi
    if [ "$status" -eq 124 ]; then
        echo "$name: the tests were still running after $TEST_LIMIT s and were ended" >"$RESULTS_FOLDER/$name.broken"
        unfinished_tests "$RESULTS_FOLDER/$name.log"
        return 0
    fi
    if [ ! -s "$report" ] || ! grep -q '</testsuites>' "$report"; then
        echo "the tests ended with status $status and without a report; the last lines were:" >&2
        tail -n 30 "$RESULTS_FOLDER/$name.log" >&2
        echo "$name: no report" >"$RESULTS_FOLDER/$name.broken"
        return 0
    fi
    total=$(grep -c '<testcase ' "$report" || true)
    skipped=$(grep -c '<skipped' "$report" || true)
    total=$((total - skipped))
    failed=$(awk '/<testcase /{inside = 1} inside && /<failure/{failed++; inside = 0} END{print failed + 0}' "$report")
    if [ "$total" -eq 0 ]; then
        echo "$name: no test ran" >"$RESULTS_FOLDER/$name.broken"
    elif [ "$status" -ne 0 ] && [ "$failed" -eq 0 ]; then
        tail -n 30 "$RESULTS_FOLDER/$name.log" >&2
        echo "$name: the tests ended with status $status although no test failed" >"$RESULTS_FOLDER/$name.broken"
    fi
    echo "$((total - failed)) $failed $skipped" >"$RESULTS_FOLDER/$name.count"
}

# keep_log NAME: the seeds are shown, too, because the file may be gone with the machine.
keep_log() {
    grep -aiE 'seeds?[ =:]+[0-9]' "$RESULTS_FOLDER/$1.log" | cut -c -200 | tail -n 10 || true
    if cp "$RESULTS_FOLDER/$1.log" ".build/failed-$1.log" 2>/dev/null; then echo "the whole output is in .build/failed-$1.log"; fi
}

# The tests with an end: when it has taken TEST_LIMIT seconds (status 124), it is killed with all that it started, so that
# nothing is left to hold files and ports, or the pipe that is read to its end.
limited_tests() {
    local status=0 tests watch late lines
    late=$(mktemp)
    # Ctrl-C does not reach the tests, because they have their own process group.
    trap 'rm -f "$late"; abort_tests' INT TERM HUP
    # By lines, so that nothing is missing of the log of tests that had to be ended.
    lines=()
    if command -v stdbuf >/dev/null; then lines=(stdbuf -oL); fi
    set -m
    # All at once, hundreds of tests keep each other from the few threads for half a minute, and time limits pass.
    NO_COLOR=1 SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=${TEST_WIDTH:-6} \
        ${lines[@]+"${lines[@]}"} "${TEST_COMMAND[@]}" "$@" </dev/null &
    tests=$!
    set +m
    (
        end=$((SECONDS + TEST_LIMIT))
        while [ "$SECONDS" -lt "$end" ]; do sleep 1; done
        echo late >"$late"
        show_threads "$tests"
        kill_tree "$tests"
    ) &
    watch=$!
    wait "$tests" || status=$?
    # A subshell that has only just started still has the handler of the trap above, and would lose a SIGTERM.
    { kill -KILL "$watch" && wait "$watch"; } 2>/dev/null || true
    kill -KILL -- "-$tests" 2>/dev/null || true
    if [ -s "$late" ]; then status=124; fi
    rm -f "$late"
    return "$status"
}

abort_tests() {
    local job
    # Nobody reads the output any more, so bash would die while it reports the first killed job.
    exec >/dev/null 2>&1
    for job in $(jobs -p); do kill_tree "$job"; done
    exit 130
}

# Children can have their own process groups, and would lose their parent: all are listed first.
kill_tree() {
    local processes
    read -r -d '' -a processes < <(processes_of "$1") || true
    kill -KILL "${processes[@]}" 2>/dev/null || true
}

# A process and all that came of it, the youngest first.
processes_of() {
    local child
    for child in $(pgrep -P "$1"); do processes_of "$child"; done
    echo "$1"
}

# What the threads of tests that do not end are doing, where there is a debugger to ask. Those that wait for the network are
# left out.
show_threads() {
    local process
    for process in $(processes_of "$1"); do
        case $(ps -o args= -p "$process") in *swiftpm-testing-helper* | *.xctest*) break ;; esac
    done
    if command -v gdb >/dev/null; then
        timeout 60 gdb -p "$process" -batch -ex 'thread apply all backtrace 12' 2>/dev/null
    elif command -v lldb >/dev/null; then
        timeout 60 lldb -p "$process" --batch -o 'thread backtrace all -c 12' 2>/dev/null
    fi | awk '
        function finish() { if (block != "" && block !~ /curl_multi_poll|epoll_wait/) printf "%s", block; block = "" }
        /^Thread |^[* ]*thread #/ { finish() }
        /^Thread |^[* ]*thread #|^#|frame #/ { block = block substr($0, 1, 200) "\n" }
        END { finish() }' | head -n 200 || true
}

# The tests in a log that began and did not end.
unfinished_tests() {
    echo "began and did not end:"
    sed -nE 's/^◇ Test (".*"|[^ ]+\(\)) started\.$/\1/p' "$1" | sort >"$1.began"
    sed -nE 's/^[✔✘➜] Test (".*"|[^ ]+\(\)) .*(passed|failed|skipped).*$/\1/p' "$1" | sort >"$1.ended"
    comm -23 "$1.began" "$1.ended" | sed 's/^/  /'
}

# A dot for each test that passed, and what failed with its details. What the tests log stays in their file.
show_progress() {
    awk '
        function show() { if (dots) printf "\n"; dots = 0; print; fflush() }
        /^(◇|✔|✘|➜|━)/ { details = 0 }
        /Fatal error|Program crashed/ { details = 80 }
        /^✘ / && !/known issue/ && !/^✘ Suite / { if (/ recorded an issue/) details = 60; show(); next }
        /^(Thread |[* ]*thread #|#[0-9]+ | *frame #)/ { show(); next }
        /^✔ Test .* passed after / && !/ Test run with / { printf "."; if (++dots % 100 == 0) printf "\n"; fflush(); next }
        details > 0 { details--; show() }
        END { if (dots) printf "\n" }'
}

# Prints the closing line; ends with 1 unless at least one test ran and all passed.
finish_results() {
    local passed=0 failed=0 skipped=0 count file
    for file in "$RESULTS_FOLDER"/*.count; do
        [ -e "$file" ] || continue
        read -r -a count <"$file"
        passed=$((passed + count[0]))
        failed=$((failed + count[1]))
        skipped=$((skipped + count[2]))
    done
    for file in "$RESULTS_FOLDER"/*.broken; do
        [ -e "$file" ] || continue
        sed 's/^/error: /' "$file"
        failed=$((failed + 1))
    done
    if [ "$((passed + failed))" -eq 0 ]; then
        echo "error: no test ran"
        failed=1
    fi
    if [ "$failed" -gt 0 ] && grep -hqE '^✘ Test ' "$RESULTS_FOLDER"/*.log 2>/dev/null; then
        echo "failed:"
        grep -hE '^✘ Test .* failed after' "$RESULTS_FOLDER"/*.log | grep -v '^✘ Test run with' | sed 's/^✘ Test /  /' || true
    fi
    if [ -s "$RESULTS_FOLDER/unstable" ]; then sed 's/^/passed at the second try: /' "$RESULTS_FOLDER/unstable"; fi
    if [ -s "$RESULTS_FOLDER/skipped" ]; then sed 's/^/skipped: /' "$RESULTS_FOLDER/skipped"; fi
    if [ "$skipped" -gt 0 ]; then echo "$skipped skipped"; fi
    echo "$passed passed, $failed failed"
    [ "$failed" -eq 0 ]
}
