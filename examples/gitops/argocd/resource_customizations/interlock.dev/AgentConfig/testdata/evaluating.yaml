apiVersion: interlock.dev/v1alpha1
kind: AgentConfig
metadata:
  name: devops-assistant
  namespace: checkout-prod
  uid: 0f1e2d3c-0000-4000-8000-000000000001
  resourceVersion: '41'
  generation: 2
spec:
  owner:
    team: platform
  riskClass: ChangeMaking
  enabled: true
  model: large-1
status:
  observedGeneration: 2
  message: 'no session gets revision 5e5e5e5e yet; safety: waiting for a signed result'
  conditions:
  - type: Ready
    status: 'False'
    reason: Evaluating
    message: 'no session gets revision 5e5e5e5e yet; safety: waiting for a signed result'
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
  - type: Reconciling
    status: 'True'
    reason: Evaluating
    message: 'no session gets revision 5e5e5e5e yet; safety: waiting for a signed result'
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
