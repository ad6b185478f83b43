import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension Ledgers {
    /// The usage since a ledger was last counted, of all pools and model calls that its owner covers. Throws if some of it
    /// is unknown.
    func usage(for owner: LedgerOwner, since ledger: SpendLedger, to now: Timestamp) throws(UnknownUsage) -> [PoolUsage]
    {
        let start: Timestamp = ledger.countedThrough ?? now
        let end = min(now, ledger.spec.end ?? now)
        guard start <= end else { return [] }
        var count = UsageCount(
            self, for: owner, isFirst: ledger.status.through == nil, from: start, to: end, at: try pricing(for: owner))
        // The store shows a change before the history has the earlier owners, and the new ones would pay for all the time before it.
        for pool in pools(of: owner) {
            context.cluster.pools.waitForHandlers()
            try count.add(pool)
        }
        context.cluster.pools.waitForHandlers()
        for deleted in history?.deletedPools ?? [] { try count.add(deleted) }
        return count.usage + modelUsage(for: owner, from: start, to: end)
    }

    /// What the pods that a ledger's owner covers have cost since the ledger was counted, and will cost.
    func podUsage(for owner: LedgerOwner, since ledger: SpendLedger, in snapshot: Snapshot) throws(NotReady) -> PodUsage
    {
        try withDeletedNamespaces(snapshot).podUsage(
            for: ledger.status, of: owner.policy.flatMap { context.cluster.compiledPolicy($0) },
            since: ledger.countedThrough ?? snapshot.now)
    }

    private func withDeletedNamespaces(_ snapshot: Snapshot) -> Snapshot {
        snapshot.withLabels(ofDeletedNamespace: { history?.pastLabels(ofNamespace: $0).last?.labels })
    }

    private func pricing(for owner: LedgerOwner) throws(UnknownUsage) -> PoolPricing {
        let prices = context.cluster.prices(at: context.now())
        if let known = prices.currency, known != owner.currency {
            throw UnknownUsage(description: "the budget is in \(owner.currency), but the PriceBook is in \(known)")
        }
        return PoolPricing(prices: prices, known: knownPrices(in: owner.currency, at: context.now()))
    }

    /// Including the namespaces that the budget may have covered under their earlier labels.
    private func pools(of owner: LedgerOwner) -> some Sequence<GPUNodePool> {
        context.cluster.pools(inNamespacesOf: owner.policy.flatMap { context.cluster.compiledPolicy($0) }) {
            namespace in
            history?.pastLabels(ofNamespace: namespace).isEmpty == false
        }
    }

    /// The same amounts for each payer as `usage` has for pools, from the running totals.
    private func poolRates(
        of policy: CompiledPolicy, _ owner: LedgerOwner, during period: ClosedRange<Timestamp>, in running: RunningSpend
    ) throws(UnknownUsage) -> SpendRates {
        let pricing: PoolPricing = try pricing(for: owner)
        let basis = RunningSpend.Basis(policy: policy, prices: pricing.prices, knownPrices: pricing.known)
        return try running.rates(on: basis, during: period) {
            Set(pools(of: owner).map(\.key)).union((history?.deletedPools ?? []).map(\.pool.key))
        } count: { key, period throws(UnknownUsage) in
            var count = UsageCount(
                self, for: owner, isFirst: false, from: period.lowerBound, to: period.upperBound, at: pricing)
            if let pool = context.cluster.pools.store[key]?.value { try count.add(pool) }
            for deleted in history?.deletedPools ?? [] where deleted.pool.key == key { try count.add(deleted) }
            return count.usage
        }
    }

    private func modelUsage(for owner: LedgerOwner, from start: Timestamp, to end: Timestamp) -> [PoolUsage] {
        let policy = owner.policy.map { context.cluster.compiledPolicy($0) }
        return modelCosts?.usage(from: start, to: end) { agent, namespace in
            // Without a policy, this is the cluster-wide ledger, which covers everything.
            policy.map { $0.map { context.cluster.covers($0, callsOf: agent, in: namespace) } ?? false } ?? true
        } ?? []
    }

    /// A snapshot with the spend to date of all budgets that cover a request's targets: the ledgers plus the usage since they were
    /// written.
    ///
    /// A ledger that has not been counted for too long is left as it is, and the gate then treats its spend as unknown.
    func addingRecentSpend(to snapshot: Snapshot, for request: ChangeRequest) -> Snapshot {
        let now: Timestamp = snapshot.now
        let running: RunningSpend = running ?? RunningSpend()
        guard
            request.changes.contains(where: {
                ($0.kind == .gpuNodePool && $0.operation == .apply)
                    || context.cluster.policySetNow.workloadKinds.mayRunPods($0.kind)
            })
        else {
            return snapshot
        }
        var updated: [SpendLedger] = []
        var unknown: [String: String] = [:]
        for policy in snapshot.policies.policies {
            guard let owner = LedgerOwner(policy), let budget = owner.budget, let zone = owner.zone,
                budget.maxDaily != nil || budget.maxMonthly != nil, covers(policy, request),
                let identity = owner.identity(at: now),
                case .ledger(var ledger) = context.cluster.ledgerCache[identity],
                let through = ledger.status.through, through + SpendBook.freshness >= now
            else { continue }
            do {
                let start: Timestamp = ledger.countedThrough ?? now
                let pools: SpendRates = try poolRates(of: policy, owner, during: start...max(start, now), in: running)
                let pods: [PoolUsage] = try withDeletedNamespaces(snapshot).podRates(
                    for: ledger.status, of: policy, since: start)
                let usage: [PoolUsage] =
                    pools.usage + pods + SpendRates(modelUsage(for: owner, from: start, to: now)).usage
                ledger.status.accounts = running.accountsByPayer(of: ledger, zone: zone, per: budget.division)
                ledger.status = SpendMeter.advanced(
                    ledger.status, of: ledger.spec, by: usage, to: now, zone: zone, per: budget.division)
                owner.recordTeams(in: &ledger.status)
                // Model call costs are dated slightly in the future, so that every ledger counts them. Admissions
                // include them immediately.
                let reported = modelUsage(for: owner, from: now.withoutFraction + .seconds(1), to: now + .seconds(600))
                ledger.status = SpendMeter.anticipating(reported, in: ledger.status, zone: zone)
                // If the cache does not show a pool's latest admission yet, keep the earlier `through`, so that the
                // gate charges its cost from the last time that is certain.
                if lock.assumed.hasPools { ledger.status.through = through }
                updated.append(ledger)
            } catch {
                unknown[policy.name] = "\(error)"
            }
        }
        return snapshot.with(snapshot.spend.with(updated, unknown: unknown))
    }

    /// Plans a request on a new snapshot, with the spend to date.
    func evaluate(_ request: ChangeRequest, at now: Timestamp) throws(NotReady) -> GateInput {
        try addingRecentSpend(to: try lock.assumed.snapshot(for: request.uid, at: now), for: request).evaluate(request)
    }

    private func covers(_ policy: CompiledPolicy, _ request: ChangeRequest) -> Bool {
        request.changes.contains { change in
            if change.kind == .grant {
                let kinds: WorkloadKinds = context.cluster.policySetNow.workloadKinds
                return policy.countsPods(in: request.namespace, labels: request.namespaceLabels, kinds)
            }
            return (change.kind == .gpuNodePool || context.cluster.policySetNow.workloadKinds.mayRunPods(change.kind))
                && policy.covers(
                    change.kind, labels: change.labels, namespace: request.namespace,
                    namespaceLabels: request.namespaceLabels)
        }
    }
}

extension SpendLedger {
    /// Where its next count begins.
    fileprivate var countedThrough: Timestamp? { [status.through, spec.start].compactMap(\.self).max() }
}
