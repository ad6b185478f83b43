# An agent asks for time and money instead of one change. `interlock grant request` creates such a task.
apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata: {name: sweep, namespace: shop}
spec:
  agent: helper
  objective: Find the best learning rate for the ranking model
  justification: The sweep has about 40 short runs.
  grant: {duration: 12h, gpus: 16, budget: "300"}
