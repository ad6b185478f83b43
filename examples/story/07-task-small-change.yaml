# State: Succeeded, without approval. Pool l4-batch scales up from 2 to 3 nodes, from 1.61 to 2.41 USD per hour.
# Why: one more node has Medium impact, and no policy for checkout-dev requires an approval.
apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata:
  name: one-more-l4
  namespace: checkout-dev
spec:
  agent: devops-assistant
  objective: Finish the nightly embedding job before the morning load test
  justification: The queue grew by 40 % since yesterday and the job would end at 09:30
  context:
  - name: queue-length
    uri: https://grafana.example.com/d/embeddings
  changes:
  - name: more-l4
    target:
      kind: GPUNodePool
      name: l4-batch
    spec:
      replicas: 3
