# Each package in a Debian where nothing was ever built. Sourced by Scripts/suites/packages.
# shellcheck disable=SC2154 # $work is its folder for temporary files

check_fresh() {
    if [ "$(id -u)" -ne 0 ] || ! command -v debootstrap >/dev/null; then
        echo "skipped: a new Debian needs root and debootstrap"
        return
    fi
    check "a new Debian is there" new_debian
    check "the Debian package installs, and its demo runs" debian_package
    check "the tarball unpacks, and its demo begins within a minute" tarball
    cat "$work/first-line"
}

new_debian() {
    local release mirror
    release=$(. /etc/os-release && echo "$VERSION_CODENAME")
    # shellcheck disable=SC2016 # apt expands it
    mirror=$(apt-get indextargets --format '$(REPO_URI)' "Codename: $release" | sed -n 1p)
    debootstrap --variant=minbase "$release" "$work/debian" "$mirror"
    cp /etc/resolv.conf "$work/debian/etc/resolv.conf"
    inside "$work/debian" 0:0 apt-get update -q
}

debian_package() {
    cp -a "$work/debian" "$work/with-deb"
    cp dist/interlock_*.deb "$work/with-deb/tmp/interlock.deb"
    inside "$work/with-deb" 0:0 apt-get install -q -y --no-install-recommends /tmp/interlock.deb
    inside "$work/with-deb" 0:0 interlock demo --once
    inside "$work/with-deb" 0:0 apt-get remove -q -y interlock
    same "files that stay" "" "$(find "$work/with-deb/usr" -name '*interlock*')"
}

tarball() {
    local start line libraries
    cp -a "$work/debian" "$work/with-tarball"
    cp dist/interlock-*-linux-*.tar.gz "$work/with-tarball/tmp/interlock.tar.gz"
    start=$(date +%s%N)
    inside "$work/with-tarball" 0:0 apt-get install -q -y --no-install-recommends libcurl4 libyaml-0-2 tzdata
    libraries=$((($(date +%s%N) - start) / 1000000))
    inside "$work/with-tarball" 0:0 tar -xzf /tmp/interlock.tar.gz -C /usr/local --strip-components 1
    inside "$work/with-tarball" 0:0 interlock demo --once | {
        read -r line
        echo "first line after $((($(date +%s%N) - start) / 1000000)) ms, $libraries ms of it for libraries: $line" >"$work/first-line"
        cat
    }
    [ "$(sed -nE 's/^first line after ([0-9]+) ms.*/\1/p' "$work/first-line")" -lt 60000 ]
}
