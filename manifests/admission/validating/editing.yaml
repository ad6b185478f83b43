# Approvals are annotations, so approvers need the verb patch. All other changes need the verb update, too, except
# those of agents to tasks, which interlock-agent-tasks limits.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-editing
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
      operations: [UPDATE]
      resources: [agenttasks, gpunodepools, agentconfigs]
      scope: "*"
  matchConditions:
  - name: anybody-but-the-controller
    expression: request.userInfo.username != 'system:serviceaccount:interlock-system:interlock'
  variables:
  - name: before
    expression: "oldObject == null ? {} : oldObject.metadata.?annotations.orValue({})"
  # The other expressions are too slow for more annotations, so such a write is refused.
  - name: isLarge
    expression: size(object.metadata.?annotations.orValue({})) > 512
  - name: after
    expression: "variables.isLarge ? {} : object.metadata.?annotations.orValue({})"
  # The owner of a field decides whether a task may set it, so an approval must not change owners.
  - name: owned
    expression: |-
      oldObject.metadata.?managedFields.orValue([]).filter(m, m.?fieldsV1[?'f:spec'].hasValue())
  - name: isOnlyAnswer
    expression: |-
      object.spec == oldObject.spec && object.metadata.?labels == oldObject.metadata.?labels
      && object.metadata.?finalizers == oldObject.metadata.?finalizers
      && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
      && variables.owned.all(m, object.metadata.?managedFields.orValue([]).exists(n, n.?manager == m.?manager
        && n.?operation == m.?operation && n.?subresource == m.?subresource
        && n.?fieldsV1[?'f:spec'] == m.?fieldsV1[?'f:spec']))
      && (variables.after.map(k, k) + variables.before.filter(k, !(k in variables.after))).all(k,
        variables.after[?k] == variables.before[?k]
        || k.matches('^(approvals|approver-groups|approvers|signatures|evaluations)[.]interlock[.]dev/'))
  - name: isOfAgent
    expression: request.resource.resource == 'agenttasks' && request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents'])
  validations:
  - expression: "!variables.isLarge"
    message: an Interlock object may have at most 512 annotations
    reason: Invalid
  - expression: |-
      variables.isOnlyAnswer || variables.isOfAgent || authorizer.group('interlock.dev').resource(request.resource.resource)
        .namespace(request.namespace).name(request.name).check('update').allowed()
    message: you may change only approvals here
    messageExpression: |-
      request.userInfo.username + ' needs the verb update on ' + request.resource.resource
      + ' for this change (ClusterRole interlock-editor); without it only approvals can be changed'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-editing
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-editing
  validationActions: [Deny]
