# The API server records the requester, the author of a change and the groups of an approver, from the user that it authenticated.
# Values that a user wrote stay, and the validating policies refuse wrong ones. Annotations that a replace drops are restored.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: interlock-stamps
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: [interlock.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [agenttasks, gpunodepools, agentconfigs, scheduledtasks]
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
  - name: isTask
    expression: request.resource.resource == 'agenttasks'
  # The controller itself records whose change it applies.
  - name: isController
    expression: request.userInfo.username == 'system:serviceaccount:interlock-system:interlock'
  - name: isNew
    expression: oldObject == null || (!variables.isTask && object.spec != oldObject.spec)
  - name: generation
    expression: "oldObject == null ? '1' : string(int(oldObject.metadata.generation) + 1)"
  # Other users who changed the spec since the last admission; * is an unknown user of the scale subresource.
  - name: isSettled
    expression: |-
      oldObject == null || oldObject.?status.?admittedBy.?generation == optional.of(oldObject.metadata.generation)
  - name: listed
    expression: |-
      variables.isSettled ? [] : variables.before[?'interlock.dev/also-changed-by'].orValue('').split('\n')
  - name: last
    expression: "variables.isSettled ? '' : variables.before[?'interlock.dev/changed-by'].orValue('')"
  - name: isStamped
    expression: |-
      variables.isSettled
      || variables.before[?'interlock.dev/changed-generation'] == optional.of(string(int(oldObject.metadata.generation)))
  # Sorted, without duplicates: a new user comes between the smaller and the larger names.
  - name: earlier
    expression: |-
      variables.listed.filter(u, u < variables.last) + [variables.last] + variables.listed.filter(u, u > variables.last)
  - name: others
    expression: |-
      (variables.isStamped ? variables.earlier
        : variables.earlier.filter(u, u < '*') + ['*'] + variables.earlier.filter(u, u > '*'))
      .filter(u, u != '' && u != variables.user).join('\n')
  - name: answers
    expression: |-
      oldObject == null ? [] : variables.after.filter(k, k.startsWith('approvals.interlock.dev/')
        && !(k in variables.before && variables.before[k] == variables.after[k]))
  - name: current
    expression: |-
      (!variables.isNew || variables.isController ? [] : variables.isTask
        ? [['interlock.dev/requested-by', variables.user], ['interlock.dev/requested-by-groups', variables.groups]]
        : [['interlock.dev/changed-by', variables.user], ['interlock.dev/changed-by-groups', variables.groups],
           ['interlock.dev/changed-generation', variables.generation]]
          + (variables.others == '' ? [] : [['interlock.dev/also-changed-by', variables.others]]))
      + variables.answers.map(k, ['approver-groups.interlock.dev/' + k.substring(24), variables.groups])
  - name: outdated
    expression: |-
      variables.isNew && !variables.isTask && !variables.isController && variables.others == ''
        ? ['interlock.dev/also-changed-by'] : []
  # Exported manifests contain old values. On pools and AgentConfigs the current ones replace them.
  - name: isReplaced
    expression: "!variables.isTask && !variables.isController"
  - name: dropped
    expression: |-
      variables.before.filter(k, (!(k in variables.after) || (variables.isReplaced
        && k in ['interlock.dev/changed-by', 'interlock.dev/changed-by-groups', 'interlock.dev/changed-generation',
          'interlock.dev/also-changed-by']
        && variables.after[k] != variables.before[k])) && !(k in variables.outdated) && (k in ['interlock.dev/requested-by',
        'interlock.dev/requested-by-groups', 'interlock.dev/changed-by', 'interlock.dev/changed-by-groups',
        'interlock.dev/changed-generation', 'interlock.dev/also-changed-by'] || (k.startsWith('approver-groups.interlock.dev/')
          && 'approvals.interlock.dev/' + k.substring(30) in variables.after)))
  - name: stamps
    expression: |-
      variables.dropped.map(k, [k, variables.before[k]]) + variables.current.filter(s,
        !(s[0] in variables.after) || (variables.isReplaced && s[0].startsWith('interlock.dev/'))
          || (s[0] in variables.before && variables.before[s[0]] == variables.after[s[0]]))
  # The groups and names of approvers who removed their approval.
  - name: orphans
    expression: |-
      variables.after.filter(k, k in variables.outdated || (k in variables.before && variables.before[k] == variables.after[k]
        && ((k.startsWith('approver-groups.interlock.dev/')
            && !('approvals.interlock.dev/' + k.substring(30) in variables.after))
          || (k.startsWith('approvers.interlock.dev/')
            && !('approvals.interlock.dev/' + k.substring(24) in variables.after)))))
  # The annotations of an exported or restored object that are about the original. A new object may not have them.
  - name: copied
    expression: |-
      oldObject == null && variables.isReplaced
        && ('interlock.dev/plan' in variables.after || 'velero.io/restore-name' in object.metadata.?labels.orValue({}))
      ? variables.after.filter(k, k in ['interlock.dev/task', 'interlock.dev/plan']
        || k.matches('^(approvals|approver-groups|approvers|signatures)[.]interlock[.]dev/')) : []
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: |-
        (has(object.metadata.annotations) || size(variables.stamps) == 0 ? []
          : [JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}])
        + variables.stamps.map(s,
            JSONPatch{op: 'add', path: '/metadata/annotations/' + jsonpatch.escapeKey(s[0]), value: s[1]})
        + (variables.orphans + variables.copied).map(k,
            JSONPatch{op: 'remove', path: '/metadata/annotations/' + jsonpatch.escapeKey(k)})
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: interlock-stamps
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-stamps
