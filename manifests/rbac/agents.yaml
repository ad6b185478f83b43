# What an agent needs in a namespace: it asks with tasks, and sees the pools and agents that it asks about. The admission policies let
# it change and delete only its own tasks, to renew or withdraw them. The verb withdraw is Interlock's own: by it, they recognise a
# user who has this role and is in no group of agents.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-agent
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [interlock.dev]
  resources: [agenttasks]
  verbs: [create, get, list, watch, patch, delete, withdraw]
- apiGroups: [interlock.dev]
  resources: [gpunodepools, agentconfigs]
  verbs: [get, list, watch]
