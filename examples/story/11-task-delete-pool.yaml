# State: AwaitingApproval, impact Destructive. After 2 approvals from group platform-approvers: Succeeded, and the pool is deleted.
# Why: rule gpu-guard/risky-or-expensive. A change that saves money can still do damage. The task needs the pool of
# 06-pool-h100-inference.yaml.
apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata:
  name: retire-h100
  namespace: checkout-prod
spec:
  agent: devops-assistant
  objective: Give back the H100 nodes after the move to L40S
  justification: Change CHG-902, planned for this week
  changes:
  - name: delete-h100
    target:
      kind: GPUNodePool
      name: h100-inference
    operation: Delete
