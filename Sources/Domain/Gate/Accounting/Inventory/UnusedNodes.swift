import InterlockAPI
import KubeCore

/// Autoscaled accelerator nodes on which no pod was seen, and the pods for which they were probably launched.
///
/// No autoscaler records its reason, so their cost is only assumed. A node is charged once it has left or its launch time is over,
/// because until then a pod can still arrive and pay for its start.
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

    /// What the nodes of one grant cost.
    struct Bill {
        var due: Money = .zero
        /// What is certain to follow after the period.
        var later: Money = .zero
        /// Those that outlast the period.
        var names: [String] = []
    }

    private static let mostNames: Int = 256
    private static let mostWaiters: Int = 256

    /// Those that still exist.
    var present: [String: KnownNode] = [:]
    private var gone: [(node: KnownNode, cause: Waiter?)] = []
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
        gone.append((node, cause(of: node)))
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

    /// - Parameters:
    ///   - earlier: the names in the last bill. A new controller has not seen the pods that launched these nodes.
    ///   - isOwn: whether a pod belongs to the grant.
    func bill(
        during period: ClosedRange<Timestamp>, continuing earlier: [String], _ context: GateContext,
        isOwn: (Waiter) -> Bool
    ) -> Bill {
        let hasWaiters: Bool =
            !present.isEmpty && (waiters.contains(where: isOwn) || pending.values.contains(where: isOwn))
        let existing: [KnownNode] = present.values.filter {
            earlier.contains($0.node.name) || (hasWaiters && cause(of: $0).map(isOwn) == true)
        }
        let deleted: [KnownNode] = gone.filter { earlier.contains($0.node.node.name) || $0.cause.map(isOwn) == true }
            .map(\.node)
        var bill = Bill()
        for known in deleted + existing {
            guard let created = known.node.createdAt, let emptyTime = known.emptyTime,
                let hourly = context.prices.hourly(ofWhole: known.node.machine)
            else { continue }
            // No pod pays for the start of a node that is older than the watch, so there is nothing to wait for.
            let isOlder: Bool = created.second < context.commitments.existing.podsWatchedSince?.second ?? .min
            let launched: Timestamp = isOlder ? created : created + NodeTenants.launchTime
            let end: Timestamp = known.deletedAt ?? max(context.now, created + emptyTime)
            func cost(until time: Timestamp) -> Money {
                hourly.scaled(by: max(0, min(time, end).second - created.second), over: 3_600)
            }
            func charged(at time: Timestamp) -> Money {
                time < min(known.deletedAt ?? launched, launched) ? .zero : cost(until: time)
            }
            let sum: Money = charged(at: period.upperBound)
            bill.due = bill.due + sum - charged(at: period.lowerBound)
            bill.later = bill.later + cost(until: end) - sum
            if known.deletedAt.map({ $0 > period.upperBound }) ?? true { bill.names.append(known.node.name) }
        }
        bill.names = Array(bill.names.sorted().prefix(Self.mostNames))
        return bill
    }
}
