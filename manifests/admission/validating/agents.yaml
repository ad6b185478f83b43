# Agents request changes with AgentTasks. They may not write the targets of tasks, policies, prices, or provider objects.
# `interlock install --agent-group` sets the groups of agents.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-agents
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
      resources:
      - agenttasks/status
      - gpunodepools
      - gpunodepools/*
      - agentconfigs
      - agentconfigs/*
      - guardpolicies
      - guardpolicies/*
      - pricebooks
      - pricebooks/*
      - spendledgers
      - spendledgers/*
      - scheduledtasks
      - scheduledtasks/*
      - verdictrecords
      - verdictrecords/*
      scope: "*"
    # The provider objects of pools.
    - apiGroups:
      - cluster.x-k8s.io
      - infrastructure.cluster.x-k8s.io
      - bootstrap.cluster.x-k8s.io
      - controlplane.cluster.x-k8s.io
      - addons.cluster.x-k8s.io
      - runtime.cluster.x-k8s.io
      - operator.cluster.x-k8s.io
      - karpenter.sh
      - karpenter.azure.com
      - karpenter.cluster.x-k8s.io
      - karpenter.ibm.sh
      - karpenter.k8s.alibabacloud
      - karpenter.k8s.aws
      - karpenter.k8s.gcp
      - karpenter.k8s.oracle
      - karpenter.kwok.sh
      - eks.services.k8s.aws
      - container.cnrm.cloud.google.com
      - containerservice.azure.com
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: ["*/*"]
      scope: "*"
    # Karpenter's kinds in the API groups of other clouds.
    - apiGroups: ["*"]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources:
      - nodepools
      - nodeclaims
      - nodeoverlays
      - nodeclasses
      scope: "*"
    # Policies select namespaces by their labels.
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [namespaces, namespaces/*]
      scope: "*"
    - apiGroups: [apiextensions.k8s.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [customresourcedefinitions, customresourcedefinitions/*]
      scope: "*"
  matchConditions:
  - name: agents
    expression: request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents'])
  validations:
  - expression: "false"
    message: agents may not write this; they request changes with AgentTasks
    messageExpression: |-
      request.userInfo.username + ' is an agent and may not write '
      + request.resource.resource + (request.?subResource.orValue('') == '' ? '' : '/' + request.subResource)
      + (request.resource.group == '' ? '' : '.' + request.resource.group)
      + '; agents request changes with AgentTasks'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-agents
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-agents
  validationActions: [Deny]
---
# An autoscaler could change for an agent what the agent may not change itself.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-agents-scalers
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
    - apiGroups: ["*"]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [horizontalpodautoscalers, scaledobjects]
      scope: "*"
  matchConditions:
  - name: agents
    expression: request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents'])
  variables:
  - name: targets
    expression: |-
      ((object == null ? [] : [object]) + (oldObject == null ? [] : [oldObject])).map(o, o.?spec.?scaleTargetRef)
        .filter(t, t.?apiVersion.orValue('')
          .matches('^(interlock[.]dev|(.+[.])?cluster[.]x-k8s[.]io|karpenter[.][^/]+)/')).map(t, t.?kind.orValue('object'))
  validations:
  - expression: size(variables.targets) == 0
    message: agents may not write an autoscaler for an object that they may not scale themselves
    messageExpression: |-
      request.userInfo.username + ' is an agent and may not write an autoscaler for kind ' + variables.targets[0]
      + '; agents request changes with AgentTasks'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-agents-scalers
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-agents-scalers
  validationActions: [Deny]
---
# What agents may write in their own tasks. They may not change the tasks of others.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-agent-tasks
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
      resources: [agenttasks]
      scope: "*"
  matchConditions:
  - name: agents
    expression: request.userInfo.?groups.orValue([]).exists(g, g in ['ai-agents'])
  variables:
  - name: before
    expression: "oldObject == null ? {} : oldObject.metadata.?annotations.orValue({})"
  # The other expressions are too slow for more annotations, so such a write is refused.
  - name: isLarge
    expression: size(object.metadata.?annotations.orValue({})) > 512
  - name: after
    expression: "variables.isLarge ? {} : object.metadata.?annotations.orValue({})"
  - name: oldLabels
    expression: "oldObject == null ? {} : oldObject.metadata.?labels.orValue({})"
  - name: labels
    expression: "size(object.metadata.?labels.orValue({})) > 512 ? {} : object.metadata.?labels.orValue({})"
  - name: claims
    expression: |-
      (variables.after.filter(k, !(variables.after[?k] == variables.before[?k])
          && !(k in ['interlock.dev/requested-by', 'interlock.dev/requested-by-groups'])
          && !(oldObject == null && k == 'interlock.dev/traceparent'))
        + variables.before.filter(k, !(k in variables.after))
        + variables.labels.filter(k, !(variables.labels[?k] == variables.oldLabels[?k]))
        + variables.oldLabels.filter(k, !(k in variables.labels)))
      .filter(k, k.startsWith('interlock.dev/') || k.contains('.interlock.dev/'))
  validations:
  - expression: "object == null || !variables.isLarge"
    message: an Interlock object may have at most 512 annotations
    reason: Invalid
  # The remaining space is for approvals.
  - expression: |-
      object == null || oldObject != null || (size(variables.after) <= 64
        && variables.after.map(k, size(k) + size(variables.after[k])).sum() <= 65536)
    message: a new task of an agent may have at most 64 annotations with 65536 characters in total, so that approvals have space
    reason: Invalid
  - expression: object == null || size(object.metadata.?labels.orValue({})) <= 512
    message: a task of an agent may have at most 512 labels
    reason: Invalid
  - expression: object == null || size(variables.claims) == 0
    message: agents may not write labels or annotations of interlock.dev
    messageExpression: |-
      request.userInfo.username + ' is an agent and may not write labels or annotations of interlock.dev; do not change '
      + variables.claims.min()
    reason: Forbidden
  - expression: |-
      object == null || object.metadata.?ownerReferences.orValue([]) == (oldObject == null ? [] : oldObject.metadata.?ownerReferences.orValue([]))
    message: a task of an agent may not have owners, because deleting an owner would delete the task; leave out metadata.ownerReferences
    reason: Forbidden
  - expression: |-
      object == null || object.metadata.?finalizers.orValue([]) == (oldObject == null ? [] : oldObject.metadata.?finalizers.orValue([]))
    message: a task of an agent may not have finalizers, because they would block its deletion; leave out metadata.finalizers
    reason: Forbidden
  # A person may have suspended it.
  - expression: |-
      oldObject == null || object == null || !oldObject.spec.?suspend.orValue(false) || object.spec.?suspend.orValue(false)
    message: agents may not resume a suspended task; a person has to set spec.suspend to false
    reason: Forbidden
  - expression: |-
      oldObject == null || variables.before[?'interlock.dev/requested-by'] == optional.of(request.userInfo.username)
    message: agents may change and delete only their own tasks
    reason: Forbidden
  # A running task counts until it ends, and so does its failure. A grant keeps its terms when its agent asks for others.
  - expression: |-
      oldObject == null || !(oldObject.?status.phase.orValue('') in ['Applying', 'Verifying', 'Stalled', 'RollingBack'])
      || (object != null && (object.spec == oldObject.spec || oldObject.?status.grant.hasValue()))
    message: agents may not change or delete a task that is admitted, until it ends; send the writes that it waits for, or ask a person to suspend it
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-agent-tasks
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-agent-tasks
  validationActions: [Deny]
