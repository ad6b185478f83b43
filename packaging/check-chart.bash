# The Helm chart: check_chart needs no cluster, check_chart_upgrades an empty one. Sourced by Scripts/suites/packages.
# shellcheck disable=SC2154 # $work is its folder for temporary files

check_chart() {
    check "the chart is written from the manifests" make_chart
    check "helm lint finds nothing" helm lint --strict "$work/chart"
    check "with default values, the chart is what kubectl apply -k manifests installs" chart_equals_manifests
    check "every value changes what it says" chart_values
    check "a group that would break the admission policies is refused" chart_refuses_group
    check "the schema refuses misspelled keys and wrong types" chart_refuses_mistakes
    check "values that cannot work together are refused with their names" chart_refuses_combinations
    check "every file that a flag names is mounted" chart_mounts_files
    check "values sign in to AWS, Prometheus and the collector, with secrets only in files" chart_sign_in
    check "a flag of a value replaces the old one" chart_replaces_flags
    check "the journal's volume is a claim that stays, unless values say otherwise" chart_journal_volume
    check "the example's patch adds the same journal as its values" patch_equals_values
    check "the webhook is installed where the MutatingAdmissionPolicy is not" chart_webhook_choice
    check "two renders are equal byte for byte on every supported version" chart_is_deterministic
    check "cert-manager issues the certificate that the pods mount, for the webhook's Service" chart_cert_manager
    check "the webhook's port moves everywhere, and avoids the kubelet's with hostNetwork" chart_ports
    check "the lists of the values reach the admission policies as JSON" chart_admission_settings
    check "a PodDisruptionBudget selects the controller's pods, unless they can only move together" chart_disruption_budget
    check "the examples for Argo CD and Flux render" gitops_examples
    check "the webhook can use a certificate of the user" chart_own_certificate
    check "guardWrites is off by default, and brings its Service to every cluster" chart_writes_choice
    check "both webhooks for direct writes match the same requests, with the release's groups and namespace" chart_writes_match
    check "the webhooks for direct writes can trust a certificate of the user" chart_writes_certificate
    check "the proof's secret is left to the controller, unless a value sets it" chart_proof_secret
    check "POD_IP stays beside the variables of values, and occurs once" chart_environment
    check "all objects are part of Interlock, and only the controller's pods have its name" chart_labels
    check "NetworkPolicies let in whom values name, and everybody to the webhook" chart_network
    check "the chart renders without the defaults that --reuse-values leaves out" chart_without_defaults
    check "install.yaml has no webhook" install_lacks_webhook
}

# What the chart does with the objects that it finds in the cluster of $KUBECONFIG.
check_chart_upgrades() {
    make_chart
    check "Pod Security restricted admits the pods of all parts" all_parts_are_admitted
    check "an upgrade keeps the CA bundle and the proof's secret that the controller set" trust_is_kept
    check "an upgrade keeps port 9443, and is refused if it forgets the policy editors" settings_are_kept
    check "an upgrade that forgets the webhook for direct writes is refused" forgotten_guard
    check "an upgrade that forgets the journal or its bucket is refused" forgotten_journal
    check "a journal that was patched in stays, until values take it over" patched_journal
}

make_chart() {
    if [ ! -d "$work/chart" ]; then python3 packaging/chart.py "$work/chart" "$(Scripts/release/version)"; fi
}

# render ARGUMENT…: the chart for a cluster with all kinds.
render() {
    helm template interlock "$work/chart" --namespace interlock-system --kube-version 1.36.0 \
        --api-versions admissionregistration.k8s.io/v1/MutatingAdmissionPolicy "$@"
}

# sorted FILE: the objects in one order and form.
sorted() {
    local folder
    folder=$(mktemp -d "$work/sorted.XXXX")
    cp "$1" "$folder/all.yaml"
    printf 'resources: [all.yaml]\nsortOptions: {order: legacy}\n' >"$folder/kustomization.yaml"
    kubectl kustomize "$folder"
}

chart_equals_manifests() {
    render --set podDisruptionBudget.enabled=false >"$work/rendered.yaml"
    kubectl kustomize manifests >"$work/manifests.yaml"
    # The namespace is the release's. The annotation keeps the definitions. The pull policy is the API server's default.
    sorted "$work/manifests.yaml" | awk -v RS='---\n' -v ORS='---\n' '!/^apiVersion: v1\nkind: Namespace\n/' >"$work/expected"
    sorted "$work/rendered.yaml" | grep -v 'helm.sh/resource-policy: keep$\|^        imagePullPolicy: IfNotPresent$' |
        awk '/^  annotations:$/ { held = $0; next } held != "" { if (/^    /) print held; held = "" } { print }
            END { print "---" }' >"$work/actual"
    diff -u "$work/expected" "$work/actual"
}

