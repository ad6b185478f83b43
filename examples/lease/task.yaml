# State: Succeeded. Pool h100-burst may have 2 nodes for the duration of the lease. Then they are drained, even if pods still run.
# The lease is this short for the demo. A real node needs minutes to start.
apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata:
  name: try-the-new-model
  namespace: checkout-dev
spec:
  agent: devops-assistant
  objective: Measure the new ranking model
  justification: It needs 16 GPUs, and only for the measurement
  lease: 6s
  changes:
  - name: burst
    target:
      kind: GPUNodePool
      name: h100-burst
    spec:
      replicas: 2
