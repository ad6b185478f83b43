# The status of an object records each break-glass. The object cannot be deleted before the review, except with its namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: interlock-emergencies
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
      operations: [DELETE]
      resources: [agenttasks, gpunodepools, agentconfigs]
      scope: "*"
  matchConditions:
  - name: anybody-but-the-controller
    expression: request.userInfo.username != 'system:serviceaccount:interlock-system:interlock'
  variables:
  - name: open
    expression: oldObject.?status.breakGlass.orValue([]).filter(r, !has(r.reviewed))
  validations:
  - expression: size(variables.open) == 0 || has(namespaceObject.metadata.deletionTimestamp)
    message: an object that used break-glass can be deleted only after the review
    messageExpression: |-
      oldObject.metadata.name + ' cannot be deleted yet: ' + variables.open[0].by
      + ' used break-glass for it, and another person has to review that first (kubectl interlock approve)'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: interlock-emergencies
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  policyName: interlock-emergencies
  validationActions: [Deny]
