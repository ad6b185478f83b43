# State: AgentConfig devops-assistant is Ready in both namespaces, delivered as an immutable ConfigMap and a pointer to it.
# Why: each task names its agent. The AgentConfig must be enabled, have the risk class ChangeMaking, and list the requester in
# users, so no agent can act as another. A new agent of this class has Medium impact, so no policy requires an approval.
apiVersion: interlock.dev/v1alpha1
kind: AgentConfig
metadata:
  name: devops-assistant
  namespace: checkout-dev
spec:
  owner:
    team: checkout
    onCall: checkout-oncall@example.com
  users: [agent-bot, "system:serviceaccount:agents:agent-bot"]
  riskClass: ChangeMaking
  model: example/assistant-large-2026-09
  prompt:
    text: |
      You look after the GPU capacity of the checkout service. Never change a pool yourself: write an AgentTask that says
      what is wrong, what you want to change and why now.
  tools: [prometheus-query, kubernetes-read]
---
apiVersion: interlock.dev/v1alpha1
kind: AgentConfig
metadata:
  name: devops-assistant
  namespace: checkout-prod
spec:
  owner:
    team: checkout
    onCall: checkout-oncall@example.com
  users: [agent-bot, "system:serviceaccount:agents:agent-bot"]
  riskClass: ChangeMaking
  model: example/assistant-large-2026-09
  prompt:
    text: |
      You look after the GPU capacity of the checkout service. Never change a pool yourself: write an AgentTask that says
      what is wrong, what you want to change and why now.
  tools: [prometheus-query, kubernetes-read]
  retrieval:
  - index: checkout-runbooks
    region: eu
    encryptedAtRest: true
  features:
    explain-before-acting: true
