import Gate
import InterlockAPI
import KubeCore

/// Gives notice where the provider chooses the nodes, by delaying the smaller size.
///
/// Such a provider drains nodes as soon as it gets the size. Any node can be among them, so the pods of all nodes get the
/// notice, and the status lists the busiest nodes as the worst case.
package struct DelayedShrink: Sendable {
    /// One node that must go, whichever the provider chooses.
    private struct Surplus {
        let machine: Fleet.Machine
        let notice: Duration
        /// Set while the node is still admitted.
        var end: ForeseenEnd?
    }

    private let machines: [Fleet.Machine]
    private let spec: GPUNodePoolSpec
    private let written: Int
    private let terms: RemovalTerms
    private let now: Timestamp

    /// Nil if the provider is not about to remove a node.
    ///
    /// - Parameter written: the size that the provider has now.
    package init?(
        of machines: [Fleet.Machine], admitted spec: GPUNodePoolSpec, written: Int, terms: RemovalTerms,
        at now: Timestamp
    ) {
        self.machines = machines.filter { !$0.isDraining }
        self.spec = spec
        self.written = written
        self.terms = terms
        self.now = now
        guard min(spec.desiredReplicas, terms.foreseen?.size ?? .max) < min(written, self.machines.size) else {
            return nil
        }
    }

    package var nodesToRead: Set<String> { Set(machines.compactMap(\.node)) }

    /// The busy nodes that the provider may drain, and the size that it can get now.
    ///
    /// - Parameter earlier: the result of the previous time.
    package func step(with pods: [String: NodePods], after earlier: [LeavingNode]) -> (
        leaving: [LeavingNode], size: Int
    ) {
        let busy = surplus(with: pods).filter { !$0.machine.pods(in: pods).isEmpty }
        // A notice is for the pool and not for one node, so pods that come and go do not start it again.
        let running = earlier.filter { $0.isChosenByProvider == true }.map { ($0.since, $0.noticeUntil) }
            .sorted { ($0.1?.microseconds ?? .max, $0.0) < ($1.1?.microseconds ?? .max, $1.0) }
        let kept = Array(running.suffix(min(busy.count, Departures.maximumChosen)))
        var leaving: [LeavingNode] = []
        var size = max(0, spec.desiredReplicas)
        for (index, surplus) in busy.enumerated() {
            // The nodes that the status has no room for share the notice of the last one.
            let place = min(index, Departures.maximumChosen - 1)
            let node = entry(surplus, pods, after: kept.indices.contains(place) ? kept[place] : nil)
            if index == place { leaving.append(node) }
            if surplus.end == nil, node.drainAt.map({ $0 > now }) ?? true { size += surplus.machine.size }
        }
        return (leaving, size)
    }

    private func surplus(with pods: [String: NodePods]) -> [Surplus] {
        let losses = Dictionary(machines.map { ($0.uid, $0.pods(in: pods).loss(at: now)) }) { first, _ in first }
        var rest = machines.sorted {
            let (left, right) = (losses[$0.uid] ?? [], losses[$1.uid] ?? [])
            return left == right ? $0.name < $1.name : right.lexicographicallyPrecedes(left)
        }
        // The provider is removing these already. Leaving out the emptiest keeps the worst case.
        rest.reverse()
        _ = rest.removeSurplus(over: written)
        rest.reverse()
        let (size, stated) = (spec.desiredReplicas, spec.removal?.notice?.duration)
        let unseen = stated ?? GPUNodePoolSpec.defaultNotice
        var found = rest.removeSurplus(over: max(size, terms.approvedSize(at: now) ?? .max)).map {
            Surplus(machine: $0, notice: stated ?? .zero)
        }
        found += rest.removeSurplus(over: size).map { Surplus(machine: $0, notice: unseen) }
        guard let end = terms.foreseen else { return found }
        let notice = stated ?? (end.leasedSince == nil ? unseen : end.notice)
        return found + rest.removeSurplus(over: end.size).map { Surplus(machine: $0, notice: notice, end: end) }
    }

    private func entry(
        _ surplus: Surplus, _ pods: [String: NodePods], after earlier: (since: Timestamp, noticeUntil: Timestamp?)?
    ) -> LeavingNode {
        var node = LeavingNode(surplus.machine, .surplus, surplus.machine.pods(in: pods), since: earlier?.since ?? now)
        node.isChosenByProvider = true
        node.leave(because: surplus.end?.cause ?? terms.cause)
        node.admittedUntil = surplus.end?.at
        if let halt = terms.halt {
            node.heldBy = surplus.end == nil ? halt : nil
            return node
        }
        let noticeUntil = earlier?.noticeUntil ?? now + surplus.notice
        node.noticeUntil = noticeUntil
        node.drainAt = max(noticeUntil, surplus.end.map { max($0.at, now + .seconds(1)) } ?? noticeUntil)
        return node
    }
}
