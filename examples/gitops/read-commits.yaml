# Lets plans show the commit of a synced change. It is not part of the default role, because Applications and Kustomizations
# can contain Helm values and variables. The controller stores only the revision and the author.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: interlock-read-commits
  labels: {interlock.dev/aggregate-to-controller: "true"}
rules:
- {apiGroups: [argoproj.io], resources: [applications], verbs: [get]}
- {apiGroups: [kustomize.toolkit.fluxcd.io], resources: [kustomizations], verbs: [get]}
- {apiGroups: [source.toolkit.fluxcd.io], resources: [ocirepositories], verbs: [get]}
