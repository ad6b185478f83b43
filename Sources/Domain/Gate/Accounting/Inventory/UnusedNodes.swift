import InterlockAPI
import KubeCore

/// Autoscaled accelerator nodes that have never had a pod, and the pods for which they were probably launched.
///
/// No autoscaler records its reason, so their cost is only assumed. A node is charged once it has left or its launch time is over,
/// because until then a pod can still arrive and pay for its start.
struct UnusedNodes: Sendable {
    /// A pod for which the scheduler has found no node.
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
        guard present.removeValue(forKey: node.node.name) != nil else { return }
        if let cause = cause(of: node) { gone.append((node, cause)) }
    }

    private func cause(of node: KnownNode) -> Waiter? {
        waiters.last { $0.mayHaveLaunched(node) }
            ?? pending.values.filter { $0.mayHaveLaunched(node) }.max { $0.from < $1.from }
    }

    mutating func forget(endedBefore time: Timestamp) {
        gone.removeAll { $0.node.deletedAt ?? time <= time }
        let oldest: Timestamp = present.values.compactMap(\.node.createdAt).reduce(time, min)
        waiters.removeAll { ($0.until ?? time) + NodeTenants.launchTime < oldest }
    }

    /// For each node that the pods of a namespace have launched in vain: what to charge for a period, and what is left after it.
    func costs(in namespace: String, during period: ClosedRange<Timestamp>, prices: PriceTable, at now: Timestamp)
        -> [(chain: [WorkloadID], due: Money, later: Money)]
    {
        let hasWaiters: Bool =
            waiters.contains { $0.namespace == namespace } || pending.keys.contains { $0.namespace == namespace }
        let existing: [(node: KnownNode, cause: Waiter)] = (hasWaiters ? present : [:]).values.compactMap { known in
            cause(of: known).map { (known, $0) }
        }
        return (gone + existing).compactMap { known, cause in
            guard cause.namespace == namespace, let created = known.node.createdAt, let emptyTime = known.emptyTime,
                let hourly = prices.hourly(ofWhole: known.node.machine)
            else { return nil }
            let launched: Timestamp = created + NodeTenants.launchTime
            let end: Timestamp = min(
                known.deletedAt ?? max(now, created + emptyTime), max(launched, cause.until ?? now) + emptyTime)
            func cost(until time: Timestamp) -> Money {
                hourly.scaled(by: max(0, min(time, end).second - created.second), over: 3_600)
            }
            func charged(at time: Timestamp) -> Money {
                time < min(known.deletedAt ?? launched, launched) ? .zero : cost(until: time)
            }
            let sum: Money = charged(at: period.upperBound)
            return (cause.chain, sum - charged(at: period.lowerBound), cost(until: end) - sum)
        }
    }
}
