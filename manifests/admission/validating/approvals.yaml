# Each approver has a key. Only that user may write, change or remove the annotations with this key:
#   approvals.interlock.dev/<key>         approve|deny|breakglass <digest> <justification>
#   approver-groups.interlock.dev/<key>   the approver's groups at that time, one per line
#   approvers.interlock.dev/<key>         the full user name, if it has no plain key
#   signatures.interlock.dev/<key>        a signed statement; any user may add it, because the signature proves it
# A plain key is the user name, with _ and two hex digits for each punctuation character: docs/reference/trust.md.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-approvals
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
      resources: [agenttasks, gpunodepools, agentconfigs]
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
  - name: escaped
    expression: |-
      request.userInfo.username.replace('_', '_5f')
        .replace(' ', '_20').replace('!', '_21').replace('"', '_22').replace('#', '_23').replace('$', '_24')
        .replace('%', '_25').replace('&', '_26').replace("'", '_27').replace('(', '_28').replace(')', '_29')
        .replace('*', '_2a').replace('+', '_2b').replace(',', '_2c').replace('/', '_2f').replace(':', '_3a')
        .replace(';', '_3b').replace('<', '_3c').replace('=', '_3d').replace('>', '_3e').replace('?', '_3f')
        .replace('@', '_40').replace('[', '_5b').replace('\\', '_5c').replace(']', '_5d').replace('^', '_5e')
        .replace('`', '_60').replace('{', '_7b').replace('|', '_7c').replace('}', '_7d').replace('~', '_7e')
  - name: began
    expression: |-
      variables.escaped.startsWith('-') ? '_2d' + variables.escaped.substring(1)
      : variables.escaped.startsWith('.') ? '_2e' + variables.escaped.substring(1) : variables.escaped
  - name: ended
    expression: |-
      variables.began.endsWith('-') ? variables.began.substring(0, size(variables.began) - 1) + '_2d'
      : variables.began.endsWith('.') ? variables.began.substring(0, size(variables.began) - 1) + '_2e' : variables.began
  - name: marked
    expression: "variables.ended.startsWith('_') ? '0__' + variables.ended : variables.ended"
  # Empty if the user name is too long, or not printable ASCII.
  - name: key
    expression: "variables.user.matches('^[ -~]+$') && size(variables.marked) <= 63 ? variables.marked : ''"
  - name: ownKey
    expression: |-
      variables.key != '' ? 'approvals.interlock.dev/' + variables.key
      : 'approvals.interlock.dev/other__<id>, with a new <id> of 1 to 56 characters a-z and 0-9, and with your user name in '
        + 'approvers.interlock.dev/other__<id>'
  # Every approval annotation that is written, changed or removed.
  - name: changed
    expression: |-
      (variables.after.map(k, k) + variables.before.filter(k, !(k in variables.after)))
        .filter(k, k.contains('.interlock.dev/')
          && k.matches('^(approvals|approver-groups|approvers|signatures)[.]interlock[.]dev/'))
        .filter(k, !(variables.after[?k] == variables.before[?k]))
  - name: answers
    expression: "variables.changed.filter(k, k.startsWith('approvals.interlock.dev/'))"
  - name: signatures
    expression: "variables.changed.filter(k, k.startsWith('signatures.interlock.dev/'))"
  - name: written
    expression: variables.answers.filter(k, k in variables.after)
  # Those of other approvers.
  - name: foreign
    expression: |-
      variables.answers.filter(k, variables.key != '' ? k.substring(24) != variables.key
        : !k.matches('^approvals[.]interlock[.]dev/other__[a-z0-9]{1,56}$')
          || (k in variables.before
            && variables.before[?('approvers.interlock.dev/' + k.substring(24))].orValue('') != variables.user))
  - name: emergencies
    expression: variables.written.filter(k, variables.after[k].startsWith('breakglass'))
  validations:
  - expression: "!variables.isLarge"
    message: an Interlock object may have at most 512 annotations
    reason: Invalid
  # A signature from a pull request is made before its object exists.
  - expression: |-
      oldObject != null || variables.changed.all(k, request.resource.resource != 'agenttasks'
        && k.startsWith('signatures.interlock.dev/') && variables.after[k].contains('"task":"manifest"'))
    message: a new object may not have approvals, because it has no plan yet
    messageExpression: |-
      'a new object may not have approvals, because it has no plan yet; leave out ' + variables.changed.min()
    reason: Forbidden
  - expression: size(variables.answers) == 0 || request.userInfo.?groups.orValue([]).all(g, !g.contains('\n'))
    message: one of your groups has a line break in its name, so your groups cannot be recorded; ask your cluster administrator
    reason: Forbidden
  - expression: size(variables.foreign) == 0
    message: only the approver who owns an approval key may write, change or remove it
    messageExpression: |-
      variables.user + ' may not ' + (variables.foreign.min() in variables.after ? 'write ' : 'remove ') + variables.foreign.min()
      + ', because it belongs to another approver; yours is ' + variables.ownKey
    reason: Forbidden
  - expression: |-
      variables.written.all(k, size(variables.after[k]) <= 2048
        && variables.after[k].matches('^(approve|deny|breakglass) (sha256:)?[0-9a-f]{12,64}( (?s:.*))?$'))
    message: >-
      an approval must be "approve|deny|breakglass <digest> <justification>" with at most 2048 characters; <digest> is the digest of
      the plan, or at least its first 12 hex digits
    messageExpression: |-
      variables.written.min() + ' must be "approve|deny|breakglass <digest> <justification>" with at most 2048 characters; <digest> is '
      + 'the digest of the plan, or at least its first 12 hex digits'
    reason: Invalid
  - expression: |-
      size(variables.written) == size(variables.emergencies) || authorizer.group('interlock.dev').resource(request.resource.resource)
        .namespace(request.namespace).name(request.name).check('approve').allowed()
    message: you may not approve this
    messageExpression: |-
      variables.user + ' may not approve ' + request.resource.resource + ' in namespace ' + request.namespace
      + ': a role has to grant the verb approve (ClusterRole interlock-approver)'
    reason: Forbidden
  - expression: |-
      size(variables.emergencies) == 0 || authorizer.group('interlock.dev').resource(request.resource.resource)
        .namespace(request.namespace).name(request.name).check('breakglass').allowed()
    message: you may not use break-glass here
    messageExpression: |-
      variables.user + ' may not use break-glass for ' + request.resource.resource + ' in namespace ' + request.namespace
      + ': a role has to grant the verb breakglass (ClusterRole interlock-breakglass)'
    reason: Forbidden
  - expression: |-
      variables.changed.all(k, !k.startsWith('approvers.interlock.dev/')
        || 'approvals.interlock.dev/' + k.substring(24) in variables.answers)
      && variables.answers.all(k, variables.after[?('approvers.interlock.dev/' + k.substring(24))]
        == (k in variables.after && variables.key == '' ? optional.of(variables.user) : optional.none()))
    message: approvers.interlock.dev/<key> must contain your user name if it has no plain key, and changes only with your approval
    messageExpression: |-
      variables.key == '' && size(variables.written) > 0
      ? 'add your full user name to your approval: approvers.interlock.dev/' + variables.written.min().substring(24) + ': "' + variables.user + '"'
      : 'approvers.interlock.dev/<key> is only for approvers whose user name has no plain key; do not change it'
    reason: Forbidden
  - expression: |-
      variables.changed.all(k, !k.startsWith('approver-groups.interlock.dev/')
        || 'approvals.interlock.dev/' + k.substring(30) in variables.answers)
      && variables.answers.all(k, variables.after[?('approver-groups.interlock.dev/' + k.substring(24))]
        == (k in variables.after ? optional.of(variables.groups) : optional.none()))
    message: approver-groups.interlock.dev/<key> must contain your own groups, and changes only with your approval
    messageExpression: |-
      size(variables.written) > 0
      ? 'approver-groups.interlock.dev/' + variables.written.min().substring(24) + ' must contain your own groups: '
        + variables.shownGroups + '; leave it out where the API server sets it'
      : size(variables.answers) > 0 ? 'remove approver-groups.interlock.dev/<key> together with the approval'
      : 'approver-groups.interlock.dev/<key> changes only with the approval; do not change it alone'
    reason: Forbidden
  # The API server treats some letters as their ASCII look-alikes, such as the Kelvin sign as K. Readers may do the same.
  - expression: variables.changed.all(k, !(k in variables.after) || k.matches('^[!-~]+$'))
    message: approval keys must be ASCII, so that no key looks like another
    reason: Invalid
  - expression: variables.signatures.all(k, variables.after[?k].orValue('').size() <= 16384)
    message: a signed statement may have at most 16384 characters
    reason: Invalid
  # Only a denial contains exactly these characters: the statement is canonical, and quotes in texts are escaped.
  - expression: |-
      variables.signatures.all(k, !variables.before[?k].orValue('').contains('"decision":"Deny"')
        || (variables.key != '' && k.substring(25) == variables.key))
    message: only the approver who owns the key may change or remove a signed denial
    messageExpression: |-
      variables.user + ' may not change or remove ' + variables.signatures.min()
      + ', because it is the denial of another approver'
    reason: Forbidden
  - expression: |-
      size(variables.changed) == 0 || size(variables.after.filter(k, k.startsWith('approvals.interlock.dev/')
        || k.startsWith('signatures.interlock.dev/'))) <= 128
    message: an object may have at most 128 approvals and denials; ask their authors to remove old ones
    reason: Invalid
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-approvals
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-approvals
  validationActions: [Deny]
