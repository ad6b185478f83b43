# For Kubernetes 1.30 to 1.35: kubectl apply --server-side -k manifests/with-webhook
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../without-mutation
- ../webhook
