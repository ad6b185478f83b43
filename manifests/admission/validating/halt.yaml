# The halt: while spec.halt of a GuardPolicy is true, matching agents cannot create or change tasks, even if no controller runs.
# Conditions that the API server cannot check (risk class, labels of targets, creation of objects, Jobs) count as matching.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-halt
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  failurePolicy: Fail
  paramKind:
    apiVersion: interlock.dev/v1alpha1
    kind: GuardPolicy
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
  matchConditions:
  # An agent in a pod uses a service account, which cannot be in the groups of agents. So no service account may request changes.
  - name: agents
    expression: |-
      request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents'])
      || (request.userInfo.username.startsWith('system:serviceaccount:') && (oldObject == null || object.spec != oldObject.spec))
  # Stopping must not be harder than starting, so an agent can still return its grant.
  - name: not-the-return-of-a-grant
    expression: |-
      !(oldObject != null && oldObject.?status.?grant.hasValue() && object.spec.?suspend.orValue(false)
        && !oldObject.spec.?suspend.orValue(false)
        && [dyn(object.spec), dyn(oldObject.spec)].all(spec,
          spec.all(k, k == 'suspend' || dyn(object.spec)[?k] == dyn(oldObject.spec)[?k])))
  variables:
  - name: match
    expression: "params.spec.?match.orValue({})"
  - name: labels
    expression: "namespaceObject.metadata.?labels.orValue({})"
  - name: selector
    expression: "variables.match.?namespaceSelector.orValue({})"
  - name: isOfNamespace
    expression: |-
      (size(variables.match.?namespaces.orValue([])) == 0 || variables.match.namespaces.exists(p,
        !p.matches('^[a-z0-9.*-]*$') || request.namespace.matches('^' + p.replace('.', '[.]').replace('*', '.*') + '$')))
      && variables.selector.?matchLabels.orValue({}).all(k,
        k in variables.labels && variables.labels[k] == variables.selector.matchLabels[k])
      && variables.selector.?matchExpressions.orValue([]).all(e,
        e.operator == 'In' ? size(e.?values.orValue([])) == 0 || (e.key in variables.labels && variables.labels[e.key] in e.values)
        : e.operator == 'NotIn' ? size(e.?values.orValue([])) == 0 || !(e.key in variables.labels && variables.labels[e.key] in e.values)
        : e.operator == 'Exists' ? size(e.?values.orValue([])) > 0 || e.key in variables.labels
        : e.operator == 'DoesNotExist' ? size(e.?values.orValue([])) > 0 || !(e.key in variables.labels) : true)
  - name: names
    expression: "variables.match.?agents.?names.orValue([])"
  - name: isOfAgent
    expression: |-
      size(variables.names) == 0 || variables.names.exists(p, !p.matches('^[a-z0-9.*-]*$')
        || object.spec.agent.matches('^' + p.replace('.', '[.]').replace('*', '.*') + '$'))
  - name: users
    expression: "variables.match.?users.orValue([])"
  - name: groups
    expression: "variables.match.?groups.orValue([])"
  # Patterns with other characters count as matching.
  - name: isOfUser
    expression: |-
      (size(variables.users) == 0 && size(variables.groups) == 0)
      || variables.users.exists(p, !p.matches('^[A-Za-z0-9@:/_.*-]*$')
        || request.userInfo.username.matches('^' + p.replace('.', '[.]').replace('*', '(?s:.*)') + '$'))
      || variables.groups.exists(p, !p.matches('^[A-Za-z0-9@:/_.*-]*$')
        || request.userInfo.?groups.orValue([]).exists(g, g.matches('^' + p.replace('.', '[.]').replace('*', '(?s:.*)') + '$')))
  - name: isOfKind
    expression: |-
      size(variables.match.?kinds.orValue([])) == 0 || 'Job.batch' in variables.match.kinds
      || (object.spec.?changes.orValue([]).map(c, c.target) + object.spec.?writes.orValue([]).map(w, w.target)).exists(t,
        (t.?apiVersion.orValue('').contains('/')
        ? t.kind + '.' + t.apiVersion.split('/')[0] : t.kind) in variables.match.kinds)
  validations:
  - expression: |-
      !params.spec.?halt.orValue(false) || !variables.isOfNamespace || !variables.isOfAgent || !variables.isOfUser
        || !variables.isOfKind
    message: agents are halted
    messageExpression: |-
      'GuardPolicy ' + params.metadata.name + ' has halted agents: they cannot create or change tasks until its spec.halt is false '
      + '(kubectl interlock resume ' + params.metadata.name + ')'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-halt
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-halt
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
---
# A halt that a person starts is a GuardPolicy of its own, so that no sync ends it. The role interlock-halter can write GuardPolicies,
# because this policy limits it to those. The verb halt is Interlock's own, and marks the holders of that role.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-halters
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
      resources: [guardpolicies]
      scope: "*"
  variables:
  - name: versions
    expression: "[object, oldObject].filter(o, o != null)"
  # The match of a policy opens its kinds to agents, unless the policy is halted.
  - name: opensNothing
    expression: |-
      object == null || object.spec.?halt.orValue(false) || !has(object.spec.match) || size(dyn(object.spec.match)) == 0
  - name: isOnlyHalt
    expression: |-
      variables.versions.all(o, o.metadata.name.matches('^interlock-halt(-|$)')
        && o.spec.?enforcement.orValue('Enforce') == 'Enforce' && o.spec.?shadowChanges.orValue('Report') == 'Report'
        && dyn(o.spec).all(k, k in ['halt', 'match', 'matchConditions', 'enforcement', 'shadowChanges']))
  validations:
  - expression: |-
      (variables.isOnlyHalt && variables.opensNothing)
      || !authorizer.group('interlock.dev').resource('guardpolicies').check('halt').allowed()
      || authorizer.group('interlock.dev').resource('guardpolicies').name(variables.versions[0].metadata.name).check('update').allowed()
    message: the role interlock-halter can only manage the halts of interlock halt; editing another policy, including its spec.halt, requires the verb update on guardpolicies
    reason: Forbidden
  - expression: "variables.opensNothing || !('interlock.dev/halt-of' in object.metadata.?annotations.orValue({}))"
    message: this policy is the halt of another policy; end it with interlock resume, or delete it
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-halters
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-halters
  validationActions: [Deny]
