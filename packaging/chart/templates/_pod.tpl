{{/* What values add to the controller's pod. Each definition gives YAML; in the form of JSON where toYaml could drop a last line break. */}}

{{/* The Secrets to mount: {name, secret, key, folder, flag, header}. Without a key, the whole Secret is mounted, and the flag gets the folder. */}}
{{- define "interlock.secrets" -}}
{{- $values := .Values -}}
{{- $secrets := list -}}
{{- range list
  (list "journal-signing-key" (and $values.journal.enabled $values.journal.keySecret) "key" "--journal-key")
  (list "prometheus-token" $values.prometheus.tokenSecret "token" "--prometheus-token-file")
  (list "prometheus-ca" $values.prometheus.caSecret "ca.crt" "--prometheus-ca-file")
  (list "prometheus-password" $values.prometheus.passwordSecret "password" "--prometheus-password-file")
  (list "aws-ca" $values.aws.caSecret "ca.crt" "")
  (list "traces-ca" $values.traces.caSecret "ca.crt" "")
  (list "traces-client" $values.traces.clientSecret "" "")
  (list "notification-urls" $values.notifications.urlSecret "" "--escalation-dir")
  (list "notification-signing" $values.notifications.signingSecret "secret" "--escalation-secret-file")
  (list "notification-ca" $values.notifications.caSecret "ca.crt" "--escalation-ca-file")
  (list "span-token" (and $values.spans.enabled $values.spans.tokenSecret) "token" "--otlp-token-file") -}}
{{- if index . 1 -}}
{{- $folder := printf "/var/run/interlock/%s" (first .) -}}
{{- $secrets = append $secrets (dict "name" (first .) "secret" (index . 1) "key" (index . 2) "folder" $folder "flag" (last .)) -}}
{{- end -}}
{{- end -}}
{{- range $header, $secret := $values.prometheus.headerSecrets -}}
{{- $name := printf "prometheus-header-%s" (sha256sum $header | trunc 8) -}}
{{- $secrets = append $secrets (dict "name" $name "secret" $secret "key" "value" "folder" (printf "/var/run/interlock/%s" $name) "header" $header) -}}
{{- end -}}
{{- toYaml $secrets -}}
{{- end -}}

{{- define "interlock.volumes" -}}
{{- $volumes := list -}}
{{- if include "interlock.journalClaim" . -}}
{{- $volumes = list (dict "name" "journal-claim" "persistentVolumeClaim" (dict "claimName" (include "interlock.journalClaim" .))) -}}
{{- else if .Values.journal.enabled -}}
{{- $volumes = list (dict "name" "journal-scratch" "emptyDir" (dict "sizeLimit" .Values.journal.volume.size)) -}}
{{- end -}}
{{- range include "interlock.secrets" . | fromYamlArray -}}
{{- $source := dict "secretName" .secret -}}
{{- /* With items, an event of the pod names a missing key. */ -}}
{{- if .key }}{{ $_ := set $source "items" (list (dict "key" .key "path" .key)) }}{{ end -}}
{{- $volumes = append $volumes (dict "name" .name "secret" $source) -}}
{{- end -}}
{{- if .Values.aws.roleARN -}}
{{- $token := dict "serviceAccountToken" (dict "audience" .Values.aws.audience "expirationSeconds" 3600 "path" "token") -}}
{{- $volumes = append $volumes (dict "name" "web-identity" "projected" (dict "sources" (list $token))) -}}
{{- end -}}
{{- toYaml $volumes -}}
{{- end -}}

{{- define "interlock.mounts" -}}
{{- $mounts := list -}}
{{- if .Values.journal.enabled -}}
{{- $name := .Values.journal.volume.emptyDir | ternary "journal-scratch" "journal-claim" -}}
{{- $mounts = list (dict "name" $name "mountPath" (include "interlock.journalFolder" .)) -}}
{{- end -}}
{{- range include "interlock.secrets" . | fromYamlArray -}}
{{- $mounts = append $mounts (dict "name" .name "mountPath" .folder "readOnly" true) -}}
{{- end -}}
{{- if .Values.aws.roleARN -}}
{{- $mounts = append $mounts (dict "name" "web-identity" "mountPath" "/var/run/interlock/web-identity" "readOnly" true) -}}
{{- end -}}
{{- toYaml $mounts -}}
{{- end -}}

