{{/* Refuses values that cannot work together. values.schema.json checks each value alone. */}}
{{- define "interlock.check" -}}
{{- $values := .Values -}}

{{- with $values.webhook -}}
{{- if and .caBundle (not .existingSecret) -}}
{{- fail "webhook.caBundle does not match the generated certificate; also set webhook.existingSecret" -}}
{{- end -}}
{{- if and .certManager .existingSecret -}}
{{- fail "webhook.certManager creates its own Secret; remove it, or webhook.existingSecret" -}}
{{- end -}}
{{- end -}}

{{- $ports := list .WebhookPort (int $values.metricsPort) 8081 4318 -}}
{{- if ne (len $ports) (len (uniq $ports)) -}}
{{- fail "webhook.port and metricsPort must differ from each other, and from the controller's ports 8081 and 4318" -}}
{{- end -}}
{{- if $values.hostNetwork -}}
{{- if has 10250 $ports -}}
{{- fail "with hostNetwork, port 10250 belongs to the kubelet; set another webhook.port or metricsPort" -}}
{{- end -}}
{{- if include "interlock.sharedClaimOfOneNode" . -}}
{{- fail "with hostNetwork, each controller needs its own node; set journal.volume.accessMode=ReadWriteMany, or replicas=1" -}}
{{- end -}}
{{- if or $values.networkPolicy.metricsFrom (and $values.spans.enabled $values.spans.from) -}}
{{- fail "NetworkPolicies do not apply with hostNetwork; remove networkPolicy.metricsFrom and spans.from" -}}
{{- end -}}
{{- end -}}

{{- /* `interlock install` can set the list, too, and an upgrade without the value would silently lift the restriction. */ -}}
{{- if kindIs "invalid" $values.policyEditorGroups -}}
{{- $policy := lookup "admissionregistration.k8s.io/v1" "ValidatingAdmissionPolicy" "" "interlock-policy-editors" | default dict -}}
{{- range dig "spec" "variables" list $policy -}}
{{- if and (eq .name "policyEditorGroups") (ne .expression "[]") -}}
{{- fail (printf "only %s may edit policies now; set policyEditorGroups to these groups, or to [] to remove the restriction" .expression) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- if and (kindIs "invalid" $values.guardWrites) (lookup "admissionregistration.k8s.io/v1" "ValidatingWebhookConfiguration" "" "interlock-writes") -}}
{{- fail "the webhook interlock-writes checks the direct writes of agents, and without it no policy or halt would; set guardWrites=true as before (--reset-then-reuse-values keeps it), or guardWrites=false" -}}
{{- end -}}

{{- $hasBucketKeys := and $values.journal.enabled $values.journal.bucket.url $values.journal.bucket.credentialsSecret -}}
{{- $hasRole := or $values.aws.roleARN $values.aws.podIdentity (hasKey $values.serviceAccount.annotations "eks.amazonaws.com/role-arn") -}}
{{- $hasKeys := or $hasBucketKeys $hasRole -}}
{{- range $values.extraEnv -}}
{{- if regexMatch "^AWS_(ACCESS_KEY_ID|WEB_IDENTITY_TOKEN_FILE|SHARED_CREDENTIALS_FILE|CONTAINER_CREDENTIALS_.*)$" .name }}{{ $hasKeys = true }}{{ end -}}
{{- end -}}
{{- if and $hasBucketKeys $hasRole -}}
{{- fail "the keys in journal.bucket.credentialsSecret would be used in place of the role; remove it, or the role in aws or serviceAccount.annotations" -}}
{{- end -}}

