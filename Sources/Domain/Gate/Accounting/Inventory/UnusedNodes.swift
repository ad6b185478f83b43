import InterlockAPI
import KubeCore

/// Autoscaled accelerator nodes that have never had a pod, and the pods for which they were probably launched.
///
/// No autoscaler records its reason, so their cost is only assumed. A node is charged when it has left, because until then
/// a pod can still arrive and pay for its start.
struct UnusedNodes: Sendable {
    /// A pod for which the scheduler has found no node.
    struct Waiter: Sendable {
        let namespace: String
        /// The pod, followed by its owners.
        var chain: [WorkloadID]
        let template: PodTemplate
        var from: Timestamp
        var until: Timestamp?

        fileprivate func mayHaveLaunched(_ node: ClusterNode) -> Bool {
            let selection: NodeSelection = template.set.placement.selection
            return node.createdAt.map { from <= $0 && $0 <= (until ?? $0) + NodeTenants.launchTime } == true
                && !selection.isTooLarge
                && selection.tolerates(node.taints, requesting: Set(template.set.devices.resources.keys))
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
        guard present.removeValue(forKey: node.node.name) != nil else { return }
        let all: [Waiter] = pending.values.sorted { $0.from < $1.from } + waiters
        if let cause = all.last(where: { $0.mayHaveLaunched(node.node) }) { gone.append((node, cause)) }
    }

    mutating func forget(endedBefore time: Timestamp) {
        gone.removeAll { $0.node.deletedAt ?? time <= time }
        let oldest: Timestamp = present.values.compactMap(\.node.createdAt).reduce(time, min)
        waiters.removeAll { ($0.until ?? time) + NodeTenants.launchTime < oldest }
    }

    /// What each node costs in all that the pods of a namespace have launched in vain. `leftAt` is nil while it exists.
    func costs(in namespace: String, prices: PriceTable, at now: Timestamp)
        -> [(chain: [WorkloadID], leftAt: Timestamp?, cost: Money)]
    {
        let candidates: [KnownNode] = waiters.contains { $0.namespace == namespace } ? Array(present.values) : []
        let existing: [(node: KnownNode, cause: Waiter)] = candidates.compactMap { known in
            waiters.last { $0.mayHaveLaunched(known.node) }.map { (known, $0) }
        }
        return (gone + existing).compactMap { known, cause in
            guard cause.namespace == namespace, let created = known.node.createdAt, let emptyTime = known.emptyTime,
                let hourly = prices.hourly(ofWhole: known.node.machine)
            else { return nil }
            let end: Timestamp = known.deletedAt ?? max(now, created + emptyTime)
            let seconds: Int64 = min(end, created + NodeTenants.launchTime + emptyTime).second - created.second
            return (cause.chain, known.deletedAt, hourly.scaled(by: max(0, seconds), over: 3_600))
        }
    }
}
