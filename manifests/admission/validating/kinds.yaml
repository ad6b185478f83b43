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
  variables:
  # The Secret with the certificate of its webhooks. With another type, Kubernetes could fill it with the token of a service account.
  - name: isOwnCertificate
    expression: |-
      request.resource.group == '' && request.resource.resource == 'secrets' && request.operation != 'DELETE'
      && request.namespace == 'interlock-system' && object.metadata.name == 'interlock-webhook-generated'
      && dyn(object).type == 'kubernetes.io/tls' && !has(object.metadata.annotations)
  # An old revision that Helm has deleted before its command was refused. Only `agent onboard --helm` grants the permission.
  - name: isPrunedRevision
    expression: |-
      request.resource.group == '' && request.resource.resource == 'secrets' && request.operation == 'CREATE'
      && dyn(object).?type.orValue('') == 'helm.sh/release.v1' && object.metadata.name.startsWith('sh.helm.release.v1.')
      && object.metadata.?labels.?status.orValue('') in ['superseded', 'failed'] && !has(object.metadata.annotations)
  - name: isOwnConfiguration
    expression: |-
      request.resource.group == 'admissionregistration.k8s.io' && request.operation == 'UPDATE'
      && request.resource.resource + '/' + request.name
        in ['mutatingwebhookconfigurations/interlock-stamps', 'validatingwebhookconfigurations/interlock-writes']
  - name: before
    expression: dyn(oldObject).?webhooks.orValue([])
  - name: after
    expression: dyn(object).?webhooks.orValue([])
  # It may set the CA bundle and the secret path of the proof, but not which requests a webhook receives, or where they are sent.
  - name: changesOnlyTrust
    expression: |-
      ['labels', 'annotations', 'finalizers', 'ownerReferences'].all(k, dyn(object.metadata)[?k] == dyn(oldObject.metadata)[?k])
      && variables.after.map(w, w.name) == variables.before.map(w, w.name)
      && variables.after.all(w, variables.before.exists(o, o.name == w.name
        && w.all(k, k == 'clientConfig' || w[?k] == o[?k]) && o.all(k, k in w)
        && w.clientConfig.?url == o.clientConfig.?url
        && ['name', 'namespace', 'port'].all(k, w.clientConfig.?service[?k] == o.clientConfig.?service[?k])
        && (w.clientConfig.?service.?path == o.clientConfig.?service.?path
          || (w.name == 'proof.interlock.dev' && w.clientConfig.?service.?path.orValue('').matches('^/proof/[0-9a-f]{40}$')))))
  validations:
  - expression: variables.isOwnCertificate || variables.isPrunedRevision || (variables.isOwnConfiguration && variables.changesOnlyTrust)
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
  # The policy interlock-controller-kinds limits it to one Secret.
  - name: not-its-certificate
    expression: |-
      !(request.resource.group == '' && request.resource.resource == 'secrets'
        && request.?name.orValue('') == 'interlock-webhook-generated')
  variables:
  # The stored object counts too, or a patch could add a label to any ConfigMap.
  - name: versions
    expression: "(object == null ? [] : [dyn(object)]) + (oldObject == null ? [] : [dyn(oldObject)])"
  validations:
  - expression: |-
      request.resource.resource == 'configmaps' && variables.versions.all(o,
        !('interlock.dev/allowed-signers' in o.metadata.?labels.orValue({}))
        && (o.metadata.?labels.orValue({}).exists(k, k.startsWith('interlock.dev/'))
          || (o.metadata.?labels[?'app.kubernetes.io/part-of'] == optional.of('interlock')
            && o.metadata.name.matches('^interlock-(escalations|journal|policies|revisions|signatures|webhook-probe)$'))
          || o.metadata.?ownerReferences.orValue([]).exists(r, r.kind == 'AgentConfig' && r.apiVersion.startsWith('interlock.dev/'))))
    message: Interlock may write only its own objects in its namespace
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
---
# RBAC cannot limit a patch to some fields. The account with which the controller ends leases can start nothing, change no pod
# template, and delete no volume of a StatefulSet.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-ending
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
      resources: ["*"]
      scope: Namespaced
  matchConditions:
  - name: the-ending-account
    expression: request.userInfo.username == 'system:serviceaccount:interlock-system:interlock-ending'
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
  # It returns a Workload to Kueue's queue only if it has deactivated that one.
  - name: onlyStops
    expression: |-
      variables.before.all(k, k in variables.after) && variables.after.all(k, variables.after[?k] == variables.before[?k]
        || (k in ['replicas', 'parallelism', 'minReplicas', 'maxReplicas'] && k in variables.before && variables.after[k] < variables.before[k]
          && !('volumeClaimTemplates' in variables.before
            && variables.before.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete'))
        || (k in ['suspend', 'shutdownAfterJobFinishes'] && variables.after[k] == true)
        || (k == 'runPolicy' && variables.after[k].?suspend.orValue(false) && [dyn(variables.before[?k].orValue({})), variables.after[k]].all(policy,
          policy.all(f, f == 'suspend' || variables.before[?k][?f] == variables.after[k][?f])))
        || (k == 'active' && (variables.after[k] == false || 'interlock.dev/deactivated' in oldObject.metadata.?annotations.orValue({}))))
  - name: annotations
    expression: |-
      variables.foreignAnnotations + ['interlock.dev/lease'].filter(k, !(k in object.metadata.?annotations.orValue({})))
      + ['interlock.dev/deactivated'].filter(k, variables.before.?active.orValue(true) || variables.after.?active.orValue(true))
  - name: keepsMetadata
    expression: |-
      [
        [dyn(variables.foreignLabels), dyn(oldObject.metadata.?labels.orValue({})), dyn(object.metadata.?labels.orValue({}))],
        [dyn(variables.annotations), dyn(oldObject.metadata.?annotations.orValue({})), dyn(object.metadata.?annotations.orValue({}))]
      ].all(m, m[1].all(k, k in m[0] || m[1][?k] == m[2][?k]) && m[2].all(k, k in m[0] || k in m[1]))
      && ['finalizers', 'ownerReferences'].all(k, dyn(object.metadata)[?k] == dyn(oldObject.metadata)[?k])
  validations:
  - expression: "!request.namespace.startsWith('kube-') && request.namespace != 'interlock-system'"
    message: interlock-ending may not write in a system namespace
    reason: Forbidden
  - expression: |-
      request.operation == 'UPDATE' ? variables.onlyStops && variables.keepsMetadata
        : request.operation == 'DELETE' && request.resource.resource == 'pods'
    message: interlock-ending may only suspend workloads, lower their size and delete pods
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-ending
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-ending
  validationActions: [Deny]
---
# RBAC cannot limit a permission to dry runs. The account with which the controller plans a Helm release stores nothing, and neither
# does the probe of its webhook.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-planning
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
      resources: ["*"]
      scope: Namespaced
  matchConditions:
  - name: the-planning-account-or-the-probe
    expression: |-
      request.userInfo.username == 'system:serviceaccount:interlock-system:interlock-planning'
      || (request.?name.orValue('') == 'interlock-webhook-probe' && request.userInfo.username.startsWith('system:serviceaccount:interlock-system:'))
  validations:
  - expression: request.?dryRun.orValue(false)
    message: Interlock may send this request only as a dry run
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-planning
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-planning
  validationActions: [Deny]
