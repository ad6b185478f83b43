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
---
# Some cloud roles can write every custom resource, and RBAC cannot deny. An installation can therefore restrict GuardPolicies and
# PriceBooks to named groups. Holders of the verb halt can still start and end halts.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-policy-editors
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
      operations: [CREATE, UPDATE, DELETE]
      resources: [guardpolicies, pricebooks]
      scope: "*"
  variables:
  # A setting of the installation, as a JSON list. Empty restricts nobody.
  - name: policyEditorGroups
    expression: "[]"
  - name: isOnlyHalt
    expression: |-
      request.resource.resource == 'guardpolicies'
      && [dyn(object), dyn(oldObject)].all(o, o == null || (o.metadata.name.matches('^interlock-halt(-|$)')
        && o.spec.?enforcement.orValue('Enforce') == 'Enforce' && o.spec.?shadowChanges.orValue('Report') == 'Report'
        && o.spec.all(k, k in ['halt', 'match', 'matchConditions', 'enforcement', 'shadowChanges'])))
      && (object == null || dyn(object.spec).?halt.orValue(false) || size(dyn(object.spec).?match.orValue({})) == 0)
  # The garbage collector completes a deletion that an editor started.
  - name: completesDeletion
    expression: oldObject != null && has(oldObject.metadata.deletionTimestamp) && (object == null || object.spec == oldObject.spec)
  validations:
  - expression: |-
      size(variables.policyEditorGroups) == 0 || request.userInfo.?groups.orValue([]).exists(g, g in variables.policyEditorGroups)
      || variables.completesDeletion
      || (variables.isOnlyHalt && authorizer.group('interlock.dev').resource('guardpolicies').check('halt').allowed())
    message: only members of the policy editor groups may change GuardPolicies and PriceBooks
    messageExpression: |-
      'only members of ' + variables.policyEditorGroups.map(g, string(g)).join(', ') + ' may change ' + request.resource.resource
      + ' in this cluster; ask one of them'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-policy-editors
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-policy-editors
  validationActions: [Deny]
