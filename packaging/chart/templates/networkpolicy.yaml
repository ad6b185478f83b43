{{- include "interlock.prepare" . }}
{{- $policy := .Values.networkPolicy }}
{{- /* Only with something to limit: policies add up, so this one would open what your own ones close. */}}
{{- if and $policy.enabled (or .Values.spans.enabled $policy.metricsFrom) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "interlock.metadata" (list . "interlock") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: interlock
  policyTypes: [Ingress]
  ingress:
  # The webhooks, for the API server and for replicas that forward reviews to the leader.
  # No selector finds the API server in every cluster.
  - ports: [{port: {{ .WebhookPort }}, protocol: TCP}]
  - ports: [{port: {{ int .Values.metricsPort }}, protocol: TCP}]
    {{- with $policy.metricsFrom }}
    from: {{ toJson . }}
    {{- end }}
  {{- if .Values.spans.enabled }}
  - ports: [{port: 4318, protocol: TCP}]
    from: {{ .Values.spans.from | default (list (dict "namespaceSelector" dict)) | toJson }}
  {{- end }}
{{- end }}
