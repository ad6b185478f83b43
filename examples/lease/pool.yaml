# State: Ready without nodes. It needs Karpenter, and files 01 to 04 of the story.
# Why: Karpenter provisions nodes for pods, up to the admitted number, and no nodes are admitted yet.
apiVersion: interlock.dev/v1alpha1
kind: PriceBook
metadata:
  name: instance-types
spec:
  currency: USD
  instanceTypes:
  - name: p5.48xlarge
    gpuClass: nvidia-h100-80gb
    gpus: 8
---
apiVersion: interlock.dev/v1alpha1
kind: GPUNodePool
metadata:
  name: h100-burst
  namespace: checkout-dev
spec:
  gpuClass: nvidia-h100-80gb
  instanceType: p5.48xlarge
  gpusPerNode: 8
  ceiling: 4
  region: eu-west-1
  provider:
    karpenter:
      nodeClassRef:
        group: karpenter.k8s.aws
        kind: EC2NodeClass
        name: gpu
