import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// Running nodes that have no price in the PriceBooks.
struct MissingPrice: Sendable, Hashable {
    /// False if they are charged their last known price.
    let isUpperBound: Bool
    /// What they are charged, and how to add the price.
    let message: String
}

extension Ledgers {
    /// The last known prices. The ledger of the whole cluster stores them, so that they survive a restart.
    func knownPrices(in currency: String, at now: Timestamp) -> [KnownPrice] {
        let owner = LedgerOwner(clusterIn: currency)
        func stored(in identity: LedgerIdentity?) -> [KnownPrice] {
            guard let identity, case .ledger(let ledger) = context.cluster.ledgerCache[identity] else { return [] }
            return ledger.status.prices
        }
        let month = owner.identity(at: now)
        let prices = stored(in: month)
        // A new month's ledger has no prices until its first count, so fall back to the previous month.
        guard prices.isEmpty, let start = month?.spec.start else { return prices }
        return stored(in: owner.identity(at: start + .seconds(-1)))
    }

    /// The prices for the ledger of the whole cluster to store now.
    func pricesToStore(in currency: String, at now: Timestamp) -> [KnownPrice] {
        let pools: [GPUNodePoolStatus] = context.cluster.pools(inNamespacesOf: nil).map { $0.status }
        return context.cluster.prices(at: context.now())
            .knownPrices(of: pools, keeping: knownPrices(in: currency, at: now))
    }

    /// The currency of the last known prices; nil if there are none. Reads all ledgers.
    var lastKnownCurrency: String? {
        var latest: (through: Timestamp, currency: String)?
        for object in context.cluster.ledgers.store.objects {
            guard case .ledger(let ledger) = context.cluster.ledgerCache[object.key.name],
                !ledger.status.prices.isEmpty, let through = ledger.status.through
            else { continue }
            if let latest, through <= latest.through { continue }
            latest = (through, ledger.spec.currency)
        }
        return latest?.currency
    }

    /// The nodes of an owner's pools that are charged a substitute price now.
    func missingPrices(for owner: LedgerOwner, at now: Timestamp) -> [MissingPrice] {
        let policy = owner.policy.flatMap { context.cluster.compiledPolicy($0) }
        let pricing = PoolPricing(
            prices: context.cluster.prices(at: context.now()), known: knownPrices(in: owner.currency, at: now))
        return context.cluster.pools(coveredBy: policy).flatMap { pricing.missingPrices(of: $0, in: owner.currency) }
    }
}

extension PoolPricing {
    /// One entry for each kind of running node that is charged a substitute price.
    func missingPrices(of pool: GPUNodePool, in currency: String) -> [MissingPrice] {
        guard let admitted = pool.status.admitted else { return [] }
        let running: [GPUNodePoolSpec] =
            admitted.hasMachines ? pool.status.machineGroups.map { $0.spec(in: admitted) } : [admitted]
        return running.compactMap { (nodes: GPUNodePoolSpec) -> MissingPrice? in
            guard case .failure(let problem) = prices.hourly(of: nodes),
                let price = prices.substitute(for: nodes, known: known)
            else { return nil }
            let basis: String = price.isUpperBound ? "an assumed upper bound" : "the last known price"
            let kind: String = nodes.instanceType ?? nodes.gpuClass
            return MissingPrice(
                isUpperBound: price.isUpperBound,
                message: """
                    GPUNodePool \(pool.key) is charged \(basis) of \(price.hourly.text) \(currency) per hour for \
                    \(nodes.sizeText(nodes.desiredReplicas)) of \(kind) (\(problem.message))
                    """)
        }
    }
}
