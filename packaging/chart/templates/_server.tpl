{{/*
The objects of a server that acts with the tokens of its clients.
Called with {root, command, port, args, from}. Its values have the name of the command, and `from` is the default of theirs.
*/}}
{{- define "interlock.server" -}}
{{- $root := .root -}}
{{- $values := index $root.Values .command -}}
{{- $name := printf "interlock-%s" .command -}}
{{- $metadata := include "interlock.metadata" (list $root $name) -}}
# No role is bound to it. Its mount only tells the server the API server's CA.
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- $metadata | nindent 2 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- $metadata | nindent 2 }}
spec:
  replicas: {{ int $values.replicas }}
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  template:
    metadata:
      labels:
        {{- include "interlock.labels" $name | nindent 8 }}
    spec:
      serviceAccountName: {{ $name }}
      enableServiceLinks: false
      {{- with include "interlock.pullSecrets" $root | fromYamlArray }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      {{- with $values.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      {{- with $values.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: {{ $name }}
      containers:
      - name: {{ .command }}
        image: {{ include "interlock.image" $root }}
        imagePullPolicy: {{ $root.Values.image.pullPolicy }}
        args:
          {{- concat (list .command (printf "--listen=[::]:%d" .port)) .args | toYaml | nindent 10 }}
        ports:
        - {name: http, containerPort: {{ .port }}, protocol: TCP}
        # Clients reach a stopping pod until the Service has dropped it.
        lifecycle:
          preStop:
            sleep: {seconds: 3}
        startupProbe:
          httpGet: {path: /livez, port: http}
          periodSeconds: 2
          failureThreshold: 30
        livenessProbe:
          httpGet: {path: /livez, port: http}
          timeoutSeconds: 5
          failureThreshold: 6
        readinessProbe:
          httpGet: {path: /readyz, port: http}
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          {{- with $values.resources }}
          {{- toYaml . | nindent 10 }}
          {{- else }}
          requests: {cpu: 50m, memory: 64Mi}
          limits: {memory: 256Mi}
          {{- end }}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
---
apiVersion: v1
kind: Service
metadata:
  {{- $metadata | nindent 2 }}
spec:
  selector:
    app.kubernetes.io/name: {{ $name }}
  ports:
  - {name: http, port: {{ .port }}, targetPort: http, protocol: TCP}
{{- if $root.Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- $metadata | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: {{ .port }}, protocol: TCP}]
    from: {{ $values.from | default .from | toJson }}
{{- end }}
{{- end -}}