{{- with $values.journal -}}
{{- if and (kindIs "invalid" .enabled) (or .keySecret .retention .volume.existingClaim .volume.emptyDir .bucket.url) -}}
{{- fail "the journal has values, but is neither enabled nor disabled; set journal.enabled" -}}
{{- end -}}
{{- if .enabled -}}
{{- if not .keySecret -}}
{{- fail "the journal needs a signing key; set journal.keySecret to a Secret with the entry key" -}}
{{- end -}}
{{- if and .volume.emptyDir (or .volume.existingClaim .volume.storageClass) -}}
{{- fail "journal.volume.emptyDir uses no claim; remove it, or journal.volume.existingClaim and journal.volume.storageClass" -}}
{{- end -}}
{{- if and .volume.existingClaim .volume.storageClass -}}
{{- fail "journal.volume.storageClass is for a new claim; remove it, or journal.volume.existingClaim" -}}
{{- end -}}
{{- if and .bucket.url (not $hasKeys) -}}
{{- fail "journal.bucket.url needs keys; set aws.roleARN or aws.podIdentity, or journal.bucket.credentialsSecret to a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY" -}}
{{- end -}}
{{- if and (kindIs "invalid" .bucket.url) (or .bucket.region .bucket.endpoint .bucket.credentialsSecret) -}}
{{- fail "journal.bucket has values, but names no bucket; set journal.bucket.url" -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- with $values.prometheus -}}
{{- $isSecure := hasPrefix "https://" .url -}}
{{- if and (or .tokenSecret .headers .headerSecrets .user .passwordSecret .sigv4 .allowHTTP) (not .url) -}}
{{- fail "prometheus has values, but names no server; set prometheus.url" -}}
{{- end -}}
{{- if and .caSecret (not $isSecure) -}}
{{- fail "prometheus.caSecret is only used with TLS; set prometheus.url to an address with https://" -}}
{{- end -}}
{{- if and (or .tokenSecret .passwordSecret .headerSecrets .sigv4) (not $isSecure) (not .allowHTTP) -}}
{{- fail "credentials are sent to Prometheus only with TLS; set prometheus.url to an address with https://, or prometheus.allowHTTP=true" -}}
{{- end -}}
{{- if ne (empty .user) (empty .passwordSecret) -}}
{{- fail "prometheus.user and prometheus.passwordSecret must be set together" -}}
{{- end -}}
{{- if gt (list .tokenSecret .passwordSecret .sigv4 | compact | len) 1 -}}
{{- fail "Prometheus can use only one of prometheus.tokenSecret, prometheus.passwordSecret and prometheus.sigv4; choose one" -}}
{{- end -}}
{{- if and .region (not .sigv4) -}}
{{- fail "prometheus.region applies only to SigV4 signing; remove it, or set prometheus.sigv4=true" -}}
{{- end -}}
{{- if and .sigv4 (not $hasKeys) -}}
{{- fail "prometheus.sigv4 needs keys; set aws.roleARN or aws.podIdentity" -}}
{{- end -}}
{{- range $name, $_ := .headers -}}
{{- if regexMatch "(?i)auth|cookie|key|password|secret|token" $name -}}
{{- fail (printf "the header %s looks like a secret, and every reader of the pod could see it; move it to prometheus.headerSecrets" $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- with $values.traces -}}
{{- if and (or .headersSecret .protocol .caSecret .clientSecret .resourceAttributes) (not .endpoint) -}}
{{- fail "traces has values, but no collector; set traces.endpoint" -}}
{{- end -}}
{{- end -}}

{{- with $values.spans -}}
{{- if and .enabled $values.networkPolicy.enabled (not .tokenSecret) (not .from) -}}
{{- fail "every pod could send spans, and so spend the budgets of agents; set spans.tokenSecret or spans.from" -}}
{{- end -}}
{{- end -}}

{{- if and $values.console.enabled (not $values.console.url) -}}
{{- fail "the console needs its external URL; set console.url, as in https://interlock.example.com" -}}
{{- end -}}

{{- if not $values.networkPolicy.enabled -}}
{{- range $name := list "spans" "console" "mcp" -}}
{{- if and (index $values $name "enabled") (index $values $name "from") -}}
{{- fail (printf "%s.from has no effect without a NetworkPolicy; remove it, or set networkPolicy.enabled=true" $name) -}}
{{- end -}}
{{- end -}}
{{- if $values.networkPolicy.metricsFrom -}}
{{- fail "networkPolicy.metricsFrom has no effect without a NetworkPolicy; remove it, or set networkPolicy.enabled=true" -}}
{{- end -}}
{{- end -}}
{{- end -}}
