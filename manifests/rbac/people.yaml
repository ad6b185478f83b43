# Roles for users. The built-in roles view, edit and admin include interlock-viewer; edit and admin include interlock-editor.
# No role includes interlock-approver and interlock-breakglass: bind them to the approvers.
# For: read-only users
# Bind: in a namespace
# Allows: `pending`, `why`, `check`, and the console's pages
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-viewer
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [interlock.dev]
  resources: [agenttasks, gpunodepools, agentconfigs, guardpolicies, pricebooks, spendledgers, scheduledtasks, verdictrecords]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get, list, watch]
---
# Reads cluster-scoped objects, which a RoleBinding cannot grant: policies, prices, budgets, and the labels by which policies
# select namespaces. Bind it with a ClusterRoleBinding to everybody who has another of these roles in a namespace.
# For: everyone who has another of these roles
# Bind: for the cluster
# Allows: to read policies, prices, budgets, labels of namespaces, and whether the controller runs; `status`, `cost`, `prices show`
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-reader
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [interlock.dev]
  resources: [guardpolicies, pricebooks, spendledgers]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get, list, watch]
# For `interlock status` and the console: where the controller is, whether it runs, and whether approvals are proven.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterrolebindings]
  resourceNames: [interlock-controller]
  verbs: [get]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [interlock-controller]
  verbs: [get]
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicybindings]
  resourceNames: [interlock-approvals]
  verbs: [get]
---
# Writes tasks, pools and agents, which all need an admission. Only cluster admins write policies and prices.
# For: users and GitOps tools
# Bind: in a namespace, with `interlock-viewer`
# Allows: to write pools, agents, tasks and schedules; `plan`, `rollback`, `agent promote`
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-editor
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [interlock.dev]
  resources: [agenttasks, gpunodepools, agentconfigs, scheduledtasks]
  verbs: [create, update, patch, delete]
- apiGroups: [interlock.dev]
  resources: [gpunodepools/scale]
  verbs: [get, update, patch]
---
# Approvals are annotations, so approvers need the verb patch. Without the verb update, the admission policies let them change only
# their own approval. The verb approve is Interlock's own: the admission policies check it when an approval is written, and the
# controller checks it again before the approval counts.
# For: approvers
# Bind: in a namespace
# Allows: `pending`, `why`, `approve`, `deny`, and the console
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-approver
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [interlock.dev]
  resources: [agenttasks, gpunodepools, agentconfigs]
  verbs: [get, list, watch, patch, approve]
- apiGroups: [interlock.dev]
  resources: [guardpolicies, pricebooks, spendledgers, scheduledtasks, verdictrecords]
  verbs: [get, list, watch]
# Its readers can see the values of an object that an agent asks to create. It contains only a public certificate.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [kube-root-ca.crt]
  verbs: [get]
---
# For emergencies: `interlock approve --break-glass` needs the verb breakglass instead of approve, and a policy whose breakGlass
# names the user.
# For: on-call engineers
# Bind: in a namespace
# Allows: `pending`, `why`, `break-glass`
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-breakglass
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [interlock.dev]
  resources: [agenttasks, gpunodepools, agentconfigs]
  verbs: [get, list, watch, patch, breakglass]
- apiGroups: [interlock.dev]
  resources: [guardpolicies, pricebooks, spendledgers, scheduledtasks, verdictrecords]
  verbs: [get, list, watch]
# Its readers can see the values of an object that an agent asks to create. It contains only a public certificate.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [kube-root-ca.crt]
  verbs: [get]
---
# Without the verb update, the admission policy interlock-halters lets it write only policies that do nothing but halt.
# For: on-call engineers
# Bind: for the cluster
# Allows: `halt`, `resume`
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-halter
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [interlock.dev]
  resources: [guardpolicies]
  verbs: [get, list, watch, create, patch, delete, halt]
# To list what agents still run, and what it costs.
- apiGroups: [interlock.dev]
  resources: [spendledgers]
  resourceNames: [interlock-workloads]
  verbs: [get]
- apiGroups: [interlock.dev]
  resources: [pricebooks]
  verbs: [list]
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list]
