# What an agent needs in a namespace: it requests changes with tasks, and reads the pools and agents involved. The admission policies let
# it change and delete only its own tasks, to renew or withdraw them. The verb withdraw is Interlock's own: they use it to recognize a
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
# Lets an agent read the workloads that it wants to change, so that check_change can count their GPUs. It is a separate role, because
# the environment of a pod can contain credentials. Bind it in a namespace, with interlock-agent.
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
