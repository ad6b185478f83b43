# The certificates, tokens and kubeconfigs of a test server. Sourced by up.

# write_users FOLDER URL NAME[:GROUP,…]…
write_users() {
    local folder=$1 url=$2 pki=$1/pki user name groups
    shift 2
    mkdir -m 700 "$pki"
    new_key ca
    new_key accounts
    openssl req -x509 -new -key "$pki/ca.key" -subj /CN=test-authority -days 365 -out "$pki/ca.crt"
    # The last two addresses are the server's for the pods of a node.
    certificate server /CN=kube-apiserver extendedKeyUsage=serverAuth \
        subjectAltName=IP:127.0.0.1,DNS:localhost,DNS:kubernetes.default.svc,IP:10.96.0.1,IP:10.244.0.1
    for user in "$@"; do
        name=${user%%:*} groups=
        if [[ $user == *:* ]]; then groups=${user#*:}; fi
        certificate "$name" "/CN=$name${groups:+/O=${groups//,//O=}}" extendedKeyUsage=clientAuth
        kubeconfig "$name" "client-certificate-data: $(encoded "$name.crt"), client-key-data: $(encoded "$name.key")"
        token "$name" "$name" "$groups"
        kubeconfig "$name-token" "token: $(cat "$pki/$name.token")"
    done
    token interlock system:serviceaccount:interlock-system:interlock system:serviceaccounts,system:serviceaccounts:interlock-system
    kubeconfig interlock "token: $(cat "$pki/interlock.token")"
    cp "$folder/kubeconfig-admin" "$folder/kubeconfig"
}

encoded() { base64 <"$pki/$1" | tr -d '\n'; }

new_key() { openssl ecparam -name prime256v1 -genkey -noout -out "$pki/$1.key"; }

# certificate NAME SUBJECT EXTENSION…
certificate() {
    new_key "$1"
    openssl req -new -key "$pki/$1.key" -subj "$2" |
        openssl x509 -req -days 365 -CA "$pki/ca.crt" -CAkey "$pki/ca.key" -CAcreateserial \
            -extfile <(printf '%s\n' "${@:3}") -out "$pki/$1.crt" 2>/dev/null
}

# token NAME USER GROUPS
token() {
    openssl rand -hex 16 | tr -d '\n' >"$pki/$1.token"
    echo "$(cat "$pki/$1.token"),$2,$1,\"$3\"" >>"$pki/tokens.csv"
}

# kubeconfig NAME CREDENTIALS
kubeconfig() {
    cat >"$folder/kubeconfig-$1" <<END
apiVersion: v1
kind: Config
current-context: test
clusters: [{name: test, cluster: {server: "$url", certificate-authority-data: $(encoded ca.crt)}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
users: [{name: test, user: {$2}}]
END
}
