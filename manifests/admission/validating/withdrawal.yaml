# The role interlock-agent can change and delete tasks, because interlock-agent-tasks limits agents to their own. A user who has this
# role and is in no group of agents is not limited there, and so gets nothing from these verbs.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-withdrawal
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
    - apiGroups: [interlock.dev]
      apiVersions: ["*"]
      operations: [UPDATE, DELETE]
      resources: [agenttasks]
      scope: "*"
  matchConditions:
  - name: anybody-but-the-controller
    expression: request.userInfo.username != 'system:serviceaccount:interlock-system:interlock'
  - name: anybody-but-agents
    expression: |-
      !request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents'])
  # One question each, because an expression may ask the authorizer only twice. A request that deletes a collection has no name.
  variables:
  - name: hasRole
    expression: |-
      authorizer.group('interlock.dev').resource('agenttasks').namespace(request.namespace).name(oldObject.metadata.name)
        .check('withdraw').allowed()
  - name: isEditor
    expression: |-
      authorizer.group('interlock.dev').resource('agenttasks').namespace(request.namespace).name(oldObject.metadata.name)
        .check('update').allowed()
  - name: isApprover
    expression: |-
      authorizer.group('interlock.dev').resource('agenttasks').namespace(request.namespace).name(oldObject.metadata.name)
        .check('approve').allowed()
  - name: breaksGlass
    expression: |-
      authorizer.group('interlock.dev').resource('agenttasks').namespace(request.namespace).name(oldObject.metadata.name)
        .check('breakglass').allowed()
  validations:
  - expression: |-
      !variables.hasRole || variables.isEditor || (request.operation == 'UPDATE' && (variables.isApprover || variables.breaksGlass))
    message: only members of the groups of agents can change or delete tasks with the role interlock-agent
    messageExpression: |-
      request.userInfo.username + ' has the role interlock-agent but is in no group of agents, and so cannot change or delete tasks; '
      + 'add one of its groups with interlock install --agent-group, or to agentGroups of the chart'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-withdrawal
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-withdrawal
  validationActions: [Deny]
