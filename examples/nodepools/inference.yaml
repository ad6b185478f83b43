# Two large nodes fill this limit, but so do sixteen small ones.
apiVersion: karpenter.sh/v1
kind: NodePool
metadata:
  name: inference
spec:
  limits:
    nvidia.com/gpu: 16
  template:
    spec:
      nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: gpu}
      requirements:
      - key: node.kubernetes.io/instance-type
        operator: In
        values: [g6.48xlarge, g6e.xlarge]
      - key: karpenter.sh/capacity-type
        operator: In
        values: [spot, on-demand]
