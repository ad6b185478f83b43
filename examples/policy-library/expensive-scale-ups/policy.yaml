# A change that adds more than 20 USD per hour requires approval by a platform approver.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata: {name: expensive-scale-ups}
spec:
  approvals:
  - name: expensive
    when: cost.hourlyDelta > 20.0
    message: Increases above 20 USD per hour need approval.
    from: {groups: [platform-approvers]}
