# Turns SwiftPM's output into one line of progress. Sourced by build.bash.
#
# SwiftPM's own total is not shown, because it grows with each module that starts. Its build manifest lists all object files of a
# product in advance, so a first build counts those. In a later build, nobody knows in advance how many are out of date.

# objects_to_build FOLDER PRODUCT: the object files of a product, if it was never linked in FOLDER, such as .build/debug.
objects_to_build() {
    if [ -z "$2" ] || [ -e "$1/$2" ] || [ -e "$1/$2.xctest" ]; then return; fi
    grep -sFA 2 "/$2.product/Objects.LinkFileList\":" "$1.yaml" | tr '"' '\n' | grep '\.o$' | grep -v '\.swiftmodule\.o$' || true
}

# count_existing FILE…
count_existing() {
    local file count=0
    for file in "$@"; do
        if [ -e "$file" ]; then count=$((count + 1)); fi
    done
    echo "$count"
}

# show_build TITLE [FOLDER PRODUCT]: reads the output of `swift build`. BUILD_PROGRESS_SECONDS is the time between updates.
show_build() {
    local title=$1 start=$SECONDS shown=0 pause=15 erase='' step='' objects=() line object elapsed
    if [ -t 1 ]; then pause=1 erase=$'\r\033[K'; fi
    echo "$title"
    while IFS= read -r line; do
        case $line in
        '['*/*']'*) ;;
        'Building for '*)
            # SwiftPM has written the manifest by now.
            objects=()
            while IFS= read -r object; do objects+=("$object"); done < <(objects_to_build "${2:-}" "${3:-}")
            continue
            ;;
        'Build complete!'* | 'Build of '*' complete!'* | 'Comput'* | 'Creating working copy'* | 'Fetch'* | 'Working copy of '* | '') continue ;;
        # SwiftPM asks for both ways of compiling when Package.swift chooses whole modules.
        'remark: Incremental compilation has been disabled: '*'whole module optimization') continue ;;
        *)
            printf '%s%s\n' "$erase" "$line"
            continue
            ;;
        esac
        elapsed=$((SECONDS - start))
        if [ $((elapsed - shown)) -lt "${BUILD_PROGRESS_SECONDS:-$pause}" ]; then continue; fi
        # Downloads are counted in the same form, but in Git objects.
        if [[ $line == *'] Fetching '* ]] || ! [[ $line =~ ^\[([1-9][0-9]*)/ ]]; then continue; fi
        shown=$elapsed step="step ${BASH_REMATCH[1]}"
        if [ ${#objects[@]} -gt 0 ]; then step="$(count_existing "${objects[@]}") of ${#objects[@]} files compiled"; fi
        printf '%s  %s, %s so far' "$erase" "$step" "$(duration "$elapsed")"
        if [ ! -t 1 ]; then echo; fi
    done
    printf '%s' "$erase"
    elapsed=$((SECONDS - start))
    if [ "$elapsed" -ge 5 ]; then echo "  took $(duration "$elapsed")"; fi
}

duration() {
    if [ "$1" -ge 60 ]; then echo "$(($1 / 60)) min $(($1 % 60)) s"; else echo "$1 s"; fi
}
