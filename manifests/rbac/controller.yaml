# These roles let the controller read no Secret but its own certificate. Of GuardPolicies and PriceBooks it writes only the status, so an attacker who
# controls the controller still cannot change the rules.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: interlock
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
---
# For: the controller
# Bind: the installation binds it
# Allows: to write statuses and providers' objects, but no Secret and no policy
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-controller
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [interlock.dev]
  resources: [agenttasks, gpunodepools, agentconfigs, guardpolicies, pricebooks, scheduledtasks]
  verbs: [get, list, watch]
# The tasks of a ScheduledTask, and those for direct writes that need approval. It deletes old ones, and ended tasks after a policy's retention.
- apiGroups: [interlock.dev]
  resources: [agenttasks]
  verbs: [create, delete]
# To apply the changes of admitted tasks: server-side apply and delete.
- apiGroups: [interlock.dev]
  resources: [gpunodepools, agentconfigs]
  verbs: [create, patch, delete]
- apiGroups: [interlock.dev]
  resources:
  - agenttasks/status
  - gpunodepools/status
  - agentconfigs/status
  - guardpolicies/status
  - pricebooks/status
  - scheduledtasks/status
  verbs: [patch]
# Ledgers of reservations and spend. The controller creates them, never deletes them, and writes their status.
- apiGroups: [interlock.dev]
  resources: [spendledgers]
  verbs: [get, list, watch, create, patch]
- apiGroups: [interlock.dev]
  resources: [spendledgers/status]
  verbs: [patch]
# The record of verdicts in each namespace.
- apiGroups: [interlock.dev]
  resources: [verdictrecords]
  verbs: [get, list, create]
- apiGroups: [interlock.dev]
  resources: [verdictrecords/status]
  verbs: [patch]
# The UIDs of these two objects are a part of the key for the hidden values in that record.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [verdictrecords.interlock.dev]
  verbs: [get]
- apiGroups: [""]
  resources: [serviceaccounts]
  resourceNames: [default]
  verbs: [get]
# It watches the ConfigMaps that it delivers to agents, and reads those that a change is about. It writes its own with the roles
# interlock-records and interlock-delivery, and others only with a role from an admin.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch]
# The dry run that tests its webhook. The admission policy interlock-planning refuses to store this object.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [interlock-webhook-probe]
  verbs: [create, patch]
# Policies select namespaces by their labels.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get, list, watch]
# Provider objects of admitted pools. Interlock owns its Karpenter NodePools. For Cluster API, the admission policy
# interlock-controller-machines allows only the size of existing objects.
- apiGroups: [karpenter.sh]
  resources: [nodepools]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [cluster.x-k8s.io]
  resources: [machinedeployments, machinepools]
  verbs: [get, list, watch, patch]
# Existing managed node groups of EKS, GKE and AKS. The admission policy interlock-controller-machines allows only their size.
- apiGroups: [eks.services.k8s.aws]
  resources: [nodegroups]
  verbs: [get, list, watch, patch]
- apiGroups: [container.cnrm.cloud.google.com]
  resources: [containernodepools]
  verbs: [get, list, watch, patch]
- apiGroups: [containerservice.azure.com]
  resources: [managedclustersagentpools]
  verbs: [get, list, watch, patch]
# Running nodes, to compute their cost. It deletes the surplus of its own pools; the admission policy
# interlock-controller-machines refuses all others.
- apiGroups: [karpenter.sh]
  resources: [nodeclaims]
  verbs: [get, list, watch, delete]
- apiGroups: [cluster.x-k8s.io]
  resources: [machines]
  verbs: [get, list, watch]
# It taints the nodes that it removes from its pools; the admission policy interlock-controller-nodes refuses all other changes.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch, patch]
# To measure what pods cost, to list in a plan the pods that it evicts, to choose the node that loses the least work, and to name
# a pod that blocks a drain. It reads the pod of an agent's eviction or exec.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
# To see whether new pods can preempt others.
- apiGroups: [scheduling.k8s.io]
  resources: [priorityclasses]
  verbs: [list, watch]
# To see which volumes the garbage collector deletes with an object. It reads only their metadata.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
# A LimitRange can give GPUs to containers that ask for none.
- apiGroups: [""]
  resources: [limitranges]
  verbs: [list]
