# The requester of a task is the user who created it. Only the requester may change its spec. The controller creates the tasks of a
# ScheduledTask for the user who last changed the schedule, and the task of a direct write for the agent that sent it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-requester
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
      resources: [agenttasks]
      scope: "*"
  variables:
  - name: before
    expression: "oldObject == null ? {} : oldObject.metadata.?annotations.orValue({})"
  # The other expressions are too slow for more annotations, so such a write is refused.
  - name: isLarge
    expression: size(object.metadata.?annotations.orValue({})) > 512
  - name: after
    expression: "variables.isLarge ? {} : object.metadata.?annotations.orValue({})"
  - name: user
    expression: request.userInfo.username
  - name: groups
    expression: request.userInfo.?groups.orValue([]).join('\n')
  # Escaped for double quotes in YAML.
  - name: shownGroups
    expression: |-
      '"' + variables.groups.replace('\\', '\\\\').replace('"', '\\"').replace('\n', '\\n') + '"'
  - name: isController
    expression: request.userInfo.username == 'system:serviceaccount:interlock-system:interlock'
  - name: requester
    expression: variables.before[?'interlock.dev/requested-by'].orValue('')
  # Other users may change only spec.suspend.
  - name: isSameRequest
    expression: |-
      oldObject == null || (dyn(object.spec).all(k, k == 'suspend'
        || (k in dyn(oldObject.spec) && dyn(object.spec)[k] == dyn(oldObject.spec)[k]))
      && dyn(oldObject.spec).all(k, k == 'suspend' || k in dyn(object.spec)))
  validations:
  - expression: "!variables.isLarge"
    message: an Interlock object may have at most 512 annotations
    reason: Invalid
  - expression: request.userInfo.?groups.orValue([]).all(g, !g.contains('\n'))
    message: one of your groups has a line break in its name, so your groups cannot be recorded; ask your cluster administrator
    reason: Forbidden
  # A backup tool cannot prove the requester, and the task would come back without its result.
  - expression: |-
      variables.isController
      || ((!('interlock.dev/restored-from' in variables.after)
          || variables.after[?'interlock.dev/restored-from'] == variables.before[?'interlock.dev/restored-from'])
        && (!('velero.io/restore-name' in object.metadata.?labels.orValue({}))
          || (oldObject != null && 'velero.io/restore-name' in oldObject.metadata.?labels.orValue({}))))
    message: >-
      only interlock restore can restore a task; for a new request, leave out the label velero.io/restore-name and the annotation
      interlock.dev/restored-from
    reason: Forbidden
  - expression: |-
      oldObject != null || variables.isController
      || variables.after[?'interlock.dev/requested-by'] == optional.of(variables.user)
    message: the annotation interlock.dev/requested-by must be your own user name
    messageExpression: |-
      'interlock.dev/requested-by' in variables.after
      ? 'interlock.dev/requested-by is ' + variables.after['interlock.dev/requested-by'] + ', but you are ' + variables.user
        + '; leave the annotation out'
      : 'the Interlock webhook did not answer or is not installed; retry when the controller is ready, or run interlock doctor. '
        + 'Without a webhook, set the annotations interlock.dev/requested-by: "' + variables.user
        + '" and interlock.dev/requested-by-groups: ' + variables.shownGroups
    reason: Forbidden
  - expression: |-
      oldObject != null || variables.isController
      || variables.after[?'interlock.dev/requested-by-groups'] == optional.of(variables.groups)
    message: the annotation interlock.dev/requested-by-groups must contain your own groups, one per line
    messageExpression: |-
      'interlock.dev/requested-by-groups must contain your own groups: ' + variables.shownGroups + '; leave it out where the API server sets it'
    reason: Forbidden
  - expression: |-
      oldObject == null || ['interlock.dev/requested-by', 'interlock.dev/requested-by-groups'].all(k,
        variables.after[?k] == variables.before[?k])
    message: the requester of a task never changes; leave the annotations interlock.dev/requested-by and requested-by-groups as they are
    messageExpression: |-
      variables.requester == ''
      ? 'this task was created without a requester, and none can be added later; create the task again'
      : 'the requester of this task is ' + variables.requester + ' and never changes; leave the annotations '
        + 'interlock.dev/requested-by and interlock.dev/requested-by-groups as they are'
    reason: Forbidden
  - expression: variables.isSameRequest || variables.requester in ['', variables.user]
    message: only the requester of a task may change its spec
    messageExpression: |-
      'only the requester ' + variables.requester + ' may change the spec of this task; others may change spec.suspend, delete the task, '
      + 'or create their own'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-requester
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-requester
  validationActions: [Deny]
