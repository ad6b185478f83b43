apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata:
  name: guard
  uid: 0f1e2d3c-0000-4000-8000-000000000001
  resourceVersion: '41'
  generation: 2
spec:
  match: {}
  enforcement: Enforce
  shadowChanges: Report
  halt: false
status:
  observedGeneration: 2
  conditions:
  - type: Ready
    status: 'False'
    reason: Invalid
    message: 'the policy blocks what it matches until it is fixed: spec.rules.validations[0].expression: undeclared reference'
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
  - type: Stalled
    status: 'True'
    reason: Invalid
    message: 'the policy blocks what it matches until it is fixed: spec.rules.validations[0].expression: undeclared reference'
    observedGeneration: 2
    lastTransitionTime: '2026-11-18T11:06:40Z'
