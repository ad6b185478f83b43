apiVersion: v1
kind: Namespace
metadata: {name: NAMESPACE}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: agents}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: interlock-agent}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: ai-agents}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: agents-read}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: interlock-workload-reader}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: ai-agents}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: approvers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: interlock-approver}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: platform-approvers}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: NAMESPACE}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: interlock-reader}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: ai-agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: platform-approvers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: NAMESPACE
  labels: {interlock.dev/aggregate-to-controller: "true"}
rules:
- {apiGroups: [apps], resources: [deployments], verbs: [get, patch]}
- {apiGroups: [""], resources: [pods], verbs: [list]}
---
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata: {name: NAMESPACE}
spec:
  match: {namespaces: [NAMESPACE], kinds: [Deployment.apps, AgentConfig]}
  approvals:
  - name: workloads
    when: plan.changes.exists(c, c.kind == 'Deployment.apps')
    from: {groups: [platform-approvers]}
---
apiVersion: interlock.dev/v1alpha1
kind: AgentConfig
metadata:
  name: keeper
  # The server may have neither the mutating policy nor the webhook that write these.
  annotations:
    interlock.dev/changed-by: admin
    interlock.dev/changed-by-groups: "system:masters\nsystem:authenticated"
    interlock.dev/changed-generation: "1"
spec:
  owner: {team: web}
  users: [agent-bot]
  riskClass: ChangeMaking
  model: example/assistant
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "example/web:1"}]}
