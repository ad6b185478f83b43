import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// What a check reads from a cluster.
package struct LiveSide: Sendable {
    package var snapshot: ClusterSnapshot
    /// The current objects of the manifests, by kind and key.
    package var objects: [String: JSONValue] = [:]
    /// What the workloads that tasks change depend on, by namespace.
    package var others: [String: [JSONValue]] = [:]
    /// For a check of one task: its targets as they are, with the owners of their fields.
    package var targets: [ChangeTarget: JSONValue] = [:]
    /// What a verdict may miss, because the user may not read all namespaces.
    package var caveat: String?

    package init(snapshot: ClusterSnapshot, caveat: String? = nil) {
        self.snapshot = snapshot
        self.caveat = caveat
    }
}
