import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension Ledgers {
    /// The times during which a budget covered a pool, by the labels that the pool and its namespace had. A pool that
    /// moves to another budget counts for the first one until then, and for the second one from then on.
    func spans(
        of owner: LedgerOwner, counting pool: GPUNodePool, _ pastStates: [PoolHistory.PastState], from start: Timestamp,
        to end: Timestamp
    ) -> [Range<Timestamp>] {
        guard start < end else { return [] }
        guard let policy = owner.policy.flatMap({ context.cluster.compiledPolicy($0) }) else { return [start..<end] }
        let namespace = pool.metadata.namespace
        let pastLabels = history?.pastLabels(ofNamespace: namespace) ?? []
        let changes = pastStates.map(\.until) + pastLabels.map(\.until)
        let edges = [start] + Set(changes.filter { start < $0 && $0 < end }).sorted() + [end]
        var spans: [Range<Timestamp>] = []
        for (from, until) in zip(edges, edges.dropFirst()) {
            let namespacePast = pastLabels.first { from < $0.until }
            let isCounted = policy.covers(
                .gpuNodePool, labels: pastStates.first { from < $0.until }?.labels ?? pool.metadata.labels,
                namespace: namespace,
                namespaceLabels: namespacePast.map(\.labels) ?? context.cluster.labels(ofNamespace: namespace))
            guard isCounted else { continue }
            if let last = spans.last, last.upperBound == from {
                spans[spans.count - 1] = last.lowerBound..<until
            } else {
                spans.append(from..<until)
            }
        }
        return spans
    }

    /// The expected usage until `end` of the pools that a budget covers, for its forecast. Pools without a price are
    /// left out.
    func expectedUsage(for owner: LedgerOwner, until end: Timestamp, from now: Timestamp) -> [PoolUsage] {
        guard now < end else { return [] }
        let (policy, prices) = (
            owner.policy.flatMap { context.cluster.compiledPolicy($0) }, context.cluster.prices(at: now)
        )
        return context.cluster.pools(coveredBy: policy).compactMap { pool in
            PoolUsage(forecasting: pool.status, of: pool.key, from: now, until: end, at: prices)
        }
    }
}
