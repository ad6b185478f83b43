import Gate
import InterlockAPI
import KubeCore
import Synchronization

/// Caches the usage of pools in which nothing has changed. Each verdict needs the usage of all pools in its budgets,
/// and most of them cost the same as at the previous verdict.
final class SteadyUsage: Sendable {
    /// All inputs to the usage of a pool that has no earlier owners; the cache key.
    struct Facts: Sendable {
        let key: ObjectKey
        private let uid: String
        private let version: String
        fileprivate let machines: MachineLifetimes
        fileprivate let prices: PriceTable

        init(of pool: GPUNodePool, machines: MachineLifetimes, prices: PriceTable) {
            (key, uid, version) = (pool.key, pool.metadata.uid, pool.metadata.resourceVersion)
            (self.machines, self.prices) = (machines, prices)
        }

        fileprivate func isSame(as other: Facts) -> Bool {
            !version.isEmpty && version == other.version && uid == other.uid && prices.isSame(as: other.prices)
                && machines == other.machines
        }
    }

    private struct Entry: Sendable {
        let facts: Facts
        let start: Timestamp
        /// The next change of any price; nil if there is none.
        let end: Timestamp?
        let nodes: [NodeCostInterval]
    }

    // A mutex: verdicts and ledgers count at the same time.
    private let entries = Mutex<[ObjectKey: Entry]>([:])

    /// Nil if the usage has to be computed.
    func usage(with facts: Facts, during time: Range<Timestamp>) -> PoolUsage? {
        guard let entry = entries.withLock({ $0[facts.key] }), entry.start <= time.lowerBound,
            time.upperBound <= entry.end ?? time.upperBound, entry.facts.isSame(as: facts)
        else { return nil }
        var nodes = entry.nodes
        for index in nodes.indices { (nodes[index].from, nodes[index].until) = (time.lowerBound, time.upperBound) }
        return PoolUsage(key: facts.key, nodes: nodes)
    }

    /// Caches the usage, unless a node was added or removed, or a price changed, after the start of `time`.
    func remember(_ usage: PoolUsage, with facts: Facts, during time: Range<Timestamp>) {
        let (start, end) = (time.lowerBound, facts.prices.nextChange(after: time.lowerBound))
        let events = facts.machines.nodes.flatMap(\.times) + [facts.machines.watched ?? start]
        guard !time.isEmpty, time.upperBound <= end ?? time.upperBound, events.allSatisfy({ $0 <= start })
        else { return }
        entries.withLock { $0[facts.key] = Entry(facts: facts, start: start, end: end, nodes: usage.nodes) }
    }

    /// Call this when a pool changes or is deleted, to free its memory.
    func forget(_ pool: ObjectKey) { entries.withLock { $0[pool] = nil } }
}
