# The practice cluster of docs/start/existing-cluster.md: two NodePools, the claims and pods of their three nodes, and an agent that
# may edit NodePools. The objects have the status that Karpenter would write. No instance exists.
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: inference}
spec:
  limits: {nvidia.com/gpu: 8}
  template:
    spec:
      nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: practice}
      requirements:
      - {key: karpenter.k8s.aws/instance-family, operator: In, values: [g5, g6]}
      - {key: karpenter.k8s.aws/instance-size, operator: In, values: [xlarge, 2xlarge, 12xlarge]}
      - {key: karpenter.sh/capacity-type, operator: In, values: [on-demand]}
status: {conditions: [{type: Ready, status: "True"}]}
---
# This NodePool has no limit.
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: training}
spec:
  template:
    spec:
      nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: practice}
      requirements:
      - {key: node.kubernetes.io/instance-type, operator: In, values: [p5.48xlarge]}
      - {key: karpenter.sh/capacity-type, operator: In, values: [on-demand]}
status: {conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Namespace
metadata: {name: ml}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: workloads, namespace: ml}
---
apiVersion: karpenter.sh/v1
kind: NodeClaim
metadata:
  name: inference-a
  labels:
    karpenter.sh/nodepool: inference
    karpenter.sh/capacity-type: on-demand
    node.kubernetes.io/instance-type: g6.12xlarge
    topology.kubernetes.io/region: us-east-1
status:
  nodeName: inference-a
  providerID: practice:///inference-a
  capacity: {nvidia.com/gpu: "4"}
  conditions: [{type: Launched, status: "True"}, {type: Registered, status: "True"}, {type: Initialized, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata: {name: search, namespace: ml}
spec:
  nodeName: inference-a
  serviceAccountName: workloads
  containers: [{name: main, image: registry.example.com/search, resources: {limits: {nvidia.com/gpu: 4}}}]
---
apiVersion: karpenter.sh/v1
kind: NodeClaim
metadata:
  name: inference-b
  labels:
    karpenter.sh/nodepool: inference
    karpenter.sh/capacity-type: on-demand
    node.kubernetes.io/instance-type: g5.xlarge
    topology.kubernetes.io/region: us-east-1
status:
  nodeName: inference-b
  providerID: practice:///inference-b
  capacity: {nvidia.com/gpu: "1"}
  conditions: [{type: Launched, status: "True"}, {type: Registered, status: "True"}, {type: Initialized, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata: {name: ranker, namespace: ml}
spec:
  nodeName: inference-b
  serviceAccountName: workloads
  containers: [{name: main, image: registry.example.com/ranker, resources: {limits: {nvidia.com/gpu: 1}}}]
---
apiVersion: karpenter.sh/v1
kind: NodeClaim
metadata:
  name: training-a
  labels:
    karpenter.sh/nodepool: training
    karpenter.sh/capacity-type: on-demand
    node.kubernetes.io/instance-type: p5.48xlarge
    topology.kubernetes.io/region: us-east-1
status:
  nodeName: training-a
  providerID: practice:///training-a
  capacity: {nvidia.com/gpu: "8"}
  conditions: [{type: Launched, status: "True"}, {type: Registered, status: "True"}, {type: Initialized, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata: {name: trainer, namespace: ml}
spec:
  nodeName: training-a
  serviceAccountName: workloads
  containers: [{name: main, image: registry.example.com/trainer, resources: {limits: {nvidia.com/gpu: 6}}}]
---
apiVersion: v1
kind: Namespace
metadata: {name: ops}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: slo-agent, namespace: ops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: scale-gpus}
rules:
- {apiGroups: [karpenter.sh], resources: [nodepools], verbs: [get, list, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: scale-gpus}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: scale-gpus}
subjects: [{kind: ServiceAccount, name: slo-agent, namespace: ops}]
