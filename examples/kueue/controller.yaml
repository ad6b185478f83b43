# Requests nodes for the workloads that Kueue queues: docs/guides/nodes/workloads.md. Install it after Interlock and Kueue, with your image.
# The Helm chart installs these objects with kueue.enabled=true.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: interlock-kueue
  namespace: interlock-system
  labels: {app.kubernetes.io/name: interlock-kueue, app.kubernetes.io/part-of: interlock}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-kueue
  labels: {app.kubernetes.io/name: interlock-kueue, app.kubernetes.io/part-of: interlock}
rules:
- apiGroups: [kueue.x-k8s.io]
  resources: [admissionchecks, workloads]
  verbs: [get, list, watch]
# To reactivate workloads that waited for approval.
- apiGroups: [kueue.x-k8s.io]
  resources: [workloads]
  verbs: [patch]
# The results of admission checks. Kueue uses them to decide when a workload starts.
- apiGroups: [kueue.x-k8s.io]
  resources: [admissionchecks/status, workloads/status]
  verbs: [patch]
- apiGroups: [interlock.dev]
  resources: [gpunodepools, pricebooks]
  verbs: [get, list, watch]
# To count the GPUs of pods with claims.
- apiGroups: [resource.k8s.io]
  resources: [resourceclaims, resourceclaimtemplates]
  verbs: [get]
# For checks without a pool: to describe the start of a Job, with the node labels of its flavors.
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get]
- apiGroups: [kueue.x-k8s.io]
  resources: [resourceflavors]
  verbs: [get]
# It requests nodes like any other requester, and changes and deletes only its own tasks. Without the verb update, the
# admission policies would not let it change a spec, so it could not renew a lease.
- apiGroups: [interlock.dev]
  resources: [agenttasks]
  verbs: [create, get, list, watch, patch, update, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: interlock-kueue
  labels: {app.kubernetes.io/name: interlock-kueue, app.kubernetes.io/part-of: interlock}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: interlock-kueue}
subjects:
- {kind: ServiceAccount, name: interlock-kueue, namespace: interlock-system}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: interlock-kueue
  namespace: interlock-system
  labels: {app.kubernetes.io/name: interlock-kueue, app.kubernetes.io/part-of: interlock}
spec:
  # It does not use leader election, so there is one pod, and a rollout stops it first.
  replicas: 1
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1, maxSurge: 0}
  selector: {matchLabels: {app.kubernetes.io/name: interlock-kueue}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: interlock-kueue, app.kubernetes.io/part-of: interlock}
    spec:
      serviceAccountName: interlock-kueue
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: controller
        image: interlock:0.5.0
        args: [kueue, --log-format=json]
        ports:
        - {name: http, containerPort: 8080, protocol: TCP}
        startupProbe: {httpGet: {path: /livez, port: http}, periodSeconds: 2, failureThreshold: 30}
        livenessProbe: {httpGet: {path: /livez, port: http}, timeoutSeconds: 5, failureThreshold: 6}
        readinessProbe: {httpGet: {path: /readyz, port: http}, timeoutSeconds: 5}
        resources:
          requests: {cpu: 50m, memory: 64Mi}
          limits: {memory: 256Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
---
apiVersion: v1
kind: Service
metadata:
  name: interlock-kueue
  namespace: interlock-system
  labels: {app.kubernetes.io/name: interlock-kueue, app.kubernetes.io/part-of: interlock}
spec:
  selector: {app.kubernetes.io/name: interlock-kueue}
  ports:
  - {name: http, port: 8080, targetPort: http, protocol: TCP}
---
# Ingress is allowed only for health checks and metrics.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: interlock-kueue
  namespace: interlock-system
  labels: {app.kubernetes.io/name: interlock-kueue, app.kubernetes.io/part-of: interlock}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: interlock-kueue}}
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: 8080, protocol: TCP}]
