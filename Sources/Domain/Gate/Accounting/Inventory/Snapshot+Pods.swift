import InterlockAPI
import KubeCore

/// What pods have cost. A policy of nil stands for the ledger of the whole cluster.
extension Snapshot {
    /// How long a ledger waits for an unread kind. It then counts on with assumed amounts for the pods, because the
    /// budgets of pools must still close.
    package static let ledgerPatience: Duration = .seconds(300)

    /// Counts every workload, for the ledger to store.
    package func podUsage(for ledger: SpendLedgerStatus, of policy: CompiledPolicy?, since start: Timestamp)
        throws(NotReady) -> PodUsage
    {
        let unread: [UnreadWorkloads] = context.unread(forPodsIn: { context.countsPods(in: $0, for: policy) })
        if policy?.countsPods(policies.workloadKinds) ?? true {
            try unread.filter { !$0.hasLasted(Self.ledgerPatience, at: now) }.requireNone()
        }
        let watchedSince: Timestamp? =
            unread.contains { $0.role == .pods } ? nil : context.commitments.existing.podsWatchedSince
        return PodUsage(for: ledger, of: policy, since: start, watchedSince: watchedSince, in: context)
    }

    /// The same amounts for each payer until now, from the running totals of each namespace.
    package func podRates(for ledger: SpendLedgerStatus, of policy: CompiledPolicy?, since start: Timestamp)
        throws(NotReady) -> [PoolUsage]
    {
        guard policy?.countsPods(policies.workloadKinds) ?? true else { return [] }
        // What was not seen or has no price is assumed from the accounts of single workloads.
        if context.unread(forPodsIn: { context.countsPods(in: $0, for: policy) }).isEmpty,
            let watchedSince = context.commitments.existing.podsWatchedSince, watchedSince.second <= start.second
        {
            let all: [PodCosts] = context.podCosts(of: policy, since: start, slack: .seconds(3_600)).map(\.costs)
            if !all.contains(where: \.hasUnpriced) {
                return all.flatMap { $0.rates.filter { policy?.selects($0.key) ?? true }.flatMap(\.value.usage) }
            }
        }
        return SpendRates(try podUsage(for: ledger, of: policy, since: start).usage).usage
    }

    /// Adds up the namespaces that have changed, so that the next verdict finds their totals ready.
    package func updateTotals() {
        _ = context.allOwnerTrees
        _ = context.podCosts(of: nil, since: now, slack: .seconds(3_600))
    }
}

extension GateContext {
    fileprivate func countsPods(in namespace: String, for policy: CompiledPolicy?) -> Bool {
        policy?.countsPods(in: namespace, labels: commitments.namespaceLabels[namespace], policies.workloadKinds)
            ?? true
    }

    func podCosts(of policy: CompiledPolicy?, since start: Timestamp, slack: Duration)
        -> [(namespace: String, costs: PodCosts)]
    {
        sections { countsPods(in: $0, for: policy) }.map { section, raised in
            (section.namespace, section.costs(since: start, slack: slack, raised: raised, in: self))
        }
    }
}
