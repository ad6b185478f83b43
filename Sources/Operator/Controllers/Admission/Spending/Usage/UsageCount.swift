import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// Collects what the pools of one ledger's owner used between two times.
struct UsageCount {
    let ledgers: Ledgers
    let owner: LedgerOwner
    /// The ledger has counted nothing yet, so it counts back to the start of its period.
    let isFirst: Bool
    let start: Timestamp
    let end: Timestamp
    private let pricing: PoolPricing
    private let machines: ProviderNodes
    private(set) var usage: [PoolUsage] = []

    init(
        _ ledgers: Ledgers, for owner: LedgerOwner, isFirst: Bool, from start: Timestamp, to end: Timestamp,
        at pricing: PoolPricing
    ) {
        self.ledgers = ledgers
        self.owner = owner
        self.isFirst = isFirst
        self.start = start
        self.end = end
        self.pricing = pricing
        machines = ProviderNodes(ledgers: ledgers)
    }

    mutating func add(_ pool: GPUNodePool) throws(UnknownUsage) {
        let history = ledgers.history
        let begin = begin(of: pool)
        let pastStates = history?.pastStates(of: pool.key) ?? []
        let spans = ledgers.spans(of: owner, counting: pool, pastStates, from: begin, to: end)
        if spans.isEmpty { return }
        let nodes = try machines.nodes(of: pool)
        try add(pool, nodes: nodes, pastStates: pastStates, spans: spans, since: history?.begin(of: pool.key) ?? begin)
    }

    mutating func add(_ deleted: PoolHistory.DeletedPool) throws(UnknownUsage) {
        // If the pool was recreated, the new pool already reports the nodes of both. A pool that references an
        // existing NodePool counts only for its own lifetime, so it is not skipped.
        if let again = ledgers.context.cluster.pools.store[deleted.pool.key], ProviderNodes.hasMachines(deleted.pool),
            ![deleted.pool, again.value].contains(where: { $0?.status.admitted?.isReference == true })
        {
            return
        }
        let begin = begin(of: deleted.pool)
        let spans = ledgers.spans(
            of: owner, counting: deleted.pool, deleted.pastStates, from: begin, to: min(deleted.at, end))
        if spans.isEmpty { return }
        let nodes = machines.lastNodes(of: deleted.pool)
        try add(deleted.pool, nodes: nodes, pastStates: deleted.pastStates, spans: spans, since: deleted.begun ?? begin)
    }

    /// - Parameters:
    ///   - nodes: nil for a pool without a provider, whose admitted number of nodes counts.
    ///   - first: when the first nodes were admitted.
    private mutating func add(
        _ pool: GPUNodePool, nodes: MachineLifetimes?, pastStates: [PoolHistory.PastState],
        spans: [Range<Timestamp>],
        since first: Timestamp
    ) throws(UnknownUsage) {
        let nodes = nodes?.priced(by: pricing)
        for span in spans {
            if let nodes {
                usage.append(
                    try pricing.usage(
                        of: pool, nodes: nodes, pastStates: pastStates, from: span.lowerBound, to: span.upperBound))
            } else {
                usage.append(
                    try pricing.usage(
                        of: pool, pastStates: pastStates, from: max(span.lowerBound, first), to: span.upperBound))
            }
        }
    }

    /// The earliest time that a first count goes back to: the pool's creation, unless the API server's clock is ahead.
    /// A pool that takes over nodes pays for them only from its admission.
    private func begin(of pool: GPUNodePool) -> Timestamp {
        if pool.status.admitted?.isReference == true, let since = pool.status.admittedBy.flatMap({ $0.since ?? $0.at })
        {
            return max(start, since)
        }
        guard isFirst, let created = pool.metadata.created, created <= ledgers.context.now() else { return start }
        return max(start, created)
    }
}

extension ObjectMeta {
    fileprivate var created: Timestamp? { creationTimestamp.flatMap { Timestamp(parsing: $0) } }
}
