# The packages in dist/. Sourced by Scripts/suites/packages.
# shellcheck disable=SC2154 # $work is its folder for temporary files

check_files() {
    if ! ls dist/*.deb >/dev/null 2>&1; then
        check "the packages are in dist/; make package builds them" false
        return
    fi
    check "the sums are right" bash -c 'cd dist && sha256sum --check --quiet SHA256SUMS'
    mkdir "$work/tarball" "$work/deb" "$work/image"
    tar -xzf dist/interlock-*-linux-*.tar.gz --strip-components 1 -C "$work/tarball"
    dpkg-deb --extract dist/interlock_*.deb "$work/deb"
    check "the man page has every command, and no error" man_page
    check "the completions are ones of bash, zsh and fish" completions
    check "kubectl finds the plugin, and completes it" plugin
    check "the licences of everything that is linked are there" licences
    check "the bill of materials names the program and what it needs" materials
    check "install.yaml is what kubectl apply -k manifests installs" install_yaml
    check "the krew manifest names its tarball, which has no links" krew
    check "the image has no shell, and its digests are right" unpack_image
    check "the program starts from the image's own files" image_starts
}

man_page() {
    local command
    gzip -dc "$work/tarball/share/man/man1/interlock.1.gz" >"$work/interlock.1"
    same warnings "" "$(LC_ALL=C.UTF-8 man --warnings --local-file "$work/interlock.1" 2>&1 >"$work/interlock.txt")"
    for command in $("$work/tarball/bin/interlock" help --all | sed -nE 's/^  ([a-z][a-z-]+)  .*/\1/p'); do
        if [ "$command" != help ]; then grep -qE "^ +interlock $command\$" "$work/interlock.txt" || { echo "missing: $command"; return 1; }; fi
    done
}

completions() {
    bash -n "$work/tarball/share/bash-completion/completions/interlock"
    head -n 1 "$work/tarball/share/zsh/site-functions/_interlock" | grep -x '#compdef interlock'
    grep -q 'complete -c .interlock' "$work/tarball/share/fish/vendor_completions.d/interlock.fish"
    diff -r "$work/tarball/share/bash-completion" "$work/deb/usr/share/bash-completion"
    if command -v zsh >/dev/null; then zsh -n "$work/tarball/share/zsh/site-functions/_interlock"; fi
    if command -v fish >/dev/null; then fish --no-execute "$work/tarball/share/fish/vendor_completions.d/interlock.fish"; fi
}

plugin() {
    PATH=$work/deb/usr/bin:$PATH
    kubectl interlock --version
    kubectl_complete-interlock app | grep '^approve'
}

licences() {
    local name
    for name in swift swift-nio swift-log swift-argument-parser swift-system; do
        test -s "$work/tarball/share/doc/interlock/third-party/$name/LICENSE.txt"
        grep -q "third-party/$name/LICENSE.txt" "$work/deb/usr/share/doc/interlock/copyright"
    done
    grep -q third-party/swift-subprocess/LICENSE "$work/deb/usr/share/doc/interlock/copyright"
    cmp packaging/PRICES-NOTICE "$work/tarball/share/doc/interlock/third-party/prices/NOTICE"
    grep -q third-party/prices/NOTICE "$work/deb/usr/share/doc/interlock/copyright"
    # One import of Foundation would link ICU again, whose licence is not among these.
    [ "$(grep -ac icudt "$work/tarball/bin/interlock")" -eq 0 ]
    cmp LICENSE "$work/tarball/share/doc/interlock/LICENSE"
}

materials() {
    local text
    for text in "$(sha256sum <"$work/tarball/bin/interlock" | cut -d ' ' -f 1)" /apple/swift-nio@ /swiftlang/swift@ /libcurl4 /libyaml /karpenter-provider-aws; do
        grep -qF "$text" dist/*.cdx.json || { echo "missing: $text"; return 1; }
    done
}

install_yaml() {
    kubectl kustomize manifests >"$work/manifests.yaml"
    diff -u <(sorted "$work/manifests.yaml") <(sorted dist/install.yaml)
    python3 packaging/install.py registry.example.com:5000/a/b@sha256:12 | grep '^ *image: registry.example.com:5000/a/b@sha256:12$'
}

krew() {
    local sum
    sum=$(sed -n 's/^ *sha256: //p' dist/krew/interlock.yaml)
    same digest "$sum" "$(sha256sum dist/krew/*.tar.gz | cut -d ' ' -f 1)"
    same links "" "$(tar --list --verbose --gzip --file dist/krew/*.tar.gz | grep '^[lh]')"
    test -x "$work/tarball/bin/interlock"
}

# Unpacks the layers in their order, as a container engine does.
unpack_image() {
    python3 - dist/interlock-*-image.tar "$work/image" <<'UNPACK'
import gzip, hashlib, io, json, sys, tarfile

with tarfile.open(sys.argv[1]) as archive:
    def blob(descriptor):
        content = archive.extractfile("blobs/" + descriptor["digest"].replace(":", "/")).read()
        assert hashlib.sha256(content).hexdigest() == descriptor["digest"][7:] and len(content) == descriptor["size"]
        return content

    manifest = json.loads(blob(json.load(archive.extractfile("index.json"))["manifests"][0]))
    config = json.loads(blob(manifest["config"]))
    for layer, digest in zip(manifest["layers"], config["rootfs"]["diff_ids"], strict=True):
        content = gzip.decompress(blob(layer))
        assert "sha256:" + hashlib.sha256(content).hexdigest() == digest
        with tarfile.open(fileobj=io.BytesIO(content)) as files:
            files.extractall(sys.argv[2])
    assert config["config"]["User"] == "65532:65532"
UNPACK
    same shells "" "$(find "$work/image" -name '*sh' -type f -perm /111)"
}

# inside FOLDER USER COMMAND…: with the folder as root, and /proc and /dev as in a container.
inside() {
    # shellcheck disable=SC2016 # the inner shell expands it
    unshare --mount --pid --fork --kill-child bash -c '
        set -e
        folder=$1 user=$2
        shift 2
        mkdir -p "$folder/proc" "$folder/dev"
        mount -t proc proc "$folder/proc"
        mount --rbind /dev "$folder/dev"
        exec env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/tmp chroot --userspec="$user" "$folder" "$@"' bash "$@"
}

image_starts() {
    inside "$work/image" 65532:65532 /usr/local/bin/interlock --version
    inside "$work/image" 65532:65532 /usr/bin/interlock demo --once
    # This policy has a time zone.
    cp -r examples "$work/image/tmp/"
    inside "$work/image" 65532:65532 /usr/bin/interlock policy test /tmp/examples/policies/committee.test.yaml
}

check_same() {
    check "the same program gives the same files" built_again
}

built_again() {
    INTERLOCK=${INTERLOCK:-.build/release/interlock} Scripts/release/package "$work/again"
    diff dist/SHA256SUMS "$work/again/SHA256SUMS"
}
