# Deleting a pool, or any other destructive change, requires two approvers.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata: {name: deletions}
spec:
  approvals:
  - name: two-approvers
    when: plan.impact == 'Destructive'
    message: Destructive changes need two approvers.
    quorum: 2
    from: {groups: [platform-approvers]}
