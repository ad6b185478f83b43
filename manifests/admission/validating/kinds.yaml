# An admin can give the controller rights on more kinds, so that tasks can change them. What protects the cluster stays out of its
# reach, whatever a role says: RBAC cannot deny.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-controller-kinds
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
    - apiGroups:
      - rbac.authorization.k8s.io
      - admissionregistration.k8s.io
      - apiextensions.k8s.io
      - apiregistration.k8s.io
      - certificates.k8s.io
      - flowcontrol.apiserver.k8s.io
      - kyverno.io
      - constraints.gatekeeper.sh
      - templates.gatekeeper.sh
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: ["*/*"]
      scope: "*"
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources:
      - secrets
      - serviceaccounts
      - serviceaccounts/*
      - namespaces
      - namespaces/*
      - nodes
      - nodes/*
      - resourcequotas
      - limitranges
      scope: "*"
    - apiGroups: [interlock.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [guardpolicies, pricebooks, scheduledtasks]
      scope: "*"
  matchConditions:
  - name: the-controller
    expression: request.userInfo.username == 'system:serviceaccount:interlock-system:interlock'
  # The policy interlock-controller-nodes limits these updates to one taint.
  - name: not-an-update-of-a-node
    expression: |-
      !(request.operation == 'UPDATE' && request.resource.group == '' && request.resource.resource == 'nodes'
        && request.?subResource.orValue('') == '')
  validations:
  - expression: "false"
    message: Interlock may never write this kind, because it protects the cluster
    messageExpression: |-
      'Interlock may never write ' + request.resource.resource + ', because they protect the cluster; a person has to change them'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-controller-kinds
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-controller-kinds
  validationActions: [Deny]
---
# An autoscaler would change for a task what the task may not change itself.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-controller-scalers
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
  - name: the-controller
    expression: request.userInfo.username == 'system:serviceaccount:interlock-system:interlock'
  variables:
  - name: targets
    expression: |-
      ((object == null ? [] : [object]) + (oldObject == null ? [] : [oldObject])).map(o, o.?spec.?scaleTargetRef)
        .filter(t, t.?apiVersion.orValue('')
          .matches('^(interlock[.]dev|(.+[.])?cluster[.]x-k8s[.]io|karpenter[.][^/]+)/')).map(t, t.?kind.orValue('object'))
  validations:
  - expression: size(variables.targets) == 0
    message: Interlock may never write an autoscaler for machines or pools
    messageExpression: |-
      'Interlock may never write an autoscaler for kind ' + variables.targets[0] + '; change the GPUNodePool instead'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-controller-scalers
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-controller-scalers
  validationActions: [Deny]
---
# In its own namespace, the controller writes only its own objects.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-controller-namespace
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    objectSelector: {}
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: interlock-system
    resourceRules:
    - apiGroups: ["*"]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: ["*/*"]
      scope: Namespaced
  matchConditions:
  - name: the-controller
    expression: request.userInfo.username == 'system:serviceaccount:interlock-system:interlock'
  - name: other-kinds
    expression: |-
      !(request.resource.group in ['interlock.dev', 'coordination.k8s.io', 'events.k8s.io', 'cluster.x-k8s.io'])
      && !(request.resource.resource in ['nodegroups', 'containernodepools', 'managedclustersagentpools']
        && request.resource.group in ['eks.services.k8s.aws', 'container.cnrm.cloud.google.com', 'containerservice.azure.com'])
      && request.resource.resource != 'events'
  variables:
  - name: labels
    expression: "(object == null ? oldObject : object).metadata.?labels.orValue({})"
  validations:
  - expression: |-
      request.resource.resource == 'configmaps' && !('interlock.dev/allowed-signers' in variables.labels)
      && (variables.labels.exists(k, k.startsWith('interlock.dev/'))
        || variables.labels[?'app.kubernetes.io/part-of'] == optional.of('interlock'))
    message: Interlock may not write other objects than its own in its namespace
    messageExpression: |-
      'Interlock may not write ' + request.resource.resource + ' in its own namespace ' + request.namespace
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-controller-namespace
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-controller-namespace
  validationActions: [Deny]
