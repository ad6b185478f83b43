# A task with an objective and no changes, and a Job in which its agent uses a model to draft the changes: docs/guides/agents/mcp.md. The Job creates the
# task faster-checkout-proposal, and faster-checkout ends with the same result. The service account needs the ClusterRoles
# interlock-agent and interlock-reader: docs/concepts/threat-model.md.
apiVersion: interlock.dev/v1alpha1
kind: AgentTask
metadata: {name: faster-checkout, namespace: checkout-dev}
spec:
  agent: devops-assistant
  objective: Checkout p95 under 800 ms
  justification: Customers wait since 10:14
  bounds: {maxHourlyIncrease: "40"}
  deadline: 2h
---
apiVersion: batch/v1
kind: Job
metadata: {name: propose-faster-checkout, namespace: checkout-dev}
spec:
  backoffLimit: 2
  activeDeadlineSeconds: 600
  template:
    spec:
      serviceAccountName: devops-assistant
      restartPolicy: Never
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: propose
        image: interlock:0.5.0
        args: [propose, --task, faster-checkout]
        env:
        - {name: OPENAI_BASE_URL, value: "http://vllm.models:8000/v1"}
        - {name: OPENAI_MODEL, value: qwen3}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
