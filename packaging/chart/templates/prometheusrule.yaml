{{- include "interlock.prepare" . }}
{{- if .Values.prometheusRule.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: interlock
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
    {{- with .Values.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- .Files.Get "alerts.yaml" | fromYaml | toYaml | nindent 2 }}
{{- end }}
