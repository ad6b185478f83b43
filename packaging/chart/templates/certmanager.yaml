{{- include "interlock.prepare" . }}
{{- /* With a CA of its own, the API server trusts the old certificate and the renewed one while the kubelet updates the pods. */}}
{{- if and .HasWebhook .Values.webhook.certManager }}
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  {{- include "interlock.metadata" (list . "interlock-self-signed") | nindent 2 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "interlock.metadata" (list . "interlock-webhook-ca") | nindent 2 }}
spec:
  isCA: true
  commonName: interlock-webhook-ca
  secretName: interlock-webhook-ca
  duration: 87600h0m0s
  issuerRef: {kind: Issuer, name: interlock-self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  {{- include "interlock.metadata" (list . "interlock-webhook-ca") | nindent 2 }}
spec:
  ca: {secretName: interlock-webhook-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "interlock.metadata" (list . "interlock-webhook") | nindent 2 }}
spec:
  secretName: {{ .OwnCertificate }}
  dnsNames: [interlock-webhook.{{ .Release.Namespace }}.svc]
  duration: 8760h0m0s
  issuerRef: {kind: Issuer, name: interlock-webhook-ca}
{{- end }}
