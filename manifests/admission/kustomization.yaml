# The API server enforces who may write what: docs/reference/trust.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- validating
- mutating
