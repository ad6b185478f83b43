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
  message: 20% of new sessions get revision 5e5e5e5e; waiting for interlock agent promote
  conditions:
  - type: Ready
    status: 'False'
    reason: RolloutPaused
    message: 20% of new sessions get revision 5e5e5e5e; waiting for interlock agent promote
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
  - type: Reconciling
    status: 'True'
    reason: RolloutPaused
    message: 20% of new sessions get revision 5e5e5e5e; waiting for interlock agent promote
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
