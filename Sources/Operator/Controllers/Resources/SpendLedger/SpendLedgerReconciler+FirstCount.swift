import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension SpendLedgerReconciler {
    func withEarlierAccounts(_ ledger: SpendLedger, for owner: LedgerOwner) -> SpendLedger {
        guard let policy = owner.policy.flatMap({ context.cluster.compiledPolicy($0) }) else { return ledger }
        return context.withEarlierAccounts(ledger, for: policy)
    }
}

extension ControllerContext {
    /// Seeds a budget's new ledger with this month's accounts for its pools and pods from the cluster-wide ledger. Those were
    /// measured while the nodes ran. Reconstructing them later would use the admitted node counts, and could exhaust a
    /// new budget on its first day.
    ///
    /// Budgets per agent or task do reconstruct the past, because the cluster-wide ledger merges those accounts too
    /// early. A budget that charges for running nodes never does, because admitted sizes say nothing about its usage.
    /// In another time zone, it treats the UTC month and day as its own.
    func withEarlierAccounts(_ ledger: SpendLedger, for policy: CompiledPolicy) -> SpendLedger {
        guard ledger.status.through == nil, let budget = policy.spec?.budget,
            [.policy, .team, .namespace].contains(budget.division) || budget.chargesRunning,
            let clusterLedger = clusterLedger(like: ledger.spec, inAnyZone: budget.chargesRunning)
        else { return ledger }
        let (kinds, existing) = (cluster.policySetNow.workloadKinds, cluster.workloads.existing)
        var filled = ledger
        filled.status.through = clusterLedger.status.through
        filled.status.accounts = clusterLedger.status.accounts.filter { account in
            let namespaceLabels = cluster.labels(ofNamespace: account.namespace)
            if let workload = WorkloadID(account: account.pool) {
                return policy.countsPods(in: account.namespace, labels: namespaceLabels, kinds)
                    && policy.selects(existing.labels(of: workload, in: account.namespace) ?? [:])
            }
            let pool = cluster.pools.store[ObjectKey(namespace: account.namespace, name: account.pool)]?.value
            return policy.covers(
                .gpuNodePool, labels: pool?.metadata.labels ?? [:], namespace: account.namespace,
                namespaceLabels: namespaceLabels)
        }
        if clusterLedger.spec.start != ledger.spec.start, let through = filled.status.through,
            let zone = policy.budgetZone
        {
            let (theirs, ours) = (
                BudgetWindow.containing(through, kind: .day, zone: FixedOffset.utc),
                BudgetWindow.containing(through, kind: .day, zone: zone)
            )
            for (index, account) in filled.status.accounts.enumerated() where account.day?.since == theirs.start {
                filled.status.accounts[index].day?.since = ours.start
            }
        }
        return filled
    }

    /// The whole cluster's ledger for the same period, if it has counted some of it and each account still belongs to
    /// one pool. If the clock was set back, it can be ahead: a new ledger would then count nothing until that time.
    private func clusterLedger(like spec: SpendLedgerSpec, inAnyZone: Bool) -> SpendLedger? {
        guard let start = spec.start else { return nil }
        let tolerance = Duration.seconds(inAnyZone ? 86_400 : 0)
        for object in cluster.ledgers.store.objects {
            guard case .ledger(let ledger) = cluster.ledgerCache[object.key.name], ledger.spec.policy == nil,
                ledger.spec.currency == spec.currency, let other = ledger.spec.start,
                max(start, other) - min(start, other) <= tolerance, inAnyZone || ledger.spec.end == spec.end,
                let through = ledger.status.through, start <= through, through <= now()
            else { continue }
            return ledger.status.accounts.allSatisfy { !$0.pool.isEmpty && !$0.namespace.isEmpty } ? ledger : nil
        }
        return nil
    }
}
