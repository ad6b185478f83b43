{{- include "interlock.prepare" . }}
{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: interlock
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: interlock
  endpoints:
  - port: http
    interval: {{ .Values.serviceMonitor.interval }}
{{- end }}
