# Agents read their configuration from ConfigMaps with the label interlock.dev/agent. They may not write these.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-agents-delivery
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [configmaps]
      scope: "*"
    objectSelector:
      matchExpressions:
      - key: interlock.dev/agent
        operator: Exists
  matchConditions:
  - name: agents
    expression: request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents'])
  validations:
  - expression: "false"
    message: agents may not write ConfigMaps with the label interlock.dev/agent; these contain the configuration of agents
    messageExpression: |-
      request.userInfo.username + ' is an agent and may not write ConfigMaps with the label interlock.dev/agent; '
      + 'request a change of the AgentConfig with an AgentTask'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-agents-delivery
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-agents-delivery
  validationActions: [Deny]
---
# The account that delivers these ConfigMaps may write no others. The stored object decides, so adding the label gains nothing.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-delivery
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [configmaps]
      scope: Namespaced
  matchConditions:
  - name: the-delivery-account
    expression: request.userInfo.username == 'system:serviceaccount:interlock-system:interlock-delivery'
  variables:
  - name: versions
    expression: "(object == null ? [] : [dyn(object)]) + (oldObject == null ? [] : [dyn(oldObject)])"
  - name: before
    expression: "oldObject == null ? dyn({}) : dyn(oldObject)"
  validations:
  # The controller restores a label or an owner that a user has removed.
  - expression: |-
      variables.versions.all(o, o.metadata.name.matches('-(agent|[0-9a-f]{10})$')
        && !('interlock.dev/allowed-signers' in o.metadata.?labels.orValue({}))
        && ('interlock.dev/agent' in o.metadata.?labels.orValue({})
          || o.metadata.?ownerReferences.orValue([]).exists(r, r.kind == 'AgentConfig' && r.apiVersion.startsWith('interlock.dev/'))))
    message: interlock-delivery may write only the ConfigMaps of AgentConfigs
    reason: Forbidden
  # Another program could read an optional ConfigMap of such a name as its files or variables.
  - expression: |-
      object == null || ['data', 'binaryData'].all(part, dyn(dyn(object)[?part].orValue({})).all(k,
        dyn(object)[?part][?k] == variables.before[?part][?k]
        || k in (object.metadata.name.endsWith('-agent')
          ? ['agent', 'canary', 'enabled', 'endpoints', 'features', 'flags', 'model', 'riskClass', 'rolledBack', 'shares', 'stable', 'weight']
          : ['config.json'])))
    message: interlock-delivery may write only the keys of an agent's configuration
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-delivery
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-delivery
  validationActions: [Deny]
