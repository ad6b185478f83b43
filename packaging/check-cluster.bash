# All ways of installing, in turn, on a real API server. Sourced by Scripts/suites/packages.
# shellcheck disable=SC2154 # $work is its folder for temporary files

check_cluster() {
    local status=0
    install_servers || status=$?
    if [ "$status" -eq "$SKIPPED" ]; then return; fi
    [ "$status" -eq 0 ] || exit "$status"
    if [ -z "${INTERLOCK:-}" ]; then
        # `ls` ends with an error if one of them is missing.
        # shellcheck disable=SC2012 # the names are known
        INTERLOCK=$({ ls -t .build/{release,debug}/interlock 2>/dev/null || true; } | head -n 1)
    fi
    make_chart
    start_server
    check "install finds the refusal of a platform before its first write" refused_by_platform
    check "install, kubectl and Helm follow each other without conflicts" any_order
    start_server
    check "install keeps what users set" settings_after by_install
    check "Helm takes over, and keeps what users set" settings_after by_helm
    check "kubectl names what users set, and keeps it" settings_after by_kubectl_with_conflicts
    check "flags of the Deployment do not decide who is an agent" agents_stay
    check "a value of the chart wins when it is forced" value_wins
    check "helm uninstall keeps the definitions, and everything else goes" helm_uninstall
    check "Interlock works in the namespace of the release, and install finds it there" other_namespace
    start_server
    check "a release can be upgraded from values of its own, and back" helm_values
    start_server
    check_chart_upgrades
}

start_server() {
    local count
    stop_server
    count=$((${servers:-0} + 1))
    servers=$count
    server=$work/server-$count
    start_api_server "$server" --authorization-mode RBAC
    export KUBECONFIG=$server/kubeconfig
}

stop_server() {
    if [ -n "${server:-}" ]; then stop_api_servers "$server"; fi
    server=
}

has_mutation() { kubectl get --raw /apis/admissionregistration.k8s.io/v1 | grep MutatingAdmissionPolicy >/dev/null; }

# The kind of what writes the annotations on this server.
stamping_kind() {
    if has_mutation; then echo mutatingadmissionpolicies; else echo mutatingwebhookconfigurations; fi
}

by_install() { "$INTERLOCK" install --apply; }
by_kubectl() {
    local folder=manifests
    if ! has_mutation; then folder=manifests/with-webhook; fi
    kubectl apply --server-side -k "$folder"
}
by_helm() {
    helm upgrade --install interlock "$work/chart" --namespace interlock-system --take-ownership --force-conflicts
}

# What users set in the Deployment.
settings() {
    kubectl get deployment interlock --namespace interlock-system --output \
        jsonpath='{.spec.replicas} {.spec.template.spec.containers[0].image} {.spec.template.spec.containers[0].args} {.spec.template.spec.containers[0].resources}'
}

refused_by_platform() {
    local status=0
    cat >"$work/platform.yaml" <<'POLICY'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: platform}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: [mutatingwebhookconfigurations]}
  validations: [{expression: "false", message: this platform allows no mutating admission}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: platform}
spec: {policyName: platform, validationActions: [Deny]}
POLICY
    # No policy can refuse the MutatingAdmissionPolicy that such a server would get.
    if has_mutation; then return; fi
    # until_webhook STATUS: waits until a dry run of the webhook's configuration ends with this status.
    until_webhook() {
        for _ in {1..100}; do
            status=0
            sed '1,/^---$/d' manifests/webhook/webhook.yaml | kubectl create --dry-run=server --filename - || status=$?
            if [ "$status" -eq "$1" ]; then return; fi
            sleep 0.2
        done
        return 1
    }
    kubectl create --filename "$work/platform.yaml"
    until_webhook 1
    refused --sync-account by_install
    same definitions "" "$(kubectl get customresourcedefinitions --output name)"
    kubectl delete --filename "$work/platform.yaml"
    until_webhook 0
}

