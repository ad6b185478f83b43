{{- include "interlock.prepare" . }}
{{- if and .HasWebhook (not .Values.webhook.existingSecret) }}
{{- $certificate := include "interlock.certificate" . | fromYaml }}
apiVersion: v1
kind: Secret
metadata:
  name: interlock-webhook
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "interlock.labels" "interlock" | nindent 4 }}
  annotations:
    interlock.dev/expires: {{ $certificate.expires | quote }}
type: kubernetes.io/tls
data:
  tls.crt: {{ $certificate.cert | b64enc }}
  tls.key: {{ $certificate.key | b64enc }}
  ca.crt: {{ $certificate.ca | b64enc }}
{{- end }}
