# For clusters without MutatingAdmissionPolicy: the controller writes the annotations of admission/mutating/stamps.yaml. The validating
# policies check them all the same. The controller sets the caBundle.
apiVersion: v1
kind: Service
metadata:
  name: interlock-webhook
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock-webhook
    app.kubernetes.io/part-of: interlock
spec:
  selector:
    app.kubernetes.io/name: interlock
  ports:
  - name: https
    port: 443
    targetPort: webhook
    protocol: TCP
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: interlock-stamps
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
webhooks:
- name: stamps.interlock.dev
  admissionReviewVersions: [v1]
  sideEffects: None
  # Without an answer, the validating policies refuse a write that lacks its annotations. Fail would also refuse the writes that
  # bring their own, such as an approval in an emergency.
  failurePolicy: Ignore
  timeoutSeconds: 5
  reinvocationPolicy: IfNeeded
  matchPolicy: Equivalent
  clientConfig:
    service:
      name: interlock-webhook
      namespace: interlock-system
      path: /stamps
      port: 443
  rules:
  - apiGroups: [interlock.dev]
    apiVersions: ["*"]
    operations: [CREATE, UPDATE]
    resources: [agenttasks, gpunodepools, agentconfigs, scheduledtasks]
    scope: "*"
  matchConditions:
  # The controller does not wait for itself, except in the dry run that tests this webhook.
  - name: anybody-but-the-controller
    expression: request.userInfo.username != 'system:serviceaccount:interlock-system:interlock' || (request.?dryRun.orValue(false) && request.?name.orValue('') == 'interlock-webhook-probe')
# Does the work of admission/mutating/limits.yaml, and warns the client.
- name: limits.interlock.dev
  admissionReviewVersions: [v1]
  sideEffects: None
  # A team must be able to change its NodePool while Interlock is down. The controller restores its limits when it is back.
  failurePolicy: Ignore
  timeoutSeconds: 5
  reinvocationPolicy: IfNeeded
  matchPolicy: Equivalent
  clientConfig:
    service:
      name: interlock-webhook
      namespace: interlock-system
      path: /limits
      port: 443
  rules:
  - apiGroups: [karpenter.sh]
    apiVersions: ["*"]
    operations: [UPDATE]
    resources: [nodepools]
    scope: "*"
  matchConditions:
  - name: anybody-but-the-controller
    expression: request.userInfo.username != 'system:serviceaccount:interlock-system:interlock'
  - name: governed
    expression: |-
      has(object.spec) && [oldObject, object].all(o, o.metadata.?annotations[?'interlock.dev/limits-before'].hasValue())
  # Karpenter's own writes never wait for Interlock.
  - name: touched
    expression: |-
      !(object.?spec.?limits == oldObject.?spec.?limits
        && object.metadata.?annotations[?'interlock.dev/limits-before'] == oldObject.metadata.?annotations[?'interlock.dev/limits-before'])
