# Starts and stops real API servers for tests. Sourced from the project's folder.

# The folder of the tool that does it, with `build`, `up FOLDER` and `down FOLDER --delete`.
SERVER_TOOL=${KUBE_TEST_API:-$PWD/Scripts/kubernetes}

# Installs the servers' programs. Ends with status 77 and the reason if this machine cannot have them.
install_servers() {
    if [ ! -x "$SERVER_TOOL/up" ]; then
        echo "error: there is no program \`up\` in $SERVER_TOOL; correct KUBE_TEST_API, or unset it" >&2
        return 1
    fi
    "$SERVER_TOOL/build" >/dev/null
}

# start_api_server FOLDER [FLAG]…
start_api_server() {
    # conda-forge's etcd cannot serve streaming lists. Kubernetes 1.34 offers them all the same, and then also refuses every watch
    # that names no version.
    if [ -z "${KUBE_TEST_API:-}${KUBEBUILDER_ASSETS:-}" ]; then set -- "$@" --feature-gates=WatchList=false; fi
    "$SERVER_TOOL/up" "$@" >/dev/null || return
    # Our own servers' certificates need no help.
    if [ -n "${KUBE_TEST_API:-}" ]; then trust_server "$1"; fi
}

# stop_api_servers FOLDER…
stop_api_servers() {
    local server
    for server in "$@"; do "$SERVER_TOOL/down" "$server" --delete >/dev/null 2>&1 || true; done
}

# trust_server FOLDER: OpenSSL takes a certificate with its issuer's name and no key identifiers for self-signed, and refuses
# it unless it is trusted itself. Where the server has such a one, the kubeconfigs of the folder trust it beside its
# authority; names are still verified.
trust_server() {
    local certificates
    [ -f "$1/pki/server.crt" ] || return 0
    certificates=$(cat "$1/pki/server.crt" "$1/pki/ca.crt" | base64 | tr -d '\n')
    sed -i.before -E "s|certificate-authority-data: *[^ ,}]+|certificate-authority-data: $certificates|" "$1"/kubeconfig*
}
