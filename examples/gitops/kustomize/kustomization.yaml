# Installs Interlock without Helm, by Argo CD, Flux or kubectl. From Kubernetes 1.36, name ../../../manifests instead.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../../manifests/with-webhook]
images:
- name: interlock
  newName: registry.example.com/interlock
patches:
# Optional: a setting of the admission policies is a variable with a JSON list.
- target: {kind: ValidatingAdmissionPolicy, name: interlock-policy-editors}
  patch: |-
    - {op: test, path: /spec/variables/0/name, value: policyEditorGroups}
    - {op: replace, path: /spec/variables/0/expression, value: '["platform-admins", "system:serviceaccounts:flux-system"]'}
