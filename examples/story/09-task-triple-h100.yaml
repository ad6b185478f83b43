# State: AwaitingApproval, impact High, from 196.64 to 589.92 USD per hour (+393.28). After 2 approvals from group
# platform-approvers: Succeeded, and pool h100-inference has 6 nodes.
# Why: rule gpu-guard/risky-or-expensive. The task needs the pool of 06-pool-h100-inference.yaml with its 2 nodes. An approval names the
# digest of this plan, so it does not count after a change of the task:
#   interlock approve agenttask/triple-h100 -n checkout-prod -m "INC-4211, agreed in the incident channel"
apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata:
  name: triple-h100
  namespace: checkout-prod
spec:
  agent: devops-assistant
  objective: Bring checkout p95 back under 800 ms
  justification: SLO breach INC-4211
  context:
  - name: incident
    uri: https://incidents.example.com/INC-4211
  changes:
  - name: more-h100
    target:
      kind: GPUNodePool
      name: h100-inference
    operation: Apply
    spec:
      replicas: 6
    timeout: 10m
  bounds:
    maxHourlyIncrease: "400"