chart_values() {
    local expected
    cat >"$work/values.yaml" <<'VALUES'
image: {repository: registry.example.com/interlock, digest: "sha256:12", pullPolicy: Always, pullSecrets: [registry]}
replicas: 0
agentGroups: [bots, "it's"]
extraArgs: [--workers=8]
extraEnv: [{name: HTTPS_PROXY, value: "http://proxy:3128"}]
resources: {limits: {memory: 7Gi}}
nodeSelector: {pool: system}
tolerations: [{key: system}]
affinity: {nodeAffinity: {}}
priorityClassName: important
podAnnotations: {team: platform}
serviceMonitor: {enabled: true, labels: {release: prometheus}, interval: 7s}
prometheusRule: {enabled: true}
crds: {install: false}
mutation: false
VALUES
    render --values "$work/values.yaml" >"$work/valued.yaml"
    for expected in 'image: registry.example.com/interlock@sha256:12' 'imagePullPolicy: Always' '- name: registry' 'replicas: 0' \
        "g in ['bots', 'it\\'s']" '- --agent-group=bots' "- --agent-group=it's" '- --workers=8' 'value: http://proxy:3128' \
        'memory: 7Gi' 'pool: system' '- key: system' 'nodeAffinity: {}' 'priorityClassName: important' 'team: platform' \
        'kind: ServiceMonitor' 'release: prometheus' 'interval: 7s' 'kind: PrometheusRule' 'alert: InterlockLimitNotLowered'; do
        grep -qF -- "$expected" "$work/valued.yaml" || { echo "missing: $expected"; return 1; }
    done
    for expected in 'kind: CustomResourceDefinition' 'kind: MutatingAdmissionPolicy' ai-agents podAntiAffinity control-plane; do
        if grep -F -- "$expected" "$work/valued.yaml"; then return 1; fi
    done
}

chart_refuses_group() {
    if render --set 'agentGroups={a: b}' >/dev/null 2>"$work/error"; then return 1; fi
    grep -q 'agentGroups: "a: b" cannot be the name of a group' "$work/error"
}

# field TEMPLATE KIND JSONPATH ARGUMENT…: a field of the objects of one kind in a template.
field() {
    render --show-only "templates/$1.yaml" "${@:4}" | of_kind "$2" "$3"
}

# of_kind KIND JSONPATH: the same for the objects on standard input, one line each.
of_kind() {
    kubectl patch --local --filename - --type merge --patch '{}' --output "jsonpath={.kind} $2{'\n'}" | sed -n "s/^$1 //p"
}

# pod JSONPATH ARGUMENT…: a field of the controller's pod.
pod() { field controller Deployment "{.spec.template.$1}" "${@:2}"; }

# refused TEXT COMMAND…
refused() {
    if "${@:2}" >/dev/null 2>"$work/error"; then echo "not refused: ${*:2}"; return 1; fi
    grep -qF -- "$1" "$work/error" || { echo "the error of ${*:2} lacks $1:"; cat "$work/error"; return 1; }
}

JOURNAL=journal.enabled=true,journal.keySecret=key

# Prints the name of a file with values that turn everything on.
all_parts() {
    cat >"$work/all-parts.yaml" <<'VALUES'
guardWrites: true
webhook: {enabled: true}
journal:
  enabled: true
  keySecret: key
  retention: 400d
  bucket: {url: "s3://audit/interlock", region: eu-west-1, endpoint: "https://s3.example.com", credentialsSecret: bucket}
prometheus: {url: "https://prometheus.example.com", tokenSecret: reader, caSecret: prometheus}
notifications: {urlSecret: urls, signingSecret: signing, caSecret: receivers, allowHTTP: true}
traces: {endpoint: "https://collector.example.com", headersSecret: collector}
spans: {enabled: true, tokenSecret: senders}
console: {enabled: true, url: "https://interlock.example.com"}
mcp: {enabled: true, namespace: shop}
kueue: {enabled: true}
VALUES
    echo "$work/all-parts.yaml"
}

chart_refuses_mistakes() {
    refused agentGroup render --set agentGroup=bots
    refused enable render --set journal.enable=true
    refused podselector render --set 'mcp.from[0].podselector.matchLabels.app=agent'
    refused enabled render --set-string console.enabled=false
    refused replicas render --set replicas=-1
    refused url render --set prometheus.url=prometheus:9090
    refused url render --set console.url=https://example.com/interlock
    # Forms that users have in their files.
    render --set image.tag=7 --set-string replicas=3 --set 'image.pullSecrets[0].name=registry' --set resources=null \
        --set global.team=platform >/dev/null
}

