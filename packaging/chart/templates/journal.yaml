{{- include "interlock.prepare" . }}
{{- $volume := .Values.journal.volume }}
{{- if and (include "interlock.journalClaim" .) (not $volume.existingClaim) }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "interlock.metadata" (list . "interlock-journal") | nindent 2 }}
  # The record outlives what it records.
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  accessModes: [{{ $volume.accessMode }}]
  {{- with $volume.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ $volume.size }}
{{- end }}
