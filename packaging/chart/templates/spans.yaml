{{- include "interlock.prepare" . }}
{{- if .Values.spans.enabled }}
apiVersion: v1
kind: Service
metadata:
  {{- include "interlock.metadata" (list . "interlock-otlp") | nindent 2 }}
spec:
  # Two spans of one call count once only if the same replica gets both.
  sessionAffinity: ClientIP
  selector:
    app.kubernetes.io/name: interlock
  ports:
  - {name: otlp, port: 4318, targetPort: otlp, protocol: TCP, appProtocol: http}
{{- end }}
