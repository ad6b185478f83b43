{{/* Refuses values that cannot work together. values.schema.json checks each value alone. */}}
{{- define "interlock.check" -}}
{{- $values := .Values -}}

{{- with $values.webhook -}}
{{- if and .caBundle (not .existingSecret) -}}
{{- fail "webhook.caBundle does not fit the certificate that the chart makes; set webhook.existingSecret, too" -}}
{{- end -}}
{{- end -}}

{{- with $values.journal -}}
{{- if and (kindIs "invalid" .enabled) (or .keySecret .retention .volume.existingClaim .volume.emptyDir .bucket.url) -}}
{{- fail "the journal has values, but is neither on nor off; set journal.enabled" -}}
{{- end -}}
{{- if .enabled -}}
{{- if not .keySecret -}}
{{- fail "the journal needs a key that signs it; set journal.keySecret to a Secret with the entry key" -}}
{{- end -}}
{{- if and .volume.emptyDir (or .volume.existingClaim .volume.storageClass) -}}
{{- fail "journal.volume.emptyDir uses no claim; remove it, or journal.volume.existingClaim and journal.volume.storageClass" -}}
{{- end -}}
{{- if and .volume.existingClaim .volume.storageClass -}}
{{- fail "journal.volume.storageClass is for a new claim; remove it, or journal.volume.existingClaim" -}}
{{- end -}}
{{- $hasKeys := .bucket.credentialsSecret -}}
{{- range $values.extraEnv }}{{ if eq .name "AWS_ACCESS_KEY_ID" }}{{ $hasKeys = true }}{{ end }}{{ end -}}
{{- if and .bucket.url (not $hasKeys) -}}
{{- fail "journal.bucket.url needs keys; set journal.bucket.credentialsSecret to a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY" -}}
{{- end -}}
{{- if and (kindIs "invalid" .bucket.url) (or .bucket.region .bucket.endpoint .bucket.credentialsSecret) -}}
{{- fail "journal.bucket has values, but names no bucket; set journal.bucket.url" -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- with $values.prometheus -}}
{{- if and (or .tokenSecret .caSecret) (not (hasPrefix "https://" .url)) -}}
{{- fail "prometheus.tokenSecret and prometheus.caSecret are only used with TLS; set prometheus.url to an address with https://" -}}
{{- end -}}
{{- end -}}

{{- if and $values.traces.headersSecret (not $values.traces.endpoint) -}}
{{- fail "traces.headersSecret has no collector to go to; set traces.endpoint" -}}
{{- end -}}

{{- with $values.spans -}}
{{- if and .enabled $values.networkPolicy.enabled (not .tokenSecret) (not .from) -}}
{{- fail "every pod could send spans, and so spend the budgets of agents; set spans.tokenSecret or spans.from" -}}
{{- end -}}
{{- end -}}

{{- if and $values.console.enabled (not $values.console.url) -}}
{{- fail "the console needs the address that browsers show; set console.url, as in https://interlock.example.com" -}}
{{- end -}}

{{- if not $values.networkPolicy.enabled -}}
{{- range $name := list "spans" "console" "mcp" -}}
{{- if and (index $values $name "enabled") (index $values $name "from") -}}
{{- fail (printf "%s.from limits nobody without a NetworkPolicy; remove it, or set networkPolicy.enabled=true" $name) -}}
{{- end -}}
{{- end -}}
{{- if $values.networkPolicy.metricsFrom -}}
{{- fail "networkPolicy.metricsFrom limits nobody without a NetworkPolicy; remove it, or set networkPolicy.enabled=true" -}}
{{- end -}}
{{- end -}}
{{- end -}}
