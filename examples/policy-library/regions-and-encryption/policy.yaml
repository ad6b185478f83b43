# Pools and the resources in Terraform plans must be in a region whose name starts with eu-, and must encrypt their storage.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata: {name: regions-and-encryption}
spec:
  bounds:
    regions: {allow: ["eu-*"]}
    requireEncryptionAtRest: true
