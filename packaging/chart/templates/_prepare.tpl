{{/*
Every template begins with this, because any of them may be rendered first. It completes and checks .Values, and adds to the root:
  .Live        the controller's Deployment and container in the cluster; empty without one
  .Stamps      whether the MutatingAdmissionPolicy (policy) and the webhook (webhook) are installed
  .HasWebhook  whether any webhook is installed, which needs the Service and the certificate
  .WebhookPort     its port in the pods
  .OwnCertificate  the Secret of the user or of cert-manager; empty if the controller generates the certificate
*/}}
{{- define "interlock.prepare" -}}
{{- if not (hasKey . "Live") -}}
{{- include "interlock.fill" (list .Values (include "interlock.defaults" . | fromYaml)) -}}
{{- $deployment := lookup "apps/v1" "Deployment" .Release.Namespace "interlock" | default dict -}}
{{- $container := dict -}}
{{- range dig "spec" "template" "spec" "containers" list $deployment -}}
{{- if eq .name "controller" }}{{ $container = . }}{{ end -}}
{{- end -}}
{{- $_ := set . "Live" (dict "deployment" $deployment "container" $container) -}}
{{- $isServed := .Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/MutatingAdmissionPolicy" -}}
{{- $policy := kindIs "invalid" .Values.mutation | ternary $isServed .Values.mutation -}}
{{- $webhook := kindIs "invalid" .Values.webhook.enabled | ternary (not $policy) .Values.webhook.enabled -}}
{{- $_ := set . "Stamps" (dict "policy" $policy "webhook" $webhook) -}}
{{- $_ := set . "HasWebhook" (or $webhook (not (empty .Values.guardWrites))) -}}
{{- $_ := set . "WebhookPort" (include "interlock.webhookPort" . | int) -}}
{{- $secret := .Values.webhook.certManager | ternary "interlock-webhook-cert-manager" .Values.webhook.existingSecret -}}
{{- $_ := set . "OwnCertificate" (.HasWebhook | ternary $secret "") -}}
{{- include "interlock.check" . -}}
{{- end -}}
{{- end -}}

{{/* Adds missing defaults to values. With --reuse-values, Helm gives the defaults of the installed chart instead of this one's. */}}
{{- define "interlock.fill" -}}
{{- $values := index . 0 -}}
{{- range $key, $default := index . 1 -}}
{{- if kindIs "invalid" (index $values $key) -}}
{{- $_ := set $values $key $default -}}
{{- else if kindIs "map" $default -}}
{{- include "interlock.fill" (list (index $values $key) $default) -}}
{{- end -}}
{{- end -}}
{{- end -}}
