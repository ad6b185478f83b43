{{/*
The secret in the path of the webhook proof.interlock.dev. The controller reads it from the configuration, so no other object has it.
The API server accepts only lower-case path segments.
*/}}
{{- define "interlock.proofSecret" -}}
{{- $configuration := lookup "admissionregistration.k8s.io/v1" "ValidatingWebhookConfiguration" "" "interlock-writes" | default dict -}}
{{- $installed := "" -}}
{{- range dig "webhooks" list $configuration -}}
{{- $path := dig "clientConfig" "service" "path" "" . -}}
{{- /* The controller ignores a shorter secret, so that is replaced. */ -}}
{{- if regexMatch "^/proof/.{32,}$" $path }}{{ $installed = trimPrefix "/proof/" $path }}{{ end -}}
{{- end -}}
{{- .Values.webhook.proofSecret | default $installed | default (randAlphaNum 64 | sha256sum | trunc 40) -}}
{{- end -}}
