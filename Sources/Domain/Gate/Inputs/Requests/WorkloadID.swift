import InterlockAPI

/// Names an object within its namespace.
package struct WorkloadID: Sendable, Hashable, Comparable {
    package let kind: TargetKind
    package let name: String

    package init(_ kind: TargetKind, _ name: String) {
        self.kind = kind
        self.name = name
    }

    /// Nil for an owner that is not a workload: a task owns its Jobs, and a node its static pods.
    package init?(owner kind: TargetKind, _ name: String) {
        guard kind.group != InterlockGroup.name, kind != .node, kind != .configMap, !ProtectedKinds.hasSecrets(kind)
        else { return nil }
        self.init(kind, name)
    }

    package static func < (left: WorkloadID, right: WorkloadID) -> Bool {
        left.name == right.name ? left.kind.rawValue < right.kind.rawValue : left.name < right.name
    }
}
