# The controller may change and delete only the NodePools that it created, and delete only their NodeClaims. Deleting a NodePool
# deletes its NodeClaims, and the labels of a NodeClaim come from its NodePool, so both kinds need the rule.
# With the verb govern on another NodePool, it may also set the limits of that one and delete its NodeClaims.
# Of a managed node group, which includes those of Cluster API, it may change only the size.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-controller-machines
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
    - apiGroups: [karpenter.sh]
      apiVersions: ["*"]
      operations: [UPDATE, DELETE]
      resources: [nodepools, nodeclaims]
      scope: "*"
    - apiGroups: [eks.services.k8s.aws, container.cnrm.cloud.google.com, containerservice.azure.com]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [nodegroups, containernodepools, managedclustersagentpools]
      scope: "*"
    - apiGroups: [cluster.x-k8s.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [machinedeployments, machinepools]
      scope: "*"
  matchConditions:
  - name: the-controller
    expression: request.userInfo.username == 'system:serviceaccount:interlock-system:interlock'
  variables:
  # Settings of the installation, as JSON lists: the keys that other mutating webhooks add to the controller's writes.
  - name: foreignAnnotations
    expression: "[]"
  - name: foreignLabels
    expression: "[]"
  - name: labelled
    expression: |-
      ['interlock.dev/pool', 'interlock.dev/pool-namespace'].all(key, key in oldObject.metadata.?labels.orValue({}))
  - name: isClaim
    expression: request.resource.resource == 'nodeclaims'
  - name: isNodePool
    expression: request.resource.resource == 'nodepools'
  - name: isGroup
    expression: request.resource.group != 'karpenter.sh'
  - name: before
    expression: oldObject.metadata.?annotations.orValue({})
  - name: after
    expression: "object == null ? {} : object.metadata.?annotations.orValue({})"
  # A user may have removed the labels of a NodePool. Its nodes must still be able to go.
  - name: isOwn
    expression: |-
      variables.labelled || (!variables.isClaim && ('interlock.dev/pool-uid' in variables.before
        || oldObject.?spec.?template.?metadata.?labels[?'interlock.dev/pool'].hasValue()))
  - name: nodePool
    expression: |-
      variables.isClaim ? oldObject.metadata.?labels[?'karpenter.sh/nodepool'].orValue('') : oldObject.metadata.name
  - name: governs
    expression: |-
      variables.nodePool != ''
      && authorizer.group('karpenter.sh').resource('nodepools').name(variables.nodePool).check('govern').allowed()
  - name: remedy
    expression: |-
      variables.nodePool == '' ? '' : '; to let it govern NodePool ' + variables.nodePool
        + ', create a ClusterRole with the label interlock.dev/aggregate-to-controller: "true" and the rule '
        + '{apiGroups: [karpenter.sh], resources: [nodepools], resourceNames: [' + variables.nodePool + '], verbs: [govern]}'
  - name: isForeignUpdate
    expression: variables.isNodePool && !variables.isOwn && request.operation == 'UPDATE'
  - name: marks
    expression: "['interlock.dev/governed-by', 'interlock.dev/limits-before']"
  - name: oldLimits
    expression: oldObject.?spec.?limits.orValue({})
  - name: limits
    expression: object.?spec.?limits.orValue({})
  - name: earlier
    expression: variables.before[?'interlock.dev/limits-before'].orValue('').split(',')
  # Letting go needs no verb, or a NodePool would keep Interlock's limit for ever. It can only put back what was there.
  - name: letsGo
    expression: |-
      variables.marks.exists(k, k in variables.before)
      && variables.marks.all(k, !(k in variables.after) || variables.after[?k] == variables.before[?k])
      && variables.limits.all(k, variables.limits[?k] == variables.oldLimits[?k]
        || k + '=' + string(variables.limits[k]) in variables.earlier)
      && variables.oldLimits.all(k, k in variables.limits || k + '=' in variables.earlier)
  # The one map in the spec of which only some members may change.
  - name: inner
    expression: "{'nodegroups': 'scalingConfig', 'containernodepools': 'autoscaling'}[?request.resource.resource].orValue('')"
  # An owner would take the object with it, and labels or annotations could make it look like the controller's own.
  - name: changed
    expression: |-
      [
        [dyn('spec.'), dyn(oldObject.?spec.orValue({})), dyn(object.?spec.orValue({}))],
        [dyn('spec.' + variables.inner + '.'), dyn(oldObject.?spec[?variables.inner].orValue({})), dyn(object.?spec[?variables.inner].orValue({}))],
        [dyn('the annotation '), dyn(variables.before), dyn(variables.after)],
        [dyn('the label '), dyn(oldObject.metadata.?labels.orValue({})), dyn(object.metadata.?labels.orValue({}))]
      ].map(maps, (maps[2].filter(k, !(maps[2][?k] == maps[1][?k])) + maps[1].filter(k, !(k in maps[2]))).map(k, maps[0] + k))
  # In an older API version, Cluster API itself copies the size into the last annotation.
  - name: clusterAPISize
    expression: |-
      ['spec.replicas', 'the annotation cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size',
        'the annotation cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size', 'the annotation cluster.x-k8s.io/conversion-data']
  - name: allowed
    expression: |-
      ['the annotation kubectl.kubernetes.io/last-applied-configuration', 'spec.' + variables.inner]
      + variables.foreignAnnotations.map(k, 'the annotation ' + k) + variables.foreignLabels.map(k, 'the label ' + k)
      + (variables.isGroup ? ['the annotation interlock.dev/pool-uid'] : variables.marks.map(k, 'the annotation ' + k))
      + {
        'nodepools': ['spec.limits'],
        'machinedeployments': variables.clusterAPISize,
        'machinepools': variables.clusterAPISize,
        'nodegroups': ['spec.scalingConfig.desiredSize', 'spec.scalingConfig.minSize', 'spec.scalingConfig.maxSize',
          'the annotation eks.services.k8s.aws/desired-size-managed-by'],
        'containernodepools': ['spec.nodeCount', 'spec.autoscaling.minNodeCount', 'spec.autoscaling.maxNodeCount',
          'spec.autoscaling.totalMinNodeCount', 'spec.autoscaling.totalMaxNodeCount'],
        'managedclustersagentpools': ['spec.count', 'spec.minCount', 'spec.maxCount', 'spec.enableAutoScaling']
      }[request.resource.resource]
  - name: others
    expression: |-
      (variables.changed[0] + variables.changed[1] + variables.changed[2] + variables.changed[3]).filter(field, !(field in variables.allowed))
      + ['finalizers', 'ownerReferences'].filter(k, !(object.metadata[?k] == oldObject.metadata[?k])).map(k, 'metadata.' + k)
  - name: refused
    expression: |-
      variables.others.min() + (variables.others.min().startsWith('the ') && !variables.others.min().contains('interlock.dev/')
        ? '; if another webhook adds it, list it in foreignAnnotations or foreignLabels of the installation' : '')
  validations:
  - expression: "!variables.isClaim || (request.operation == 'DELETE' && (variables.isOwn || variables.governs))"
    message: the controller may delete only NodeClaims of GPUNodePools, and change none
    messageExpression: |-
      'the controller may delete only NodeClaims of GPUNodePools, and change none' + (request.operation == 'DELETE' ? variables.remedy : '')
    reason: Forbidden
  - expression: "!variables.isNodePool || variables.isOwn || request.operation != 'DELETE'"
    message: the controller may delete only the NodePools that it created
    reason: Forbidden
  - expression: "!variables.isForeignUpdate || variables.letsGo || variables.governs"
    message: the controller may change only the NodePools of GPUNodePools
    messageExpression: "'the controller may change only the NodePools of GPUNodePools' + variables.remedy"
    reason: Forbidden
  - expression: "!variables.isForeignUpdate || size(variables.others) == 0"
    message: the controller may change only the limits of a NodePool that it did not create
    messageExpression: |-
      'the controller may change only the limits of a NodePool that it did not create, and not ' + variables.refused
    reason: Forbidden
  - expression: "!variables.isGroup || request.operation == 'UPDATE'"
    message: the controller may neither create nor delete a managed node group
    reason: Forbidden
  - expression: "!variables.isGroup || request.operation != 'UPDATE' || size(variables.others) == 0"
    message: the controller may change only the size of a managed node group
    messageExpression: "'the controller may change only the size of a managed node group, and not ' + variables.refused"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-controller-machines
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-controller-machines
  validationActions: [Deny]
---
# The controller may taint a node that leaves one of its pools, and remove that taint from any node. It may change nothing else
# of a Node.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-controller-nodes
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
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [nodes]
      scope: "*"
  matchConditions:
  - name: the-controller
    expression: request.userInfo.username == 'system:serviceaccount:interlock-system:interlock'
  variables:
  # Settings of the installation, as JSON lists: the keys that other mutating webhooks add to the controller's writes.
  - name: foreignAnnotations
    expression: "[]"
  - name: foreignLabels
    expression: "[]"
  - name: before
    expression: dyn(oldObject).?spec.orValue({})
  - name: after
    expression: dyn(object).?spec.orValue({})
  - name: own
    expression: variables.after.?taints.orValue([]).filter(t, t.key == 'interlock.dev/leaving')
  - name: labels
    expression: oldObject.metadata.?labels.orValue({})
  - name: nodePool
    expression: variables.labels[?'karpenter.sh/nodepool'].orValue('')
  validations:
  - expression: |-
      variables.before.all(k, k == 'taints' || variables.after[?k] == variables.before[?k])
      && variables.after.all(k, k == 'taints' || k in variables.before)
      && variables.after.?taints.orValue([]).filter(t, t.key != 'interlock.dev/leaving')
        == variables.before.?taints.orValue([]).filter(t, t.key != 'interlock.dev/leaving')
      && variables.own.all(t, t.effect == 'NoSchedule')
      && [
        [dyn(variables.foreignLabels), dyn(variables.labels), dyn(object.metadata.?labels.orValue({}))],
        [dyn(variables.foreignAnnotations), dyn(oldObject.metadata.?annotations.orValue({})), dyn(object.metadata.?annotations.orValue({}))]
      ].all(m, m[1].all(k, k in m[0] || m[1][?k] == m[2][?k]) && m[2].all(k, k in m[0] || k in m[1]))
      && ['finalizers', 'ownerReferences'].all(k, dyn(object.metadata)[?k] == dyn(oldObject.metadata)[?k])
    message: the controller may change only the NoSchedule taint interlock.dev/leaving of a Node
    reason: Forbidden
  - expression: |-
      size(variables.own) == 0
      || ['interlock.dev/pool', 'interlock.dev/pool-namespace'].all(key, key in variables.labels)
      || (variables.nodePool != ''
        && authorizer.group('karpenter.sh').resource('nodepools').name(variables.nodePool).check('govern').allowed())
    message: the controller may taint only the nodes of GPUNodePools
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-controller-nodes
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-controller-nodes
  validationActions: [Deny]
