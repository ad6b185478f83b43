# The mutating webhook and its Service. writes.yaml is optional, and not part of it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- webhook.yaml