# To see whether the labels of a changed workload decide which traffic its pods get, and who routes to a deleted Service.
- apiGroups: [""]
  resources: [services]
  verbs: [list]
- apiGroups: [networking.k8s.io]
  resources: [ingresses, networkpolicies]
  verbs: [list]
- apiGroups: [gateway.networking.k8s.io]
  resources: [httproutes, grpcroutes, referencegrants]
  verbs: [list]
# To find out which providers are installed, and which features their kinds have.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames:
  - nodepools.karpenter.sh
  - nodeclaims.karpenter.sh
  - machinedeployments.cluster.x-k8s.io
  - machinepools.cluster.x-k8s.io
  - machines.cluster.x-k8s.io
  - nodegroups.eks.services.k8s.aws
  - containernodepools.container.cnrm.cloud.google.com
  - managedclustersagentpools.containerservice.azure.com
  verbs: [get]
# A task must not set replicas that an autoscaler would overwrite.
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [list, watch]
- apiGroups: [keda.sh]
  resources: [scaledobjects]
  verbs: [list, watch]
# To find the top owner of a pod, and to estimate what workloads can still add. It watches a kind only if a policy limits it, or
# if it owns a pod with accelerators.
- apiGroups: [apps]
  resources: [deployments, statefulsets]
  verbs: [get, list, watch]
- apiGroups: [apps]
  resources: [replicasets, daemonsets]
  verbs: [list, watch]
- apiGroups: [batch]
  resources: [jobs, cronjobs]
  verbs: [list, watch]
- apiGroups: [ray.io]
  resources: [rayclusters, rayjobs]
  verbs: [list, watch]
- apiGroups: [kubeflow.org]
  resources: [pytorchjobs, mpijobs]
  verbs: [list, watch]
- apiGroups: [trainer.kubeflow.org]
  resources: [trainjobs]
  verbs: [list, watch]
- apiGroups: [trainer.kubeflow.org]
  resources: [trainingruntimes, clustertrainingruntimes]
  verbs: [get]
- apiGroups: [jobset.x-k8s.io]
  resources: [jobsets]
  verbs: [list, watch]
- apiGroups: [leaderworkerset.x-k8s.io]
  resources: [leaderworkersets]
  verbs: [list, watch]
- apiGroups: [serving.knative.dev]
  resources: [services, configurations, revisions]
  verbs: [list, watch]
# A backlog counts only as far as its quota lets it run.
- apiGroups: [kueue.x-k8s.io]
  resources: [localqueues, clusterqueues, admissionchecks]
  verbs: [list, watch]
# To price queued work on the nodes of its flavors.
- apiGroups: [kueue.x-k8s.io]
  resources: [localqueues, clusterqueues, resourceflavors]
  verbs: [get]
# To find the queued work of a lease that ends.
- apiGroups: [kueue.x-k8s.io]
  resources: [workloads]
  verbs: [list]
# To recognize the undo of a rollout.
- apiGroups: [apps]
  resources: [controllerrevisions]
  verbs: [list]
- apiGroups: [resource.k8s.io]
  resources: [resourceclaims, resourceclaimtemplates]
  verbs: [get]
# Its own events. It reads those of a Job without pods and those of Karpenter, because nothing else explains why no pod or node is created.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch, list, watch]
# To check that the admission policies are in force and unchanged; they prove who wrote what.
- apiGroups: [admissionregistration.k8s.io]
  resources:
  - validatingadmissionpolicies
  - validatingadmissionpolicybindings
  - mutatingadmissionpolicies
  - mutatingadmissionpolicybindings
  verbs: [get, list, watch]
# To set the CA bundle of its webhooks, and the secret path which proves that a review comes from the API server. The admission
# policy interlock-controller-kinds refuses all other changes.
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations]
  resourceNames: [interlock-stamps]
  verbs: [get, patch]
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations]
  resourceNames: [interlock-writes]
  verbs: [get, patch]
# To check that an approver has the verb approve.
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: interlock-controller
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: interlock-controller
subjects:
- kind: ServiceAccount
  name: interlock
  namespace: interlock-system
