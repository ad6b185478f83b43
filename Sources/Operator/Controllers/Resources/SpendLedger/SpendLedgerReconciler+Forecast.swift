import Gate
import InterlockAPI
import KubeCore

/// The forecast of a ledger. Clients only sum its components, so it must already include the closings of all budgets.
extension SpendLedgerReconciler {
    /// Stores the forecast with its parts. An update that could not count keeps the last one.
    func storeForecast(in update: inout LedgerUpdate) {
        let owner = update.owner
        let now = update.now
        if owner.policy == nil { update.status.ungoverned = update.ledger.isOver(at: now) ? nil : ungoverned() }
        guard let usage = update.usage, let start = update.status.through, let end = update.ledger.spec.end else {
            return
        }
        let prices = context.cluster.prices(at: now)
        let pools = context.cluster.pools(coveredBy: owner.policy.flatMap { context.cluster.compiledPolicy($0) })
        var forecast = SpendForecast(usage, from: start, until: end)
        let unpriced: [GPUNodePool] = pools.filter {
            !forecast.includes($0.key)
                && PoolUsage(forecasting: $0.status, of: $0.key, from: now, until: end, at: prices) == nil
        }
        let closable: [GPUNodePool] = pools.filter { $0.status.isClosable && forecast.includes($0.key) }
        for policy in context.cluster.policySetNow.policies {
            guard policy.enforcement == .enforce, let budget = policy.spec?.budget, budget.chargesRunning,
                let zone = policy.budgetZone, closable.contains(where: { context.cluster.covers($0, policy) }),
                let count = currentCount(of: policy, for: update, until: end)
            else { continue }
            var closed = SpendForecast(count.usage, from: start, until: end)
            closed.close(
                context.cluster.pools(coveredBy: policy), under: budget, ledger: count.status.ofNodes, zone: zone,
                prices: prices)
            forecast.limit(to: closed)
        }
        forecast.store(in: &update.status, unpriced: unpriced.map(\.key))
        let limit = update.status.budget
        update.status.setBudget(limit)
    }

    /// A budget's ledger, counted until the time of the update; nil if it has no effect on that update or is unknown.
    ///
    /// The stored ledger is up to a minute older, and its forecast would disagree with this one.
    private func currentCount(
        of policy: CompiledPolicy, for update: LedgerUpdate, until end: Timestamp
    ) -> (status: SpendLedgerStatus, usage: [PoolUsage])? {
        if update.owner.policy == policy.name { return (update.status, update.usage ?? []) }
        let now = update.now
        guard let owner = LedgerOwner(policy), let zone = owner.zone, let identity = owner.identity(at: now),
            case .ledger(let ledger) = context.cluster.ledgerCache[identity], ledger.status.through != nil,
            // Without this condition, every budget would count the pools of all overlapping budgets every minute.
            update.owner.policy == nil || ledger.status.closings.contains(where: { $0.at != nil }),
            let past = try? ledgers.usage(for: owner, since: ledger, to: now)
        else { return nil }
        let usage = past + ledgers.expectedUsage(for: owner, until: end, from: now)
        var status = SpendMeter.advanced(
            ledger.status, of: ledger.spec, by: usage, to: now, zone: zone, per: owner.budget?.division ?? .policy)
        owner.recordTeams(in: &status)
        return (status, usage)
    }

}
