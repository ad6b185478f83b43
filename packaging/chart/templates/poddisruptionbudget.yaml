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
    # Pods that share a claim of one node can only move together: the replacement of the first waits until the last is gone.
    matchExpressions:
    - {key: interlock.dev/journal, operator: DoesNotExist}
{{- end }}
