# Annotations of pools, AgentConfigs and ScheduledTasks name the user who last changed the spec, the generation of this change, and all other
# users who changed the spec since the last admission. A write to the scale subresource cannot set annotations, so its author is
# unknown.
#
# Sync accounts may change a spec without these annotations. Everybody else must then record every new generation, so that a
# generation without an author can only be theirs.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-changes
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
      resources: [gpunodepools, gpunodepools/scale, agentconfigs, scheduledtasks]
      scope: "*"
  matchConditions:
  - name: anybody-but-the-controller
    expression: request.userInfo.username != 'system:serviceaccount:interlock-system:interlock'
  variables:
  # A setting of the installation, as a JSON list of the user names of service accounts.
  - name: syncAccounts
    expression: "[]"
  - name: isScale
    expression: request.?subResource.orValue('') == 'scale'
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
  - name: isNew
    expression: "!variables.isScale && (oldObject == null || object.spec != oldObject.spec)"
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
  - name: keys
    expression: |-
      ['interlock.dev/changed-by', 'interlock.dev/changed-by-groups', 'interlock.dev/changed-generation',
       'interlock.dev/also-changed-by']
  # The annotations of a pending change must stay, because they name people who may not approve it.
  - name: isSync
    expression: |-
      variables.user in variables.syncAccounts && (variables.keys.all(k, variables.after[?k] == variables.before[?k])
        || (variables.isSettled && variables.keys.all(k, !(k in variables.after))))
  - name: namesOwnAccount
    expression: |-
      variables.user in variables.syncAccounts
      && variables.after[?'interlock.dev/synced-by'].orValue(variables.syncAccounts[0]) == variables.user
  - name: isUnrecorded
    expression: variables.keys.all(k, !(k in variables.after) || variables.after[?k] == variables.before[?k])
  - name: noWebhook
    expression: |-
      'the Interlock webhook did not answer or is not installed; retry when the controller is ready, or run interlock doctor. '
  validations:
  - expression: |-
      size(variables.syncAccounts) == 0 || (!variables.isScale
        && (variables.isNew || object.metadata.generation == oldObject.metadata.generation))
    message: this installation has sync accounts, so writes that record no author, such as kubectl scale, are refused; edit the spec itself
    reason: Forbidden
  - expression: "!variables.isSync || !variables.isNew || variables.namesOwnAccount"
    message: the annotation interlock.dev/synced-by must be the user name of this sync account
    messageExpression: |-
      'this sync account needs the annotation interlock.dev/synced-by: "' + variables.user + '"; add it to the manifest'
    reason: Forbidden
  - expression: |-
      size(variables.syncAccounts) == 0 || variables.isScale || variables.isSettled
      || (variables.after[?'interlock.dev/plan'] == variables.before[?'interlock.dev/plan']
        && (variables.namesOwnAccount || variables.after[?'interlock.dev/synced-by'] == variables.before[?'interlock.dev/synced-by']))
    message: the annotations interlock.dev/plan and interlock.dev/synced-by identify the author of the pending change; leave them as they are
    reason: Forbidden
  - expression: "!variables.isLarge"
    message: an Interlock object may have at most 512 annotations
    reason: Invalid
  - expression: "!request.userInfo.username.contains('\\n') && request.userInfo.?groups.orValue([]).all(g, !g.contains('\\n'))"
    message: your user name or one of your groups has a line break in it, so you cannot be recorded; ask your cluster administrator
    reason: Forbidden
  - expression: |-
      !variables.isNew || variables.isSync || variables.after[?'interlock.dev/changed-by'] == optional.of(variables.user)
    message: the annotation interlock.dev/changed-by must be your own user name
    messageExpression: |-
      'interlock.dev/changed-by' in variables.after && !(variables.after[?'interlock.dev/changed-by'] == variables.before[?'interlock.dev/changed-by'])
      ? 'interlock.dev/changed-by is ' + variables.after['interlock.dev/changed-by'] + ', but you are ' + variables.user
        + '; leave the annotation out'
      : variables.noWebhook + 'Without a webhook, set the annotations interlock.dev/changed-by: "' + variables.user
        + '", interlock.dev/changed-by-groups: ' + variables.shownGroups + ', interlock.dev/changed-generation: "'
        + variables.generation + '"' + (variables.others == '' ? ''
          : ' and interlock.dev/also-changed-by: "' + variables.others.replace('\n', '\\n') + '"')
    reason: Forbidden
  - expression: |-
      !variables.isNew || variables.isSync || (variables.after[?'interlock.dev/changed-by-groups'] == optional.of(variables.groups)
        && variables.after[?'interlock.dev/changed-generation'] == optional.of(variables.generation)
        && variables.after[?'interlock.dev/also-changed-by'].orValue('') == variables.others)
    message: the annotations interlock.dev/changed-by-groups, changed-generation and also-changed-by must match this change
    messageExpression: |-
      (variables.isUnrecorded ? variables.noWebhook + 'Without a webhook, ' : '')
      + 'this change needs the annotations interlock.dev/changed-by-groups: ' + variables.shownGroups
      + ', interlock.dev/changed-generation: "' + variables.generation + '" and '
      + (variables.others == '' ? 'no interlock.dev/also-changed-by'
        : 'interlock.dev/also-changed-by: "' + variables.others.replace('\n', '\\n') + '"')
      + '; leave them out where the API server sets them'
    reason: Forbidden
  - expression: variables.isNew || variables.isSync || variables.keys.all(k, variables.after[?k] == variables.before[?k])
    message: >-
      the annotations interlock.dev/changed-by, changed-by-groups, changed-generation and also-changed-by change only with the
      spec; leave them as they are
    reason: Forbidden
  - expression: |-
      ['interlock.dev/task', 'interlock.dev/plan'].all(k, !(k in variables.after)
        || variables.after[?k] == variables.before[?k])
    message: only the controller may set the annotations interlock.dev/task and interlock.dev/plan; leave them out
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-changes
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-changes
  validationActions: [Deny]
