# For clusters without MutatingAdmissionPolicy. Add the webhook afterwards: interlock install --apply --webhook
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../crds
- ../rbac
- ../deployment
- ../admission/validating
