import Gate
import InterlockAPI
import KubeCore

/// The current pools and prices, for a forecast.
package struct ForecastInput {
    var pools: [GPUNodePool]
    var prices: [PriceBook]
    /// The labels of each namespace; nil if the caller may not read them.
    var namespaces: [String: [String: String]]?
    var workloads: [CountedWorkload] = []

    package init(pools: [GPUNodePool], prices: [PriceBook], namespaces: [String: [String: String]]? = nil) {
        self.pools = pools
        self.prices = prices
        self.namespaces = namespaces
    }

    /// The same with only the pools that a budget counts from now on.
    func counted(under policy: GuardPolicy, by ledger: SpendLedger) -> ForecastInput {
        guard let namespaces else { return counted(by: ledger) }
        let policy = PolicySet.compile(policy)
        var counted = self
        counted.pools = pools.filter { pool in
            let namespace = pool.metadata.namespace
            return policy.covers(
                .gpuNodePool, labels: pool.metadata.labels, namespace: namespace, namespaceLabels: namespaces[namespace]
            )
        }
        counted.workloads = workloads.filter {
            policy.covers(
                $0.kind, labels: $0.labels, namespace: $0.namespace, namespaceLabels: namespaces[$0.namespace])
        }
        return counted
    }

    /// The same with only the pools that the ledger counts.
    func counted(by ledger: SpendLedger) -> ForecastInput {
        let known = Set(ledger.status.accounts.map { ObjectKey(namespace: $0.namespace, name: $0.pool) })
        var counted = self
        counted.pools = pools.filter { pool in
            // A ledger merges old accounts, which then name no pool.
            known.contains(pool.key) || known.contains(ObjectKey(namespace: pool.metadata.namespace, name: ""))
        }
        counted.workloads = workloads.filter { known.contains($0.usage.key) }
        return counted
    }
}

/// The future cost of the current nodes, by the definition of the ledgers' own forecast.
struct CostProjection {
    /// The cost of an agent's nodes in one pool.
    struct Share: Hashable {
        var pool: ObjectKey
        /// Nil if no agent added the nodes.
        var agent: String?
        var amount: ExactAmount
    }

    private(set) var shares: [Share] = []
    /// Pools without a known price. They count as free.
    private(set) var unpriced: [ObjectKey] = []

    /// From the end of the ledger's count to the end of its month; nil if a forecast is not possible.
    init?(after ledger: SpendLedger, _ input: ForecastInput?) {
        guard let start = ledger.status.through, let end = ledger.spec.end else { return nil }
        if start >= end { return }
        guard let input else { return nil }
        let prices = PriceTable(books: input.prices, at: start)
        guard prices.currency == nil || prices.currency == ledger.spec.currency else { return }
        var agents: [ObjectKey: String] = [:]
        for account in ledger.status.accounts {
            guard let agent = account.agent, let task = account.task else { continue }
            agents[ObjectKey(namespace: account.namespace, name: task)] = agent
        }
        for usage in input.workloads.map(\.usage) {
            shares += usage.nodes.map {
                Share(pool: usage.key, agent: $0.agent, amount: $0.amount(from: start, until: end))
            }
        }
        for pool in input.pools {
            guard
                let usage = PoolUsage(forecasting: pool.status, of: pool.key, from: start, until: end, at: prices)
            else {
                unpriced.append(pool.key)
                continue
            }
            shares += usage.nodes.map { nodes in
                let named = nodes.task.flatMap { agents[ObjectKey(namespace: pool.metadata.namespace, name: $0)] }
                return Share(
                    pool: pool.key, agent: nodes.agent ?? named, amount: nodes.amount(from: start, until: end))
            }
        }
    }

    var amount: ExactAmount { shares.reduce(.zero) { $0 + $1.amount } }
}
