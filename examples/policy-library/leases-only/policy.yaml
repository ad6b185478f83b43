# Agents may add GPUs to a pool only temporarily, for at most 8 hours. Humans can still edit a pool permanently.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata: {name: leases-only}
spec:
  match: {kinds: [GPUNodePool]}
  bounds: {maxLease: 8h}
  rules:
    validations:
    - name: temporary
      expression: task == null || has(task.spec.lease) || (oldObject != null && object.gpus <= oldObject.gpus)
      message: Agents can add GPUs only temporarily. Set spec.lease in the task.
