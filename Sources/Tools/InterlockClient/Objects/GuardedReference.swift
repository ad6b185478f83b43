import KubeCore

/// An object in the namespace of a session. `ClusterSession.locate` finds it for what a user typed.
package struct GuardedReference: Sendable, Hashable {
    package let kind: ResourceKind
    package let name: String

    package init(kind: ResourceKind, name: String) {
        self.kind = kind
        self.name = name
    }

    package var description: String { "\(kind.kind) \(name)" }
}