chart_refuses_combinations() {
    local expected values
    while read -r expected values; do refused "$expected" render --set "$values"; done <<CASES
journal.keySecret journal.enabled=true
journal.enabled journal.keySecret=key
journal.volume.emptyDir $JOURNAL,journal.volume.emptyDir=true,journal.volume.existingClaim=mine
journal.volume.storageClass $JOURNAL,journal.volume.storageClass=fast,journal.volume.existingClaim=mine
journal.bucket.credentialsSecret $JOURNAL,journal.bucket.url=s3://audit
journal.bucket.url $JOURNAL,journal.bucket.region=eu-west-1
https:// prometheus.url=http://prometheus,prometheus.tokenSecret=reader
https:// prometheus.url=http://prometheus,prometheus.user=a,prometheus.passwordSecret=reader
prometheus.passwordSecret prometheus.url=https://prometheus,prometheus.user=a
prometheus.headerSecrets prometheus.url=https://prometheus,prometheus.headers.X-Api-Key=a
prometheus.sigv4 prometheus.url=https://prometheus,prometheus.tokenSecret=reader,prometheus.sigv4=true,aws.podIdentity=true
aws.roleARN prometheus.url=https://prometheus,prometheus.sigv4=true
role $JOURNAL,journal.bucket.url=s3://audit,journal.bucket.credentialsSecret=bucket,aws.roleARN=arn:a
traces.endpoint traces.headersSecret=collector
spans.tokenSecret spans.enabled=true
spans.enabled extraArgs={--otlp-listen=0.0.0.0:4318},networkPolicy.metricsFrom[0].ipBlock.cidr=192.0.2.0/24
console.url console.enabled=true
networkPolicy.enabled mcp.enabled=true,networkPolicy.enabled=false,mcp.from[0].ipBlock.cidr=192.0.2.0/24
webhook.existingSecret webhook.caBundle=-----BEGIN CERTIFICATE-----
webhook.certManager webhook.certManager=true,webhook.existingSecret=mine
kubelet hostNetwork=true,webhook.port=10250
ReadWriteMany hostNetwork=true,replicas=2,$JOURNAL
spans.from hostNetwork=true,spans.enabled=true,spans.from[0].ipBlock.cidr=192.0.2.0/24
metricsPort webhook.port=8080
webhook.port webhook.port=9000,extraArgs={--webhook-listen=0.0.0.0:9001}
CASES
}

chart_mounts_files() {
    local flag secret key file volume
    render --values "$(all_parts)" --show-only templates/controller.yaml >"$work/controller.yaml"
    spec() { of_kind Deployment "{.spec.template.spec.$1}" <"$work/controller.yaml"; }
    while read -r flag secret key; do
        file=$(spec 'containers[0].args[*]' | tr ' ' '\n' | sed -n "s/^$flag=//p")
        volume=$(spec "containers[0].volumeMounts[?(@.mountPath=='${file%/"$key"}')].name")
        same "$flag" "$secret" "$(spec "volumes[?(@.name=='$volume')].secret.secretName")"
        same "$flag" "$key" "$(spec "volumes[?(@.name=='$volume')].secret.items[*].path")"
    done <<'FILES'
--journal-key key key
--prometheus-token-file reader token
--prometheus-ca-file prometheus ca.crt
--escalation-dir urls
--escalation-secret-file signing secret
--escalation-ca-file receivers ca.crt
--otlp-token-file senders token
FILES
    same variables "bucket bucket bucket collector" "$(spec 'containers[0].env[*].valueFrom.secretKeyRef.name')"
}

