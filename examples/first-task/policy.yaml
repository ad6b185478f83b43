apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata: {name: dev-gpus}
spec:
  match: {namespaces: [checkout-dev]}
  bounds: {maxNodesPerPool: 16}
  budget: {currency: USD, maxHourly: "20"}
  approvals:
  - name: risky-or-expensive
    when: plan.impact in ['High', 'Destructive'] || cost.hourlyDelta > 5.0
    from: {groups: [platform-approvers]}
