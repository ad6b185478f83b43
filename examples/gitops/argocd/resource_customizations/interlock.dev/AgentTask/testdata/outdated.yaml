apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata:
  name: more-h100
  namespace: checkout-prod
  uid: 0f1e2d3c-0000-4000-8000-000000000001
  resourceVersion: '41'
  generation: 2
spec:
  agent: devops-assistant
  objective: Bring checkout p95 back under 800 ms
  justification: SLO breach INC-4211
  changes:
  - name: more-h100
    target:
      kind: GPUNodePool
      name: h100
    operation: Apply
    spec:
      replicas: 6
  onFailure: Hold
  suspend: false
status:
  observedGeneration: 2
  phase: Outdated
  message: Deployment web has changed; if the change is still needed, request it again
  held: false
  session:
    id: 0f1e2d3c-2
    startedAt: '2026-11-18T11:06:40Z'
    lastProgressAt: '2026-11-18T11:06:40Z'
  conditions:
  - type: Ready
    status: 'False'
    reason: Outdated
    message: Deployment web has changed; if the change is still needed, request it again
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
  - type: Stalled
    status: 'True'
    reason: Outdated
    message: Deployment web has changed; if the change is still needed, request it again
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