chart_sign_in() {
    local expected file
    cat >"$work/sign-in.yaml" <<'VALUES'
serviceAccount: {annotations: {example.com/owner: platform}}
aws: {roleARN: "arn:aws:iam::1:role/interlock", region: eu-west-1, caSecret: amazon}
journal: {enabled: true, keySecret: key, bucket: {url: "s3://audit", checksums: false}}
prometheus:
  url: https://mimir.example.com/prometheus
  headers: {X-Scope-OrgID: platform, X-Team: ml}
  headerSecrets: {X-Api-Key: gateway}
  user: 1234567
  passwordSecret: reader
traces: {endpoint: "https://collector", protocol: http/protobuf, caSecret: ca, clientSecret: client, resourceAttributes: {team: "a b,c"}}
console: {url: "https://interlock.example.com"}
VALUES
    render --values "$work/sign-in.yaml" >"$work/signed-in.yaml"
    for expected in 'example.com/owner: platform' 'audience: sts.amazonaws.com' 'value: arn:aws:iam::1:role/interlock' \
        'value: when_required' --prometheus-header=X-Scope-OrgID=platform --prometheus-header=X-Team=ml --prometheus-user=1234567 \
        --prometheus-header-file=X-Api-Key=/ 'secretName: gateway' 'value: http/protobuf' 'value: team=a%20b%2Cc' \
        --console-url=https://interlock.example.com; do
        grep -qF -- "$expected" "$work/signed-in.yaml" || { echo "missing: $expected"; return 1; }
    done
    while read -r file; do
        grep -q -- "mountPath: ${file%/*}$" "$work/signed-in.yaml" || { echo "not mounted: $file"; return 1; }
    done < <(grep -o '/var/run/interlock/[a-z0-9-]*/[a-z.]*' "$work/signed-in.yaml")
    same flags "--prometheus-url=http://amp --prometheus-allow-http --prometheus-sigv4" "$(pod 'spec.containers[0].args[*]' \
        --set prometheus.url=http://amp,prometheus.sigv4=true,prometheus.allowHTTP=true,aws.podIdentity=true | grep -o -- '--prom.*')"
}

chart_replaces_flags() {
    same flags 'controller --listen=[::]:8080 --log-level-listen=127.0.0.1:8081 --prometheus-url=http://new --log-format=text --workers 4 --shards 4' \
        "$(pod 'spec.containers[0].args[*]' --set prometheus.url=http://new \
            --set-json 'extraArgs=["--prometheus-url", "http://old", "--log-format=text", "--workers", "4", "--shards", "4"]')"
}

chart_journal_volume() {
    local together='spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[*].topologyKey'
    same claim "keep 10Gi" "$(field journal PersistentVolumeClaim \
        '{.metadata.annotations.helm\.sh/resource-policy} {.spec.resources.requests.storage}' --set $JOURNAL)"
    replicas() { field controller Deployment '{.spec.replicas}' "$@"; }
    same "one controller, which a drain can move" 1 "$(replicas --set $JOURNAL)$(pod "$together" --set $JOURNAL)"
    same "one node" kubernetes.io/hostname "$(pod "$together" --set $JOURNAL,replicas=2)"
    same "controllers on many nodes" 2 "$(replicas --set $JOURNAL,journal.volume.accessMode=ReadWriteMany)"
    same "many nodes" "" "$(pod "$together" --set $JOURNAL,journal.volume.accessMode=ReadWriteMany)"
    same group 65532 "$(pod spec.securityContext.fsGroup --set $JOURNAL)"
    same "group on OpenShift" "" "$(pod spec.securityContext.fsGroup --set $JOURNAL --api-versions security.openshift.io/v1)"
    same "own group" 1000680000 "$(pod spec.securityContext.fsGroup --set $JOURNAL --set-json journal.volume.fsGroup=1000680000)"
    same "no group" "" "$(pod spec.securityContext.fsGroup --set $JOURNAL,journal.volume.fsGroup=false)"
    same "own claim" mine "$(pod 'spec.volumes[*].persistentVolumeClaim.claimName' --set $JOURNAL,journal.volume.existingClaim=mine)"
    same emptyDir 10Gi "$(pod 'spec.volumes[*].emptyDir.sizeLimit' --set $JOURNAL,journal.volume.emptyDir=true)"
    pod 'spec.containers[0].args' --set $JOURNAL,journal.volume.emptyDir=true | grep -F -- --journal-capacity=10Gi
    refused "could not find template" render --show-only templates/journal.yaml --set $JOURNAL,journal.volume.existingClaim=mine
}

patch_equals_values() {
    local path
    awk '/^---$/ { exit } { print }' manifests/deployment/controller.yaml |
        kubectl patch --local --filename - --type json --patch-file examples/journal/patch.yaml --output yaml >"$work/patched.yaml"
    same replicas 1 "$(of_kind Deployment '{.spec.replicas}' <"$work/patched.yaml")"
    for path in 'spec.containers[0].args[*]' 'spec.containers[0].volumeMounts' 'spec.volumes[*].name' spec.affinity metadata.labels; do
        same "$path" "$(pod "$path" --values examples/journal/values.yaml | tr ' ' '\n' | sort)" \
            "$(of_kind Deployment "{.spec.template.$path}" <"$work/patched.yaml" | tr ' ' '\n' | sort)"
    done
}

