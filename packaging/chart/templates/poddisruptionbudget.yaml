{{- include "interlock.prepare" . }}
{{- if .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "interlock.metadata" (list . "interlock") | nindent 2 }}
spec:
  # Neither a single replica nor an unready pod blocks a drain.
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: interlock
{{- end }}
