import JSON
import KubeCore

/// Follows the pods of all workloads, to know which of their revisions were ready.
package struct ReadyRevisions: Sendable {
    private struct Key: Hashable {
        let namespace: String
        let workload: WorkloadID
    }

    private var seen: [Key: SeenRevisions] = [:]
    /// The number of workloads at which those without pods are forgotten.
    private var limit: Int = 1_000

    package init() {}

    package func of(_ workload: WorkloadID, in namespace: String) -> SeenRevisions? {
        seen[Key(namespace: namespace, workload: workload)]
    }

    package mutating func note(_ pod: PackedJSON, of owner: WorkloadID, in namespace: String, among loads: NodeLoads) {
        let ready: PackedJSON? = pod["status"]?["conditions"]?.elements?.first {
            $0.string(at: "type") == "Ready" && $0.string(at: "status") == "True"
        }
        let label: String = owner.kind == .replicaSet ? "pod-template-hash" : "controller-revision-hash"
        guard let ready, let name = pod.string(at: "metadata", "labels", label) else { return }
        if seen.count >= limit {
            seen = seen.filter { !loads.pods(of: $0.key.workload, in: $0.key.namespace).isEmpty }
            limit = max(limit, 2 * seen.count)
        }
        let key = Key(namespace: namespace, workload: owner.withoutReplicaSet)
        var entry: SeenRevisions = seen[key] ?? SeenRevisions()
        let since: Timestamp =
            ready.string(at: "lastTransitionTime").flatMap(Timestamp.init(parsing:)) ?? entry.readySince
        if since >= entry.readySince { (entry.lastReady, entry.readySince) = (name, since) }
        if pod.string(at: "metadata", "deletionTimestamp") != nil { entry.lastHealthy = name }
        seen[key] = entry
    }
}