chart_webhook_choice() {
    local both="MutatingAdmissionPolicy MutatingWebhookConfiguration"
    kinds() { sed -n 's/^kind: \(MutatingAdmissionPolicy\|MutatingWebhookConfiguration\|Secret\)$/\1/p' | sort -u | xargs; }
    same 1.34 "${both#* }" "$(helm template interlock "$work/chart" --kube-version 1.34.0 --set crds.install=false | kinds)"
    same 1.36 MutatingAdmissionPolicy "$(render | kinds)"
    same "without mutation" "${both#* }" "$(render --set mutation=false | kinds)"
    same both "$both" "$(render --set webhook.enabled=true | kinds)"
    same neither "" "$(render --set mutation=false,webhook.enabled=false | kinds)"
}

chart_is_deterministic() {
    local minor values=(--values "$(all_parts)" --set crds.install=false)
    for minor in 30 31 32 33 34 35 36; do
        helm template interlock "$work/chart" --kube-version "1.$minor.0" "${values[@]}" >"$work/first.yaml"
        helm template interlock "$work/chart" --kube-version "1.$minor.0" "${values[@]}" | cmp - "$work/first.yaml"
    done
    render >"$work/first.yaml"
    render | cmp - "$work/first.yaml"
}

chart_cert_manager() {
    local secret
    render --namespace guard --set webhook.enabled=true,guardWrites=true,webhook.certManager=true,crds.install=false >"$work/issued.yaml"
    secret=$(of_kind Deployment '{.spec.template.spec.volumes[0].secret.secretName}' <"$work/issued.yaml")
    of_kind Certificate '{.metadata.name} {.spec.secretName} {.spec.dnsNames[*]}' <"$work/issued.yaml" |
        grep -Fx "interlock-webhook $secret interlock-webhook.guard.svc"
    same injection "guard/interlock-webhook guard/interlock-webhook" \
        "$(of_kind '[A-Za-z]*WebhookConfiguration' '{.metadata.annotations.cert-manager\.io/inject-ca-from}' <"$work/issued.yaml" | xargs)"
}

chart_ports() {
    ports() { field controller Deployment '{..containerPort} {..env[1].value} {..hostNetwork} {..dnsPolicy}' "$@" | xargs; }
    same default "8080 10250 10250" "$(ports)"
    same value "8080 9000 9000" "$(ports --set webhook.port=9000)"
    same flag "8080 9000 9000" "$(ports --set-json 'extraArgs=["--webhook-listen=[::]:9000"]')"
    same hostNetwork "9090 9443 9443 true ClusterFirstWithHostNet" "$(ports --set hostNetwork=true,metricsPort=9090)"
    same listen '--listen=[::]:9090' "$(pod 'spec.containers[0].args[*]' --set metricsPort=9090 | grep -o -- '--listen=[^ ]*')"
}

chart_admission_settings() {
    render --show-only templates/validating.yaml --set-json 'policyEditorGroups=["a: \"b\""]' \
        --set 'syncAccounts={system:serviceaccount:a:b},foreignAnnotations={a/b},foreignLabels={c}' >"$work/settings.yaml"
    setting() { of_kind ValidatingAdmissionPolicy "{.spec.variables[?(@.name=='$1')].expression}" <"$work/settings.yaml" | tr -d '\n'; }
    same editors '["a: \"b\""]' "$(setting policyEditorGroups)"
    same accounts '["system:serviceaccount:a:b"]' "$(setting syncAccounts)"
    same keys '["a/b"]["a/b"]["a/b"] ["c"]["c"]["c"]' "$(setting foreignAnnotations) $(setting foreignLabels)"
    refused syncAccounts render --set 'syncAccounts={alice}'
    refused foreignLabels render --set 'foreignLabels={interlock.dev/pool}'
}

chart_disruption_budget() {
    local exemption='{.spec.selector.matchExpressions[0].key} {.spec.selector.matchExpressions[0].operator}'
    same budget "1 $(field controller Deployment '{.spec.selector.matchLabels}')" \
        "$(field poddisruptionbudget PodDisruptionBudget '{.spec.maxUnavailable} {.spec.selector.matchLabels}')"
    same exemption "interlock.dev/journal DoesNotExist" "$(field poddisruptionbudget PodDisruptionBudget "$exemption")"
    same "pods of one node" one-node "$(pod 'metadata.labels.interlock\.dev/journal' --set $JOURNAL,replicas=2)"
    same "other pods" "" "$(pod 'metadata.labels.interlock\.dev/journal' --set $JOURNAL,journal.volume.accessMode=ReadWriteMany)"
}

