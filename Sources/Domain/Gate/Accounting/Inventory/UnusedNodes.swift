import InterlockAPI
import KubeCore

/// Autoscaled accelerator nodes on which no pod was seen, and the pods for which they were probably launched.
///
/// No autoscaler records its reason, so their cost is only assumed.
struct UnusedNodes: Sendable {
    /// A pod for which the scheduler has found no node, or that is being evicted.
    struct Waiter: Sendable {
        let namespace: String
        /// The pod, followed by its owners.
        var chain: [WorkloadID]
        let template: PodTemplate
        var from: Timestamp
        var until: Timestamp?

        fileprivate func mayHaveLaunched(_ known: KnownNode) -> Bool {
            let node: ClusterNode = known.node
            let selection: NodeSelection = template.set.placement.selection
            return node.createdAt.map { from <= $0 && $0 <= (until ?? $0) + NodeTenants.launchTime } == true
                && !selection.isTooLarge
                && selection.tolerates(known.taints, requesting: Set(template.set.devices.resources.keys))
                && selection.terms.contains { $0.allSatisfy { $0.allows(node.labels[$0.key]) } }
        }
    }

    private static let mostWaiters: Int = 256

    /// Those that still exist.
    var present: [String: KnownNode] = [:]
    private var gone: [(node: KnownNode, cause: Waiter)] = []
    /// Pods that were deleted or found room on an older node, the latest last.
    private var waiters: [Waiter] = []
    /// Those that still wait, as they do if their node never becomes usable.
    var pending: [ObjectKey: Waiter] = [:]

    mutating func add(_ waiter: Waiter) {
        var merged: Waiter = waiter
        let same: Int? = waiters.firstIndex {
            $0.template === waiter.template && $0.namespace == waiter.namespace && $0.chain.last == waiter.chain.last
        }
        if let same { merged.from = min(waiter.from, waiters.remove(at: same).from) }
        waiters = waiters.suffix(Self.mostWaiters - 1) + [merged]
    }

    mutating func remove(_ node: KnownNode) {
        guard present[node.node.name] != nil else { return }
        if let cause = causes.first(where: { $0.node.node.name == node.node.name })?.cause {
            gone.append((node, cause))
        }
        present[node.node.name] = nil
    }

    /// An autoscaler reacts quickly, so a node goes to the pod that began to wait last, unless another recent one has none yet.
    private var causes: [(node: KnownNode, cause: Waiter)] {
        guard !present.isEmpty else { return [] }
        let pods: [Waiter] = (waiters + pending.values).sorted {
            ($0.from, $0.namespace, $0.chain.first?.name ?? "") > ($1.from, $1.namespace, $1.chain.first?.name ?? "")
        }
        let nodes: [KnownNode] = present.values.sorted {
            ($0.node.createdAt?.second ?? 0, $0.node.name) < ($1.node.createdAt?.second ?? 0, $1.node.name)
        }
        var served: Set<Int> = []
        return nodes.compactMap { known in
            guard let created = known.node.createdAt, let latest = pods.firstIndex(where: { $0.mayHaveLaunched(known) })
            else { return nil }
            let unserved: Int? = pods.indices[latest...].first {
                !served.contains($0) && created - pods[$0].from <= NodeTenants.launchTime
                    && pods[$0].mayHaveLaunched(known)
            }
            served.insert(unserved ?? latest)
            return (known, pods[unserved ?? latest])
        }
    }

    mutating func forget(endedBefore time: Timestamp) {
        gone.removeAll { $0.node.deletedAt ?? time <= time }
        let oldest: Timestamp = present.values.compactMap(\.node.createdAt).reduce(time, min)
        waiters.removeAll { ($0.until ?? time) + NodeTenants.launchTime < oldest }
    }

    /// Including the deleted ones.
    func nodes(launchedFor isOwn: (Waiter) -> Bool) -> [(node: KnownNode, cause: Waiter)] {
        let hasWaiters: Bool = waiters.contains(where: isOwn) || pending.values.contains(where: isOwn)
        return (gone + (hasWaiters ? causes : [])).filter { isOwn($0.cause) }
    }

    /// Nil unless a machine can be booting for one of these pods.
    func lastWait(until now: Timestamp, of isOwn: (Waiter) -> Bool) -> Timestamp? {
        (waiters + pending.values).filter(isOwn).map { $0.until ?? now }.filter { now - $0 < NodeTenants.launchTime }
            .max()
    }
}
