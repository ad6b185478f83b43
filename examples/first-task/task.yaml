apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata: {name: more-l4, namespace: checkout-dev}
spec:
  agent: devops-assistant
  objective: Finish the embedding job by 09:00
  justification: The queue doubled overnight
  lease: 6h
  changes:
  - name: grow
    target: {kind: GPUNodePool, name: l4-batch}
    spec: {replicas: 12}
