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
  message: revision 5e5e5e5e was rolled back, and all sessions use devops-assistant-5e5e5e5e; errors was 0.3, above 0.1; change the configuration, or retry it
  conditions:
  - type: Ready
    status: 'False'
    reason: RolledBack
    message: revision 5e5e5e5e was rolled back, and all sessions use devops-assistant-5e5e5e5e; errors was 0.3, above 0.1; change the configuration, or retry it
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
  - type: Stalled
    status: 'True'
    reason: RolledBack
    message: revision 5e5e5e5e was rolled back, and all sessions use devops-assistant-5e5e5e5e; errors was 0.3, above 0.1; change the configuration, or retry it
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
