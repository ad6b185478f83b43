# The nodes of the practice cluster, with the status that their kubelets would write.
apiVersion: v1
kind: Node
metadata:
  name: inference-a
  labels:
    karpenter.sh/nodepool: inference
    karpenter.sh/capacity-type: on-demand
    node.kubernetes.io/instance-type: g6.12xlarge
    topology.kubernetes.io/region: us-east-1
spec: {providerID: "practice:///inference-a"}
status:
  capacity: {nvidia.com/gpu: "4"}
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Node
metadata:
  name: inference-b
  labels:
    karpenter.sh/nodepool: inference
    karpenter.sh/capacity-type: on-demand
    node.kubernetes.io/instance-type: g5.xlarge
    topology.kubernetes.io/region: us-east-1
spec: {providerID: "practice:///inference-b"}
status:
  capacity: {nvidia.com/gpu: "1"}
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Node
metadata:
  name: training-a
  labels:
    karpenter.sh/nodepool: training
    karpenter.sh/capacity-type: on-demand
    node.kubernetes.io/instance-type: p5.48xlarge
    topology.kubernetes.io/region: us-east-1
spec: {providerID: "practice:///training-a"}
status:
  capacity: {nvidia.com/gpu: "8"}
  conditions: [{type: Ready, status: "True"}]
