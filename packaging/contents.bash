# What is in the packages. Sourced by Scripts/release/package, Scripts/suites/e2e and packaging/image-files, from the project's folder.

# usr_of PROGRAM VERSION FOLDER ZSH_FOLDER: the tree that belongs into /usr or /usr/local.
usr_of() {
    local program=$1 version=$2 folder=$3 zsh=$4
    mkdir -p "$folder"/{bin,share/man/man1,share/doc/interlock,share/bash-completion/completions,"$zsh",share/fish/vendor_completions.d}
    install -m 755 "$program" "$folder/bin/interlock"
    # kubectl finds its plugins, and what completes them, by these names.
    ln -s interlock "$folder/bin/kubectl-interlock"
    ln -s interlock "$folder/bin/kubectl_complete-interlock"
    "$program" --generate-completion-script bash >"$folder/share/bash-completion/completions/interlock"
    "$program" --generate-completion-script zsh >"$folder/$zsh/_interlock"
    "$program" --generate-completion-script fish >"$folder/share/fish/vendor_completions.d/interlock.fish"
    "$program" --experimental-dump-help | python3 packaging/man.py "$version" "$SOURCE_DATE_EPOCH" |
        gzip -n -9 >"$folder/share/man/man1/interlock.1.gz"
    licences_in "$folder/share/doc/interlock"
}