{{- define "interlock.ports" -}}
{{- .Values.spans.enabled | ternary (list (dict "name" "otlp" "containerPort" 4318 "protocol" "TCP")) list | toYaml -}}
{{- end -}}

{{/* The variables that have no secrets, as a YAML map. */}}
{{- define "interlock.variables" -}}
{{- $values := .Values -}}
{{- $attributes := list -}}
{{- range $name, $value := $values.traces.resourceAttributes -}}
{{- $attributes = append $attributes (printf "%s=%s" $name (urlquery $value | replace "+" "%20")) -}}
{{- end -}}
{{- $variables := dict -}}
{{- range $name, $value := dict
  "AWS_REGION" $values.aws.region
  "AWS_ROLE_ARN" $values.aws.roleARN
  "AWS_WEB_IDENTITY_TOKEN_FILE" (and $values.aws.roleARN "/var/run/interlock/web-identity/token")
  "AWS_ENDPOINT_URL_STS" $values.aws.stsEndpoint
  "AWS_CA_BUNDLE" (and $values.aws.caSecret "/var/run/interlock/aws-ca/ca.crt")
  "AWS_REQUEST_CHECKSUM_CALCULATION" (and (not $values.journal.bucket.checksums) "when_required")
  "OTEL_EXPORTER_OTLP_PROTOCOL" $values.traces.protocol
  "OTEL_EXPORTER_OTLP_CERTIFICATE" (and $values.traces.caSecret "/var/run/interlock/traces-ca/ca.crt")
  "OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE" (and $values.traces.clientSecret "/var/run/interlock/traces-client/tls.crt")
  "OTEL_EXPORTER_OTLP_CLIENT_KEY" (and $values.traces.clientSecret "/var/run/interlock/traces-client/tls.key")
  "OTEL_RESOURCE_ATTRIBUTES" (join "," $attributes) -}}
{{- if $value }}{{ $_ := set $variables $name $value }}{{ end -}}
{{- end -}}
{{- toYaml $variables -}}
{{- end -}}

{{/* Called with the root and the names of the variables in the manifests. Server-side apply refuses a name that occurs twice. */}}
{{- define "interlock.env" -}}
{{- $root := index . 0 -}}
{{- $fixed := index . 1 -}}
{{- $sources := dict -}}
{{- $bucket := $root.Values.journal.bucket -}}
{{- if and $root.Values.journal.enabled $bucket.url $bucket.credentialsSecret -}}
{{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" "AWS_SESSION_TOKEN" -}}
{{- $_ := set $sources . (dict "name" $bucket.credentialsSecret "key" . "optional" (eq . "AWS_SESSION_TOKEN")) -}}
{{- end -}}
{{- end -}}
{{- with $root.Values.traces.headersSecret }}{{ $_ := set $sources "OTEL_EXPORTER_OTLP_HEADERS" (dict "name" . "key" "headers") }}{{ end -}}
{{- $env := list -}}
{{- range $name, $source := $sources }}{{ $env = append $env (dict "name" $name "valueFrom" (dict "secretKeyRef" $source)) }}{{ end -}}
{{- $variables := include "interlock.variables" $root | fromYaml -}}
{{- range $name, $value := $variables }}{{ $env = append $env (dict "name" $name "value" $value) }}{{ end -}}
{{- range $root.Values.extraEnv -}}
{{- if not (or (has .name $fixed) (hasKey $sources .name) (hasKey $variables .name)) }}{{ $env = append $env . }}{{ end -}}
{{- end -}}
{{- toJson $env -}}
{{- end -}}

{{/*
Called with the root and the affinity of the manifests. Pods that share a claim of one node find each other by a label of their own:
by their name, they would follow older pods to different nodes.
*/}}
{{- define "interlock.affinity" -}}
{{- $root := index . 0 -}}
{{- $affinity := $root.Values.affinity | default (index . 1) | deepCopy -}}
{{- if include "interlock.sharedClaimOfOneNode" $root -}}
{{- $key := "requiredDuringSchedulingIgnoredDuringExecution" -}}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (include "interlock.podLabels" $root | fromYaml)) -}}
{{- $together := $affinity.podAffinity | default dict -}}
{{- $_ := set $affinity "podAffinity" (set $together $key (append (get $together $key | default list) $term)) -}}
{{- end -}}
{{- toYaml $affinity -}}
{{- end -}}

{{- define "interlock.podLabels" -}}
{{- if include "interlock.sharedClaimOfOneNode" . }}interlock.dev/journal: one-node{{ end -}}
{{- end -}}