gitops_examples() {
    of_kind Application '{.spec.source.helm.valuesObject}' <examples/gitops/argocd/interlock.yaml >"$work/argo.json"
    render --values "$work/argo.json" >"$work/argo.yaml"
    same "Leases under Argo CD" "" "$(sed -n '/^kind: Lease$/p' "$work/argo.yaml")"
    of_kind HelmRelease '{.spec.values}' <examples/gitops/flux/interlock.yaml >"$work/flux.json"
    same image registry.example.com/interlock "$(pod 'spec.containers[0].image' --values "$work/flux.json" | cut -d : -f 1)"
    kubectl kustomize examples/gitops/kustomize >"$work/kustomized.yaml"
    grep -x 'kind: MutatingWebhookConfiguration' "$work/kustomized.yaml"
    grep -F '["platform-admins"' "$work/kustomized.yaml"
}

chart_own_certificate() {
    local own=webhook.enabled=true,webhook.existingSecret=mine pem='-----BEGIN CERTIFICATE-----'
    local fields='{.metadata.annotations.inject}/{.webhooks[0].clientConfig.caBundle}'
    same caBundle "/$(printf %s "$pem" | base64)" "$(field webhook MutatingWebhookConfiguration "$fields" --set "$own,webhook.caBundle=$pem")"
    own=$own,webhook.annotations.inject=issuer
    same injected issuer/ "$(field webhook MutatingWebhookConfiguration "$fields" --set $own)"
    same volume mine "$(pod 'spec.volumes[*].secret.secretName' --set $own)"
    same "two renderings" "$(render --set $own | cksum)" "$(render --set $own | cksum)"
}

chart_writes_choice() {
    local guarded="Service/interlock-webhook ValidatingWebhookConfiguration/interlock-writes"
    local stamped="MutatingWebhookConfiguration/interlock-stamps Service/interlock-webhook"
    local both="MutatingWebhookConfiguration/interlock-stamps $guarded"
    parts() { of_kind '[A-Za-z]*' '{.kind}/{.metadata.name}' | sed -n '/WebhookConfiguration\/\|\/interlock-webhook$/p' | LC_ALL=C sort | xargs; }
    older() { helm template interlock "$work/chart" --kube-version 1.34.0 --set crds.install=false "$@"; }
    same "default on 1.36" "" "$(render | parts)"
    same "default on 1.34" "$stamped" "$(older | parts)"
    same 1.36 "$guarded" "$(render --set guardWrites=true | parts)"
    same 1.34 "$both" "$(older --set guardWrites=true | parts)"
    same "without stamps" "$guarded" "$(older --set guardWrites=true,webhook.enabled=false | parts)"
}

# writes JSONPATH ARGUMENT…: a field of the configuration for direct writes.
writes() { field writes ValidatingWebhookConfiguration "$1" --set guardWrites=true "${@:2}"; }

chart_writes_match() {
    local values=(--namespace guard --set 'agentGroups={bots,robots}') key first
    same webhooks "writes.interlock.dev proof.interlock.dev" "$(writes '{.webhooks[*].name}')"
    # A failure of the second webhook would show its path to the agent.
    same "failure policies" "Fail Ignore" "$(writes '{.webhooks[*].failurePolicy}')"
    same namespaces "guard guard" "$(writes '{.webhooks[*].clientConfig.service.namespace}' "${values[@]}")"
    for key in rules matchPolicy matchConditions; do
        first=$(writes "{.webhooks[0].$key}" "${values[@]}")
        [ -n "$first" ]
        same "$key" "$first" "$(writes "{.webhooks[1].$key}" "${values[@]}")"
    done
    grep -F "g in ['bots', 'robots']" <<<"$first"
    grep -F "'system:serviceaccount:guard:interlock'" <<<"$first"
    if grep 'ai-agents\|interlock-system' <<<"$first"; then return 1; fi
    values=(--set 'agentUsers={bot@example.com}' --set 'guardResources={standard,rayjobs.ray.io}')
    writes '{.webhooks[1].matchConditions[0].expression}' "${values[@]}" |
        grep -F "+ ['user:' + request.userInfo.username]).exists(g, g in ['ai-agents', 'user:bot@example.com'])"
    first=$(writes '{.webhooks[*].rules[*].apiGroups} {.webhooks[1].rules[*].resources}' "${values[@]}")
    grep -F '["rayjobs","rayjobs/scale","rayjobs/status"]' <<<"$first" | grep -F '"pods/exec"'
    if grep -F '*' <<<"$first"; then return 1; fi
}

