# Optional: the controller judges the writes that agents send to the API server themselves (docs/guides/agents/direct-writes.md). The
# controller sets the caBundle, and the path of the second webhook: /proof/ and a random secret. A dry run with the name
# interlock-webhook-probe tests both webhooks.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: interlock-writes
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
webhooks:
# While no controller answers, agents cannot write. So a halt also holds then.
- name: writes.interlock.dev
  admissionReviewVersions: [v1]
  sideEffects: NoneOnDryRun
  failurePolicy: Fail
  timeoutSeconds: 15
  matchPolicy: Equivalent
  clientConfig:
    service:
      name: interlock-webhook
      namespace: interlock-system
      path: /writes
      port: 443
  rules:
  - apiGroups: ["*"]
    apiVersions: ["*"]
    operations: [CREATE, UPDATE, DELETE, CONNECT]
    resources: ["*/*"]
    scope: "*"
  matchConditions:
  - name: agents
    expression: request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents']) || (request.?dryRun.orValue(false) && request.?name.orValue('') == 'interlock-webhook-probe')
  - name: anybody-but-the-controller
    expression: request.userInfo.username != 'system:serviceaccount:interlock-system:interlock' || (request.?dryRun.orValue(false) && request.?name.orValue('') == 'interlock-webhook-probe')
  # The admission policies guard Interlock's own kinds. Reviews and events change nothing.
  - name: judged-kinds
    expression: |-
      !(request.resource.group in ['interlock.dev', 'authentication.k8s.io', 'authorization.k8s.io', 'events.k8s.io']
        || (request.resource.group == '' && request.resource.resource == 'events'))
# Proves that the review above comes from the API server. It has to ignore failures, because their messages would show its path to
# the agent. Without its call, the webhook above refuses the write.
- name: proof.interlock.dev
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  timeoutSeconds: 15
  matchPolicy: Equivalent
  clientConfig:
    service:
      name: interlock-webhook
      namespace: interlock-system
      port: 443
  rules:
  - apiGroups: ["*"]
    apiVersions: ["*"]
    operations: [CREATE, UPDATE, DELETE, CONNECT]
    resources: ["*/*"]
    scope: "*"
  matchConditions:
  - name: agents
    expression: request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents']) || (request.?dryRun.orValue(false) && request.?name.orValue('') == 'interlock-webhook-probe')
  - name: anybody-but-the-controller
    expression: request.userInfo.username != 'system:serviceaccount:interlock-system:interlock' || (request.?dryRun.orValue(false) && request.?name.orValue('') == 'interlock-webhook-probe')
  - name: judged-kinds
    expression: |-
      !(request.resource.group in ['interlock.dev', 'authentication.k8s.io', 'authorization.k8s.io', 'events.k8s.io']
        || (request.resource.group == '' && request.resource.resource == 'events'))