---
# More kinds that tasks can change: the rules of all ClusterRoles with this label. docs/guides/agents/tasks.md has examples.
# For: the controller
# Bind: the installation binds it
# Allows: the additional kinds that an admin allows tasks to change
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-controller-kinds
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      interlock.dev/aggregate-to-controller: "true"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: interlock-controller-kinds
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: interlock-controller-kinds
subjects:
- kind: ServiceAccount
  name: interlock
  namespace: interlock-system
---
# The holder of the leader lock works; with --shards, each shard has one. A user who can write these Lease objects decides
# which controller works.
# For: the controller
# Bind: the installation binds it
# Allows: to hold the leader lock
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: interlock-election
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames:
  - interlock-controller
  - interlock-controller-1
  - interlock-controller-2
  - interlock-controller-3
  - interlock-controller-4
  - interlock-controller-5
  - interlock-controller-6
  - interlock-controller-7
  - interlock-controller-8
  - interlock-controller-9
  - interlock-controller-10
  - interlock-controller-11
  - interlock-controller-12
  - interlock-controller-13
  - interlock-controller-14
  - interlock-controller-15
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: interlock-election
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: interlock-election
subjects:
- kind: ServiceAccount
  name: interlock
  namespace: interlock-system
---
# The controller creates the Secret by server-side apply, so that the verb create is limited to one name, too.
# For: the controller
# Bind: the installation binds it
# Allows: to create and renew the certificate of its webhooks
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: interlock-certificate
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [interlock-webhook-generated]
  verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: interlock-certificate
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: interlock-certificate
subjects:
- kind: ServiceAccount
  name: interlock
  namespace: interlock-system
---
# The admission policy interlock-controller-namespace limits this role to the ConfigMaps that the controller created.
# For: the controller
# Bind: the installation binds it
# Allows: to keep its own records
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: interlock-records
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: interlock-records
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: interlock-records
subjects:
- kind: ServiceAccount
  name: interlock
  namespace: interlock-system
---
# An agent can be in any namespace, and RBAC cannot select objects by their owner. The admission policy interlock-delivery does that
# for this account, which has no object and therefore no token. The controller's own roles then show exactly what admins have opened.
# For: the controller, as `interlock-delivery`
# Bind: the installation binds it
# Allows: to write the ConfigMaps of AgentConfigs
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-delivery
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: interlock-delivery
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: interlock-delivery
subjects:
- kind: ServiceAccount
  name: interlock-delivery
  namespace: interlock-system
---
# Leases and grants must end even if the roles of their agent are removed. The controller then acts as the account interlock-ending,
# which has no object and therefore no token. The admission policy interlock-ending lets it only stop and shrink workloads.
# For: the controller, as `interlock-ending`
# Bind: the installation binds it
# Allows: to stop and shrink workloads outside of system namespaces
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-ending
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [apps]
  resources: [deployments, statefulsets, replicasets]
  verbs: [get, patch]
- apiGroups: [jobset.x-k8s.io]
  resources: [jobsets]
  verbs: [get, patch]
- apiGroups: [ray.io]
  resources: [rayjobs, rayclusters]
  verbs: [get, patch]
- apiGroups: [kubeflow.org]
  resources: [pytorchjobs, mpijobs]
  verbs: [get, patch]
- apiGroups: [trainer.kubeflow.org]
  resources: [trainjobs]
  verbs: [get, patch]
- apiGroups: [leaderworkerset.x-k8s.io]
  resources: [leaderworkersets]
  verbs: [get, patch]
- apiGroups: [batch]
  resources: [jobs, cronjobs]
  verbs: [get, patch]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [get, patch]
- apiGroups: [kueue.x-k8s.io]
  resources: [workloads]
  verbs: [patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [delete]
# Deleting a pod would also delete a claim that it owns.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: interlock-ending
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: interlock-ending
subjects:
- kind: ServiceAccount
  name: interlock-ending
  namespace: interlock-system
---
# For: the controller
# Bind: the installation binds it
# Allows: to act as its three confined accounts
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: interlock-impersonation
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
rules:
- apiGroups: [""]
  resources: [serviceaccounts]
  resourceNames: [interlock-delivery, interlock-ending, interlock-planning]
  verbs: [impersonate]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: interlock-impersonation
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: interlock-impersonation
subjects:
- kind: ServiceAccount
  name: interlock
  namespace: interlock-system
