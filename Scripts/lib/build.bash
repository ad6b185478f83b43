# Builds with SwiftPM, and says in one line how far it is. Sourced by scripts that build, from the project's folder.

# shellcheck source=Scripts/lib/progress.bash
. Scripts/lib/progress.bash

# Where INTERLOCK_BUILD_CACHE names a folder, a new clone builds in there: its packages are compiled once for each toolchain and
# list of dependencies, and everything of the clone's own anew. SwiftPM notices changed flags by itself.
BUILD_FOLDER=.build
# Whoever empties that folder leaves a link to nothing.
if [ -L .build ] && [ ! -e .build ]; then rm .build; fi
if [ -n "${INTERLOCK_BUILD_CACHE:-}" ] && [ ! -e .build ]; then
    key=interlock-build-$({ swift --version 2>/dev/null; sed -n '/\.package(/p' Package.swift; } | cksum | cut -d ' ' -f 1)
    mkdir -p "$INTERLOCK_BUILD_CACHE/$key"
    touch "$INTERLOCK_BUILD_CACHE/$key"
    ln -s "$(cd "$INTERLOCK_BUILD_CACHE/$key" && pwd -P)" .build
    for module in Sources/*/* Tests/*/*; do
        find -L .build -maxdepth 4 -name "$(basename "$module").build" -prune -exec rm -rf {} +
    done
    # Builds that no clone has used for a month. The folder may contain other things, too.
    find "$INTERLOCK_BUILD_CACHE" -mindepth 1 -maxdepth 1 -name 'interlock-build-[0-9]*' -mtime +30 -exec rm -rf {} +
fi
# SwiftPM takes a build for another one where its folder has another name.
if [ -L .build ]; then
    BUILD_FOLDER=$(cd .build && pwd -P)
    touch "$BUILD_FOLDER" # Its age is the time since its last use.
fi

# The program and all tests share one development build (docs/contributing/decisions/0028). Package.swift has the flags of single modules.
export INTERLOCK_DEVELOPMENT_BUILD=1
BUILD_FLAGS=(--scratch-path "$BUILD_FOLDER" --disable-default-traits)
# Backtraces still name functions. SwiftPM cannot link tests without an index, but it needs none of the system's modules.
BUILD_FLAGS+=(-debug-info-format none -Xswiftc -index-ignore-system-modules)
# The release build keeps the compiler's self-checks.
BUILD_FLAGS+=(-Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify -Xswiftc -Xfrontend -Xswiftc -sil-verify-none)
# Every edit ends with a link. This linker comes with Swift.
BUILD_FLAGS+=(-Xswiftc -use-ld=lld)

# The compiler is faster with its heap in huge pages. Only builds get this setting, so that tests run Interlock as users do.
COMPILER_TUNING=GLIBC_TUNABLES=${GLIBC_TUNABLES-glibc.malloc.hugetlb=1}

# The folder with the programs that were built: the link that a build leaves, because SwiftPM takes a second to say it.
PROGRAMS_FOLDER=$BUILD_FOLDER/debug
programs() { echo "$PROGRAMS_FOLDER"; }

# build_tests TITLE [TEST TARGET]…: all of them by default. With INTERLOCK_BUILT set, an earlier step has built them.
build_tests() {
    local title=$1
    shift
    if [ -n "${INTERLOCK_BUILT:-}" ]; then return; fi
    if [ ! -e "$PROGRAMS_FOLDER/interlockPackageTests.xctest" ]; then title+=" (the first build takes some minutes)"; fi
    if [ $# -eq 0 ]; then
        build "$title" --build-tests
    else
        INTERLOCK_TEST_TARGETS=$(IFS=, && echo "$*") build "$title" --product interlockPackageTests
    fi
}

# Builds the program as it is shipped, at RELEASE_PROGRAM. The packages strip it, so debug information would only cost time.
# shellcheck disable=SC2034 # for the scripts that call build_release
RELEASE_PROGRAM=$BUILD_FOLDER/release/interlock
build_release() {
    env -u INTERLOCK_DEVELOPMENT_BUILD "$COMPILER_TUNING" swift build --scratch-path "$BUILD_FOLDER" --disable-default-traits --configuration release \
        --static-swift-stdlib -debug-info-format none --product interlock 2>&1 </dev/null |
        show_build "building Interlock for release (the first build takes 15 to 30 minutes on 2 cores)" "$BUILD_FOLDER/release" interlock
}

# Sets TEST_COMMAND to what runs the tests that were built. On Linux they are a program, which begins at once; `swift test` looks
# at the whole package first.
set_test_command() {
    local program=$PROGRAMS_FOLDER/interlockPackageTests.xctest
    if [ -f "$program" ]; then
        TEST_COMMAND=("$program" --testing-library swift-testing)
    else
        # shellcheck disable=SC2034 # results.bash runs it
        TEST_COMMAND=(swift test --skip-build "${BUILD_FLAGS[@]}")
    fi
}

# build TITLE [ARGUMENT OF swift build]…: prints what the compiler has to say, and otherwise only the progress.
build() {
    local title=$1 product=
    shift
    # Further arguments could select another configuration or directory.
    if [ $# -eq 2 ] && [ "$1" = --product ]; then product=$2; fi
    env "$COMPILER_TUNING" swift build "${BUILD_FLAGS[@]}" "$@" 2>&1 </dev/null | show_build "$title" "$PROGRAMS_FOLDER" "$product"
}