# licences_in FOLDER: the licence of Interlock, and those of everything that is linked in statically or embedded.
licences_in() {
    local checkout file toolchain
    cp LICENSE "$1/LICENSE"
    for checkout in "${CHECKOUTS:-.build/checkouts}"/*/; do
        [ -d "$checkout" ] || { echo "package: there are no sources of the linked packages in $checkout" >&2; return 1; }
        (cd "$checkout" && find . -not -path '*/.git/*' \( -name 'LICENSE*' -o -name 'NOTICE*' \) -type f) |
            while IFS= read -r file; do
                install -D -m 644 "$checkout/$file" "$1/third-party/$(basename "$checkout")/$file"
            done
    done
    install -D -m 644 packaging/PRICES-NOTICE "$1/third-party/prices/NOTICE"
    toolchain=$(dirname "$(readlink -f "$(command -v swift)")")/../share/swift/LICENSE.txt
    install -D -m 644 "$toolchain" "$1/third-party/swift/LICENSE.txt"
}

# copyright_of FOLDER: the same in one file, each text once.
copyright_of() {
    local file sum
    declare -A names=()
    while IFS= read -r file; do
        sum=$(sha256sum <"$1/$file")
        names[$sum]+="${names[$sum]:+, }$file"
    done < <(cd "$1" && find . -type f -printf '%P\n' | sort)
    while IFS= read -r file; do
        sum=$(sha256sum <"$1/$file")
        if [ -z "${names[$sum]}" ]; then continue; fi
        printf '%s\n\n' "== ${names[$sum]}"
        cat "$1/$file"
        printf '\n'
        names[$sum]=
    done < <(cd "$1" && find . -type f -printf '%P\n' | sort)
}

# control_of PROGRAM VERSION ARCHITECTURE KILOBYTES: the Debian package's control file.
control_of() {
    local folder depends
    folder=$(mktemp -d)
    mkdir "$folder/debian"
    printf 'Source: interlock\n\nPackage: interlock\nArchitecture: any\n' >"$folder/debian/control"
    depends=$(cd "$folder" && dpkg-shlibdeps -O -e"$1" 2>/dev/null | sed -n 's/^shlibs:Depends=//p')
    rm -r "$folder"
    cat <<CONTROL
Package: interlock
Version: $2
Architecture: $3
Maintainer: The Interlock maintainers
Installed-Size: $4
Depends: $depends, tzdata
Recommends: ca-certificates
Section: admin
Priority: optional
Description: approval of changes to GPU nodes and AI agents in Kubernetes
 Interlock is a Kubernetes controller that checks changes to GPU nodes and AI
 agents before they happen. This package contains the command line, which also
 is a plugin of kubectl, and the controller.
CONTROL
}

# tar_of FOLDER NAME…: a tar archive that depends only on the files.
tar_of() {
    tar --directory "$1" --create --format=gnu --sort=name --owner=0 --group=0 --numeric-owner \
        --mtime="@$SOURCE_DATE_EPOCH" "${@:2}"
}

# layers_of PROGRAM COPYRIGHT FOLDER: the files of the image, in FOLDER/runtime and FOLDER/program.
layers_of() {
    runtime_of "$1" "$3/runtime"
    install -D -m 755 "$1" "$3/program/usr/bin/interlock"
    install -D -m 644 "$2" "$3/program/usr/share/doc/interlock/copyright"
    # Pods that name the program of version 0.1.0 by its path keep working.
    mkdir -p "$3/program/usr/local/bin"
    ln -s ../../bin/interlock "$3/program/usr/local/bin/interlock"
}

# image_of PROGRAM VERSION COPYRIGHT FOLDER: prints the container image as an archive. It works in FOLDER.
image_of() {
    local folder=$4
    layers_of "$1" "$3" "$folder"
    tar_of "$folder/runtime" . >"$folder/1-runtime.tar"
    tar_of "$folder/program" . >"$folder/2-program.tar"
    python3 -B packaging/image.py "$folder/layout" "$2" "$(dpkg --print-architecture)" "$folder"/*.tar
    tar_of "$folder/layout" blobs index.json manifest.json oci-layout
}

# chart_of VERSION FOLDER: prints the Helm chart as an archive. It works in FOLDER.
chart_of() {
    mkdir -p "$2"
    python3 -B packaging/chart.py "$2/interlock" "$1" >&2
    tar_of "$2" interlock | gzip -n -9
}

# runtime_of PROGRAM FOLDER: all files besides the program that it needs, and no shell.
runtime_of() {
    local library packages package
    mkdir -p "$2"/{etc/ssl/certs,tmp,usr/share/zoneinfo,var/lib/dpkg/status.d}
    while IFS= read -r library; do
        install -D -m 755 "$library" "$2$library"
    done < <(libraries "$1")
    cp /etc/ssl/certs/ca-certificates.crt "$2/etc/ssl/certs/"
    # The names of zones begin with a capital. The rest are copies, tables, and a link to this machine's own zone.
    cp -RP /usr/share/zoneinfo/[[:upper:]]* "$2/usr/share/zoneinfo/"
    echo 'interlock:x:65532:65532::/nonexistent:/usr/sbin/nologin' >"$2/etc/passwd"
    echo 'interlock:x:65532:' >"$2/etc/group"
    echo 'hosts: files dns' >"$2/etc/nsswitch.conf"
    chmod 1777 "$2/tmp"
    # Scanners look there for the packages that an image was made from.
    packages=$({ libraries "$1" | while IFS= read -r library; do package_of "$library"; done; echo ca-certificates; echo tzdata; } | sort -u)
    for package in $packages; do
        dpkg-query --status "$package" >"$2/var/lib/dpkg/status.d/$package"
        install -D -m 644 "/usr/share/doc/$package/copyright" "$2/usr/share/doc/$package/copyright"
    done
}

libraries() {
    ldd "$1" | sed -nE 's|^.* => (/[^ ]+) .*|\1|p; s|^\t(/[^ ]+) \(.*|\1|p' | sort -u
}

# dpkg knows files by the path before or after the merge of /lib and /usr/lib. Swift's own libraries have no package.
package_of() {
    { dpkg-query --search "$1" 2>/dev/null || dpkg-query --search "/usr$1" 2>/dev/null || dpkg-query --search "${1#/usr}" 2>/dev/null; } |
        sed -n '1s/:.*//p' || true
}

# krew_manifest VERSION ARCHITECTURE URL TARBALL
krew_manifest() {
    cat <<MANIFEST
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: interlock
spec:
  version: v$1
  shortDescription: Approve changes to GPU nodes and AI agents
  description: |
    Shows the changes that wait for you, with their cost and impact. You approve or deny them, or stop all agents.
    Interlock must be installed in the cluster: kubectl interlock install --apply
  caveats: |
    The program needs libcurl, libyaml, OpenSSL 3 and time zones. On Debian: apt-get install libcurl4 libyaml-0-2 tzdata
  platforms:
  - selector:
      matchLabels:
        os: linux
        arch: $2
    uri: $3
    sha256: $(sha256sum "$4" | cut -d ' ' -f 1)
    bin: interlock
    files:
    - from: "*/bin/interlock"
      to: .
    - from: "*/share/doc/interlock/LICENSE"
      to: .
    - from: "*/share/doc/interlock/third-party"
      to: .
MANIFEST
}