chart_writes_certificate() {
    local own=webhook.existingSecret=mine pem='-----BEGIN CERTIFICATE-----' bundles='{.webhooks[*].clientConfig.caBundle}' ca
    ca=$(printf %s "$pem" | base64)
    same "own caBundle" "$ca $ca" "$(writes "$bundles" --set "$own,webhook.caBundle=$pem")"
    own=$own,webhook.annotations.inject=issuer
    same injected issuer/ "$(writes "{.metadata.annotations.inject}/$bundles" --set $own)"
    same volume mine "$(pod 'spec.volumes[*].secret.secretName' --set $own,guardWrites=true)"
}

PROOF_PATH='{.webhooks[1].clientConfig.service.path}'
PROOF_SECRET=0123456789abcdef0123456789abcdef

chart_proof_secret() {
    local fixed=guardWrites=true,webhook.existingSecret=mine,webhook.annotations.inject=issuer,webhook.proofSecret=$PROOF_SECRET
    same default "" "$(writes "$PROOF_PATH")"
    same value "/proof/$PROOF_SECRET" "$(writes "$PROOF_PATH" --set "$fixed")"
    same occurrences 1 "$(render --set "$fixed" | grep -c $PROOF_SECRET)"
    same "two renderings" "$(render --set "$fixed" | cksum)" "$(render --set "$fixed" | cksum)"
    refused proofSecret render --set "guardWrites=true,webhook.proofSecret=${PROOF_SECRET%?}"
    refused proofSecret render --set "guardWrites=true,webhook.proofSecret=${PROOF_SECRET^^}"
}

chart_environment() {
    local values=(--set aws.region=eu-west-1 --set-json 'extraEnv=[{"name": "POD_IP", "value": "a"}, {"name": "TEAM", "value": "b"}]')
    same names "POD_IP INTERLOCK_WEBHOOK_PORT AWS_REGION TEAM" "$(pod 'spec.containers[0].env[*].name' "${values[@]}")"
    same source status.podIP "$(pod 'spec.containers[0].env[0].valueFrom.fieldRef.fieldPath' "${values[@]}")"
}

chart_labels() {
    render --values "$(all_parts)" --set serviceMonitor.enabled=true,crds.install=false >"$work/all.yaml"
    same part-of interlock "$(of_kind '[A-Za-z]*' '{.metadata.labels.app\.kubernetes\.io/part-of}.' <"$work/all.yaml" | sort -u | sed 's/\.$//')"
    same pods "interlock interlock-console interlock-kueue interlock-mcp" \
        "$(of_kind Deployment '{.spec.template.metadata.labels.app\.kubernetes\.io/name}' <"$work/all.yaml" | sort | xargs)"
    same "accounts with rights" "interlock interlock-delivery interlock-ending interlock-kueue" \
        "$(of_kind '[A-Za-z]*RoleBinding' '{.subjects[*].name}' <"$work/all.yaml" | sort -u | xargs)"
}

chart_network() {
    local rules='{range .spec.ingress[*]}{.ports[*].port}={.from};{end}' all
    local peer='[{"podSelector":{"matchLabels":{"app":"a"}}}]'
    all=$(all_parts)
    same defaults '10250=;8080=;4318=[{"namespaceSelector":{}}];' "$(field networkpolicy NetworkPolicy "$rules" --values "$all")"
    same controller "10250=;8080=$peer;4318=$peer;" \
        "$(field networkpolicy NetworkPolicy "$rules" --values "$all" --set-json "spans.from=$peer,networkPolicy.metricsFrom=$peer")"
    # Replicas forward reviews to the leader, so port 10250 is open to all and egress is not limited.
    same "only guardWrites" "Ingress 10250=;8080=$peer;" \
        "$(field networkpolicy NetworkPolicy "{.spec.policyTypes[*]} $rules" --set guardWrites=true --set-json "networkPolicy.metricsFrom=$peer")"
    same console '8080=[{"podSelector":{}}];' "$(field console NetworkPolicy "$rules" --values "$all")"
    same mcp "8090=$peer;" "$(field mcp NetworkPolicy "$rules" --values "$all" --set-json "mcp.from=$peer")"
    same kueue "8080=$peer;" "$(field kueue NetworkPolicy "$rules" --values "$all" --set-json "networkPolicy.metricsFrom=$peer")"
    same off "" "$(render --values "$all" --set networkPolicy.enabled=false | sed -n '/^kind: NetworkPolicy$/p')"
}

