# The volume for patch.yaml. With ReadWriteMany, two controllers can run: leave the replicas out of the patch then.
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
