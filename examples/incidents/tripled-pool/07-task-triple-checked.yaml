# State: waits for an approval, then has 6 nodes. The latency has another cause and stays at 0.93 s, so the check fails after a quarter of an
# hour: RolledBack, with 2 nodes again. Keeping the nodes would cost 393.28 USD per hour.
apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata:
  name: triple-checked
  namespace: checkout
spec:
  agent: slo-keeper
  objective: Bring checkout p95 back under 800 ms
  justification: SLO breach INC-4212
  changes:
  - name: more-h100
    target:
      kind: GPUNodePool
      name: h100-checkout
    spec:
      replicas: 6
  onFailure: Rollback
