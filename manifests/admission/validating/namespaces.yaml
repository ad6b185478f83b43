# Deleting a namespace deletes its RoleBindings immediately, but each pool stays until its own deletion is admitted. The approvers
# would have lost their role by then, and the nodes would keep running. So the pools must be deleted first.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-namespaces
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  # With Fail, no namespace could be deleted while the GPUNodePool CRD is missing. This policy only orders two steps: the
  # finalizer is what protects a pool.
  failurePolicy: Ignore
  paramKind:
    apiVersion: interlock.dev/v1alpha1
    kind: GPUNodePool
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [DELETE]
      resources: [namespaces]
      scope: "*"
  matchConditions:
  - name: not-terminating
    expression: "!has(oldObject.metadata.deletionTimestamp)"
  validations:
  - expression: |-
      !('interlock.dev/capacity' in params.metadata.?finalizers.orValue([]))
      || params.?status.?conditions.orValue([]).exists(c, c.type == 'Draining' && c.status == 'True')
    message: delete the GPUNodePools of this namespace first, because their approvers lose their roles with the namespace
    messageExpression: |-
      'GPUNodePool ' + params.metadata.name + ' must be deleted first, because its approvers lose their roles with the namespace: '
      + 'run kubectl delete gpunodepools --all -n ' + params.metadata.namespace
      + ', have the deletions approved, and delete the namespace again'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-namespaces
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-namespaces
  # Without a namespace here, the parameters are the pools of the namespace that is being deleted.
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
