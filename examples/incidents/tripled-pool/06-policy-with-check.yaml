# State: GuardPolicy checkout-gpus is Ready.
# Why: a task may triple the pool if an approver agrees, because its result is checked. A change that does not help is rolled back automatically.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata:
  name: checkout-gpus
spec:
  match:
    namespaces: [checkout]
  bounds:
    maxNodesPerPool: 16
    maxScaleFactor: "3"
    maxLease: 12h
  budget:
    currency: USD
    maxHourly: "700"
  approvals:
  - name: dear-or-destructive
    when: plan.impact == 'Destructive' || cost.hourlyDelta > 100
    message: Changes that are irreversible or add more than 100 USD per hour require approval.
    from:
      groups: [platform-approvers]
    requireJustification: true
    validFor: 4h
  verification:
    checks:
    - name: p95
      prometheus:
        query: max(checkout_p95_seconds)
      max: "0.8"
      for: 5m
