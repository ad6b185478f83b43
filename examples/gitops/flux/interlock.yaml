# Installs Interlock itself, from a chart that you pushed to your registry. Apply this file by a Kustomization with `wait: true`, and
# add that one to `dependsOn` of the Kustomization guard-policies.
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata:
  name: interlock
  namespace: flux-system
spec:
  type: oci
  url: oci://registry.example.com/charts
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: interlock
  namespace: flux-system
spec:
  interval: 10m
  releaseName: interlock
  targetNamespace: interlock-system
  storageNamespace: interlock-system
  install:
    createNamespace: true
  # It needs no exceptions, because the chart omits the fields that the controller sets.
  driftDetection:
    mode: enabled
  chart:
    spec:
      chart: interlock
      # Replace it with the version that you pushed.
      version: 0.x
      sourceRef:
        kind: HelmRepository
        name: interlock
  values:
    image:
      repository: registry.example.com/interlock
