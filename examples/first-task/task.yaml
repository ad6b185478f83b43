apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata: {name: fine-tune, namespace: checkout-dev}
spec:
  agent: devops-assistant
  objective: Fine-tune the ranking model by 09:00
  justification: The new training data arrived today
  lease: 6h
  changes: [{name: scale-up, target: {kind: GPUNodePool, name: h100-burst}, spec: {replicas: 2}}]
