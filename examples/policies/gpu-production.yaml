# Limits what production may cost and contain, and requires approvals for risky or expensive changes.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata:
  name: gpu-production
spec:
  match:
    namespaceSelector:
      matchLabels:
        env: prod
  bounds:
    regions:
      allow: [eu-west-1, eu-central-1]
    maxNodesPerPool: 16
    maxScaleFactor: "3"
    requireEncryptionAtRest: true
  budget:
    currency: USD
    maxHourly: "700"
  approvals:
  - name: risky-or-expensive
    when: plan.impact in ['High', 'Destructive'] || cost.hourlyDelta > 50.0
    message: In production, changes that are risky or add more than 50 USD per hour require approval.
    quorum: 2
    from:
      groups: [platform-approvers]
    requireJustification: true
    validFor: 4h
  # An agent's tasks are held if it has too many of them, or if too many failed.
  autonomy:
    maxConcurrentTasks: 2
    maxTasksPerHour: 12
    circuitBreaker: {failures: 3, window: 1h, cooldown: 30m}