chart_without_defaults() {
    local values=(--namespace interlock-system --kube-version 1.34.0 --values "$(all_parts)" --set webhook.enabled=false --set guardWrites=false)
    cp -r "$work/chart" "$work/bare"
    : >"$work/bare/values.yaml"
    helm template interlock "$work/bare" --kube-version 1.34.0 >/dev/null
    helm template interlock "$work/bare" "${values[@]}" >"$work/bare.yaml"
    helm template interlock "$work/chart" "${values[@]}" | diff -u - "$work/bare.yaml"
}

install_lacks_webhook() {
    python3 -B packaging/install.py interlock:7 >"$work/install.yaml"
    same webhooks "" "$(sed -n '/^kind: .*WebhookConfiguration$/p' "$work/install.yaml")"
}

# upgrade ARGUMENT…
upgrade() { helm upgrade --install interlock "$work/chart" --namespace interlock-system "$@" >/dev/null; }

# live OBJECT JSONPATH
live() { kubectl get "$1" --namespace interlock-system --output "jsonpath=$2"; }

live_flags() { live deployment/interlock '{.spec.template.spec.containers[0].args[*]}' | tr ' ' '\n' | sed -n "/^$1/p" | sort | xargs; }

all_parts_are_admitted() {
    kubectl create namespace interlock-system
    kubectl label namespace interlock-system pod-security.kubernetes.io/{enforce,warn}=restricted
    upgrade --values "$(all_parts)"
    # The API server warns about a Deployment whose pods it would refuse.
    helm get manifest interlock --namespace interlock-system | awk -v RS='---\n' -v ORS='---\n' '/\nkind: Deployment\n/' |
        sed 's/^  name: interlock.*/&-copy/' | kubectl create --dry-run=server --warnings-as-errors --filename - >"$work/admitted"
    same Deployments 4 "$(wc -l <"$work/admitted")"
}

trust_is_kept() {
    local configuration=validatingwebhookconfiguration/interlock-writes path=/proof/${PROOF_SECRET}01234567
    kubectl patch $configuration --as system:serviceaccount:interlock-system:interlock --type json --patch '[
        {"op": "add", "path": "/webhooks/1/clientConfig/service/path", "value": "'"$path"'"},
        {"op": "add", "path": "/webhooks/1/clientConfig/caBundle", "value": "Y2E="}]'
    upgrade
    same trust "$path Y2E=" "$(live $configuration "$PROOF_PATH {.webhooks[1].clientConfig.caBundle}")"
}

settings_are_kept() {
    upgrade --reuse-values --set 'webhook.port=9443,policyEditorGroups={admins}'
    refused policyEditorGroups upgrade --values "$(all_parts)"
    upgrade --values "$(all_parts)" --set-json 'policyEditorGroups=[]'
    same port 9443 "$(live deployment/interlock '{.spec.template.spec.containers[0].ports[1].containerPort}')"
}

forgotten_guard() {
    refused guardWrites=false upgrade --set podAnnotations.v=two
    kubectl get validatingwebhookconfiguration interlock-writes
    upgrade --reset-then-reuse-values --set guardWrites=false
    same webhook "" "$(kubectl get validatingwebhookconfiguration interlock-writes --ignore-not-found)"
}

forgotten_journal() {
    refused journal.enabled=false upgrade --set replicas=3
    refused 'journal.bucket.url=""' upgrade --set $JOURNAL
    # Another tool now owns the flags, but the volumes would still go.
    kubectl patch deployment interlock --namespace interlock-system --type json \
        --patch '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--workers=8"}]'
    refused journal.enabled=false upgrade --reset-values --force-conflicts
    upgrade --set journal.enabled=false --force-conflicts
    same flags --workers=8 "$(live_flags '--\(journal\|prometheus\|escalation\|otlp\|workers\)')"
    helm uninstall interlock --namespace interlock-system
    same "deletion of the claim" "" "$(live persistentvolumeclaim/interlock-journal '{.metadata.deletionTimestamp}')"
}

patched_journal() {
    local before
    upgrade
    kubectl patch deployment interlock --namespace interlock-system --type json --patch-file examples/journal/patch.yaml
    before=$(live_flags --journal)
    upgrade
    upgrade --force-conflicts --set 'extraArgs={--prometheus-url=http://old}'
    upgrade --reuse-values --set prometheus.url=http://new
    same Prometheus --prometheus-url=http://new "$(live_flags --prometheus)"
    upgrade --reset-values
    same journal "$before" "$(live_flags --journal)"
    upgrade --values examples/journal/values.yaml --set journal.volume.existingClaim=interlock-journal
    same "journal by values" "$before" "$(live_flags --journal)"
    refused journal.enabled=false upgrade --reset-values
    helm uninstall interlock --namespace interlock-system
}
