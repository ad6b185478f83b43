# Installs Interlock itself, from a chart that you pushed to your registry. Sync it before the Applications in applications.yaml.
# It needs no ignoreDifferences, because the chart omits the fields that the controller sets.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: interlock
  namespace: argocd
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  project: default
  source:
    repoURL: registry.example.com/charts
    chart: interlock
    # Replace it with the version that you pushed.
    targetRevision: 0.x
    helm:
      valuesObject:
        image:
          repository: registry.example.com/interlock
        # Argo CD excludes Leases by default, and would warn about this one permanently.
        createLease: false
  destination:
    server: https://kubernetes.default.svc
    namespace: interlock-system
  syncPolicy:
    # No automatic pruning: deleting a CustomResourceDefinition deletes all its objects.
    automated:
      selfHeal: true
    syncOptions: [CreateNamespace=true, ServerSideApply=true]
    managedNamespaceMetadata:
      labels:
        pod-security.kubernetes.io/enforce: restricted
