# State: Succeeded, without approval: 3 nodes for two hours (+98.32 USD per hour, at most 196.64 USD), then 2 nodes again.
# Why: the change is within the bounds, and the lease ends automatically.
apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata:
  name: one-more
  namespace: checkout
spec:
  agent: slo-keeper
  objective: Bring checkout p95 back under 800 ms
  justification: SLO breach INC-4211
  lease: 2h
  changes:
  - name: more-h100
    target:
      kind: GPUNodePool
      name: h100-checkout
    spec:
      replicas: 3
