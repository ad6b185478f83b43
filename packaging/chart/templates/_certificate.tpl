{{/*
The webhook's certificate {cert, key, ca, expires}, as JSON: toYaml would drop the key's last line break.
It is made once and kept in the root, because several templates need the same.
The key of the CA is stored nowhere, so nobody can issue another certificate that the API server trusts.
*/}}
{{- define "interlock.certificate" -}}
{{- if not (hasKey . "Certificate") -}}
{{- $secret := lookup "v1" "Secret" .Release.Namespace "interlock-webhook" | default dict -}}
{{- $found := dict "expires" (dig "metadata" "annotations" "interlock.dev/expires" "" $secret) -}}
{{- range $name, $key := dict "cert" "tls.crt" "key" "tls.key" "ca" "ca.crt" -}}
{{- $_ := set $found $name (dig "data" $key "" $secret | b64dec) -}}
{{- end -}}
{{- /* A time that cannot be read is the year 1, and so renews. */ -}}
{{- $isFresh := (toDate "2006-01-02T15:04:05Z07:00" $found.expires).After (now | dateModify "8760h") -}}
{{- if and $isFresh $found.cert $found.key $found.ca -}}
{{- $_ := set . "Certificate" $found -}}
{{- else -}}
{{- $expires := dateInZone "2006-01-02T15:04:05Z07:00" (now | dateModify "87600h") "UTC" -}}
{{- $host := printf "interlock-webhook.%s.svc" .Release.Namespace -}}
{{- $ca := genCA (printf "interlock-webhook-ca-%s" (now | unixEpoch)) 3650 -}}
{{- $made := genSignedCert "interlock-webhook" nil (list $host) 3650 $ca -}}
{{- /* The previous CA stays, for the pods that still have the previous certificate. */ -}}
{{- $previous := regexFind "(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----" $found.ca -}}
{{- $bundle := printf "%s\n" (list (trim $ca.Cert) $previous | compact | join "\n") -}}
{{- $_ := set . "Certificate" (dict "cert" $made.Cert "key" $made.Key "ca" $bundle "expires" $expires) -}}
{{- end -}}
{{- end -}}
{{- toJson .Certificate -}}
{{- end -}}

{{/* The CAs that the API server trusts, as PEM. Nothing if another tool injects them. */}}
{{- define "interlock.caBundle" -}}
{{- $webhook := .Values.webhook -}}
{{- if not $webhook.existingSecret -}}
{{- (include "interlock.certificate" . | fromYaml).ca -}}
{{- else -}}
{{- $secret := lookup "v1" "Secret" .Release.Namespace $webhook.existingSecret | default dict -}}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $secret) .Release.Name -}}
{{- if eq $webhook.existingSecret "interlock-webhook" -}}
{{- fail "the Secret interlock-webhook belongs to this release, and Helm would delete it; give webhook.existingSecret another name" -}}
{{- end -}}
{{- end -}}
{{- if $webhook.caBundle -}}
{{- $webhook.caBundle -}}
{{- else if not $webhook.annotations -}}
{{- $problem := printf "the chart cannot read ca.crt of the Secret %s; set webhook.caBundle, or webhook.annotations for a tool that injects it" $webhook.existingSecret -}}
{{- dig "data" "ca.crt" "" $secret | b64dec | required $problem -}}
{{- end -}}
{{- end -}}
{{- end -}}