any_order() {
    local before way
    by_install
    before=$(settings)
    for way in by_kubectl by_helm by_install by_kubectl by_install by_helm by_kubectl; do
        echo "== $way"
        "$way"
        same settings "$before" "$(settings)"
    done
    # Without force, too: all have the same values.
    helm upgrade interlock "$work/chart" --namespace interlock-system
}

settings_after() {
    local expected
    if ! kubectl get deployment interlock --namespace interlock-system >/dev/null 2>&1; then by_kubectl; fi
    kubectl set image --namespace interlock-system deployment/interlock controller=registry.example.com/interlock:7
    kubectl set resources --namespace interlock-system deployment/interlock --limits=memory=3Gi
    kubectl patch --namespace interlock-system deployment/interlock --patch '{"spec": {"replicas": 3}}'
    kubectl patch --namespace interlock-system deployment/interlock --type=json --patch \
        '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--workers=8"}]'
    expected=$(settings)
    "$1"
    same settings "$expected" "$(settings)"
}

by_kubectl_with_conflicts() {
    if by_kubectl 2>"$work/conflicts"; then return 1; fi
    cat "$work/conflicts"
    same "conflicts" 1 "$(grep -c 'Apply failed' "$work/conflicts")"
    grep -q 'args$' "$work/conflicts"
}

agents_stay() {
    local before
    before=$(settings)
    kubectl patch --namespace interlock-system deployment/interlock --type=json --patch \
        '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--agent-group=nobody"}]'
    if by_install 2>"$work/error"; then return 1; fi
    grep 'specify the correct groups with --agent-group' "$work/error"
    if by_helm 2>"$work/error"; then return 1; fi
    grep 'set agentGroups' "$work/error"
    "$INTERLOCK" install --apply --agent-group ai-agents
    same settings "$before" "$(settings)"
}

value_wins() {
    by_helm --set replicas=4
    helm upgrade interlock "$work/chart" --namespace interlock-system --force-conflicts --set replicas=4
    same replicas 4 "$(settings | cut -d ' ' -f 1)"
}

helm_uninstall() {
    local others
    helm uninstall interlock --namespace interlock-system
    same definitions 8 "$(kubectl get customresourcedefinitions --output name | wc -l)"
    # A missing kind must fail, and not pass for an empty list.
    others=$(kubectl get "deployments,services,roles,rolebindings,leases,validatingadmissionpolicies,$(stamping_kind)" \
        --namespace interlock-system --output name)
    same others "" "$others"
    same "service accounts" "" "$(kubectl get serviceaccounts --namespace interlock-system --output name | grep -v /default$)"
}

other_namespace() {
    local others
    helm install interlock "$work/chart" --namespace guard --create-namespace --take-ownership --set 'agentGroups={bots}'
    by_install
    kubectl get "validatingadmissionpolicies,$(stamping_kind),clusterrolebindings" --output yaml >"$work/objects.yaml"
    others=$(grep -c "interlock-system\|'ai-agents'" "$work/objects.yaml") || true
    same "mentions of the default namespace or group" 0 "$others"
    if kubectl get deployment interlock --namespace interlock-system; then return 1; fi
    helm upgrade interlock "$work/chart" --namespace guard
    helm uninstall interlock --namespace guard
}

helm_values() {
    local before
    helm install interlock "$work/chart" --namespace interlock-system --create-namespace
    before=$(settings)
    helm upgrade interlock "$work/chart" --namespace interlock-system --set replicas=3 --set image.tag=7 \
        --set 'extraArgs={--workers=8}' --set resources.limits.memory=2Gi
    settings | grep '^3 interlock:7 .*--workers=8.*2Gi'
    helm upgrade interlock "$work/chart" --namespace interlock-system --reset-values
    same settings "$before" "$(settings)"
    helm rollback interlock 2 --namespace interlock-system
    settings | grep '^3 interlock:7 '
}
