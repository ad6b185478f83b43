# The volume for patch.yaml. With ReadWriteMany, the controllers can run on different nodes: leave the affinity out of the patch then.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: interlock-journal
  namespace: interlock-system
  labels: {app.kubernetes.io/name: interlock-journal, app.kubernetes.io/part-of: interlock}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
