# State: Denied, +393.28 USD per hour. This is the change from the incident: three times the nodes, permanently.
apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata:
  name: triple
  namespace: checkout
spec:
  agent: slo-keeper
  objective: Bring checkout p95 back under 800 ms
  justification: SLO breach INC-4211
  changes:
  - name: more-h100
    target:
      kind: GPUNodePool
      name: h100-checkout
    spec:
      replicas: 6
