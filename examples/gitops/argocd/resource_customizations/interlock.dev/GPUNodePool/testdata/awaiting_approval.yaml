apiVersion: interlock.dev/v1alpha1
kind: GPUNodePool
metadata:
  name: h100
  namespace: checkout-prod
  uid: 0f1e2d3c-0000-4000-8000-000000000001
  resourceVersion: '41'
  generation: 2
spec:
  gpuClass: nvidia-h100-80gb
  gpusPerNode: 8
  floor: 2
  capacityType: OnDemand
  region: eu-west-1
  provider:
    none: {}
status:
  observedGeneration: 2
  message: 'waiting for approval of plan sha256:5e5e5e5e5e5e: 1 of group platform-approvers'
  conditions:
  - type: Ready
    status: 'False'
    reason: AwaitingApproval
    message: 'waiting for approval of plan sha256:5e5e5e5e5e5e: 1 of group platform-approvers'
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
  - type: Reconciling
    status: 'True'
    reason: AwaitingApproval
    message: 'waiting for approval of plan sha256:5e5e5e5e5e5e: 1 of group platform-approvers'
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
