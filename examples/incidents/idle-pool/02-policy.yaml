# State: GuardPolicy research-gpus is Ready.
# Why: after a day without use, a pool shrinks to its floor; a pool can set a shorter time. The query is only for trying this without
# machines. With a real provider leave it out: Interlock then reads the metrics of DCGM.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata:
  name: research-gpus
spec:
  match:
    namespaces: [research]
  idleness:
    retireAfter: 24h
    below: "0.05"
    query: max(avg_over_time(research_gpu_use{namespace="$namespace",pool="$pool"}[$window]))
  budget:
    currency: USD
    maxHourly: "100"
  approvals:
  - name: deletions
    when: plan.impact == 'Destructive'
    message: A person approves what cannot be undone.
    from:
      groups: [platform-approvers]
  # No approval for anything else. Without this rule, a new pool would need one (the baseline approval).
  - name: nothing-else
    when: "false"
