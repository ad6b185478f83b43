import JSON
import KubeCore

/// The revisions of each workload that have had a ready pod since the controller started. Kubernetes keeps no such history.
package struct ReadyRevisions: Sendable {
    private struct Key: Hashable {
        let namespace: String
        let workload: WorkloadID
    }

    /// Kubernetes keeps as many revisions by default.
    private static let mostRevisions: Int = 10

    private var names: [Key: [String]] = [:]
    /// The number of workloads at which those without pods are forgotten.
    private var limit: Int = 1_000

    package init() {}

    package func of(_ workload: WorkloadID, in namespace: String) -> [String] {
        names[Key(namespace: namespace, workload: workload)] ?? []
    }

    package mutating func note(_ pod: PackedJSON, of owner: WorkloadID, in namespace: String, among loads: NodeLoads) {
        let isReady: Bool? = pod["status"]?["conditions"]?.elements?.contains {
            $0.string(at: "type") == "Ready" && $0.string(at: "status") == "True"
        }
        let label: String = owner.kind == .replicaSet ? "pod-template-hash" : "controller-revision-hash"
        guard isReady == true, let name = pod.string(at: "metadata", "labels", label) else { return }
        let key = Key(namespace: namespace, workload: owner.withoutReplicaSet)
        guard names[key]?.contains(name) != true else { return }
        if names.count >= limit {
            names = names.filter { !loads.pods(of: $0.key.workload, in: $0.key.namespace).isEmpty }
            limit = max(limit, 2 * names.count)
        }
        names[key] = (names[key] ?? []).suffix(Self.mostRevisions - 1) + [name]
    }
}
