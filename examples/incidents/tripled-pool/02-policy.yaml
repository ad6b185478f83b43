# State: GuardPolicy checkout-gpus is Ready.
# Why: the bounds limit the damage of a wrong request. A pool at most doubles within an hour, and a lease lasts at most 12 hours. An
# approver decides on changes that add more than 100 USD per hour.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata:
  name: checkout-gpus
spec:
  match:
    namespaces: [checkout]
  bounds:
    maxNodesPerPool: 16
    maxScaleFactor: "2"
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
