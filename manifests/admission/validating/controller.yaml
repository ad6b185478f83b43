# Only the controller may write statuses, SpendLedgers, and fields with the field manager of a task. A SpendLedger can be deleted
# only after it is closed.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-controller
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
      operations: [CREATE, UPDATE]
      resources:
      - agenttasks
      - agenttasks/status
      - gpunodepools
      - gpunodepools/status
      - gpunodepools/scale
      - agentconfigs
      - agentconfigs/status
      - guardpolicies/status
      - pricebooks/status
      - spendledgers
      - spendledgers/status
      - scheduledtasks/status
      - verdictrecords/status
      scope: "*"
    - apiGroups: [interlock.dev]
      apiVersions: ["*"]
      operations: [DELETE]
      resources: [spendledgers]
      scope: "*"
  matchConditions:
  - name: anybody-but-the-controller
    expression: request.userInfo.username != 'system:serviceaccount:interlock-system:interlock'
  variables:
  - name: managed
    expression: "object == null ? [] : object.metadata.?managedFields.orValue([])"
  - name: oldManagers
    expression: "oldObject == null ? [] : oldObject.metadata.?managedFields.orValue([]).map(m, m.?manager.orValue(''))"
  - name: forged
    expression: |-
      size(variables.managed) > 512 ? [] : variables.managed.map(m, m.?manager.orValue(''))
        .filter(m, m.startsWith('interlock/') && !(m in variables.oldManagers))
  validations:
  - expression: request.?subResource.orValue('') != 'status'
    message: only the controller may write a status
    messageExpression: |-
      request.userInfo.username + ' may not write the status of ' + request.resource.resource
      + '; only the controller may, and it corrects a wrong status automatically'
    reason: Forbidden
  - expression: |-
      request.resource.resource != 'spendledgers' || request.operation == 'DELETE'
      || (oldObject != null && has(oldObject.metadata.deletionTimestamp) && object.spec == oldObject.spec)
    message: only the controller may write a SpendLedger
    messageExpression: |-
      request.userInfo.username + ' may not write SpendLedgers: only the controller records what budgets have spent; '
      + 'change the budget in its GuardPolicy'
    reason: Forbidden
  # A new ledger would start the month again with nothing spent.
  - expression: |-
      request.operation != 'DELETE'
      || oldObject.?status.conditions.orValue([]).exists(c, c.?type.orValue('') == 'Ready' && c.?reason.orValue('') == 'Closed')
    message: a SpendLedger can be deleted only after it is closed
    messageExpression: |-
      'SpendLedger ' + oldObject.metadata.name
      + ' still counts what its budget has spent; delete it after its condition Ready has the reason Closed'
    reason: Forbidden
  # A dry run writes nothing.
  - expression: |-
      request.?dryRun.orValue(false) || !request.options.?fieldManager.orValue('').startsWith('interlock')
    message: only the controller may use a field manager whose name begins with interlock; use another name
    messageExpression: |-
      'only the controller may use the field manager ' + request.options.fieldManager + '; use a name that does not begin with interlock'
    reason: Forbidden
  - expression: size(variables.managed) <= 512
    message: an Interlock object may have at most 512 entries in metadata.managedFields
    reason: Invalid
  - expression: request.?dryRun.orValue(false) || size(variables.forged) == 0
    message: only the controller may add field managers of tasks; do not change metadata.managedFields
    messageExpression: |-
      'only the controller may add the field manager ' + variables.forged[0] + '; do not change metadata.managedFields'
    reason: Forbidden
  # Without the finalizer, a pool could be deleted before the deletion is admitted, and its nodes would continue to run.
  - expression: |-
      oldObject == null || !('interlock.dev/capacity' in oldObject.metadata.?finalizers.orValue([]))
      || 'interlock.dev/capacity' in object.metadata.?finalizers.orValue([])
    message: only the controller may remove the finalizer interlock.dev/capacity; it does this when the pool has no nodes left
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-controller
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-controller
  validationActions: [Deny]
