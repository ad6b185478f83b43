import KubeCore

extension ResourceKind {
    package static let replicaSet: ResourceKind = ResourceKind(
        group: "apps", version: "v1", kind: "ReplicaSet", plural: "replicasets")
    package static let volumeClaim: ResourceKind = ResourceKind(
        group: "", version: "v1", kind: "PersistentVolumeClaim", plural: "persistentvolumeclaims")
}
