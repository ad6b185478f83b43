# Neither the MutatingAdmissionPolicy nor the webhook. GitOps tools then need sync accounts: docs/guides/operate/installing.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../crds
- ../rbac
- ../deployment
- ../admission/validating
