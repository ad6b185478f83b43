# What an agent needs in a namespace: it asks with tasks, and sees the pools and agents that it asks about. The admission policies let
# it change and delete only its own tasks, to renew or withdraw them. The verb withdraw is Interlock's own: by it, they recognise a
# user who has this role and is in no group of agents.
# For: agents
# Bind: in a namespace
# Allows: to create tasks, and to renew and withdraw their own; all tools of `mcp`; `propose`, `check`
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
---
# Lets an agent read the workloads that it asks to change, so that check_change can count their GPUs. It is a role of its own, because
# the environment of a pod can contain credentials. Bind it in a namespace, beside interlock-agent.
# For: agents that change workloads
# Bind: in a namespace
# Allows: to read Deployments, StatefulSets, autoscalers and Jobs with their environments, for `get_object` and `check_change`
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-workload-reader
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [apps]
  resources: [deployments, statefulsets]
  verbs: [get, list]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [get, list]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get]
