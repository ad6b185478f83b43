import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension Ledgers {
    /// The usage since a ledger was last counted, of all pools, pods and model calls that its owner covers. Throws if some of it is unknown.
    ///
    /// - Parameter pods: the result of `podUsage`, if the caller needs it, too.
    func usage(
        for owner: LedgerOwner, since ledger: SpendLedger, to now: Timestamp, pods: PodUsage? = nil
    ) throws(UnknownUsage) -> [PoolUsage] {
        let start = max(ledger.status.through ?? ledger.spec.start ?? now, ledger.spec.start ?? now)
        let end = min(now, ledger.spec.end ?? now)
        guard start <= end else { return [] }
        let prices = context.cluster.prices(at: context.now())
        if let known = prices.currency, known != owner.currency {
            throw UnknownUsage(description: "the budget is in \(owner.currency), but the PriceBook is in \(known)")
        }
        var count = UsageCount(
            self, for: owner, isFirst: ledger.status.through == nil, from: start, to: end, at: prices)
        let policy = owner.policy.flatMap { context.cluster.compiledPolicy($0) }
        // Include namespaces that the budget may have covered under their earlier labels.
        let pools = context.cluster.pools(inNamespacesOf: policy) { namespace in
            history?.pastLabels(ofNamespace: namespace).isEmpty == false
        }
        for pool in pools { try count.add(pool) }
        for deleted in history?.deletedPools ?? [] {
            // If the pool was recreated, the new pool already reports the nodes of both. A pool that references an
            // existing NodePool counts only for its own lifetime, so it is not skipped.
            if let again = context.cluster.pools.store[deleted.pool.key], ProviderNodes.hasMachines(deleted.pool),
                ![deleted.pool, again.value].contains(where: { $0?.status.admitted?.isReference == true })
            {
                continue
            }
            try count.add(deleted)
        }
        return count.usage + modelUsage(for: owner, from: start, to: end)
            + (pods ?? podUsage(for: owner, since: ledger, at: now)).usage
    }

    private func modelUsage(for owner: LedgerOwner, from start: Timestamp, to end: Timestamp) -> [PoolUsage] {
        let policy = owner.policy.map { context.cluster.compiledPolicy($0) }
        return modelCosts?.usage(from: start, to: end) { agent, namespace in
            // Without a policy, this is the cluster-wide ledger, which covers everything.
            policy.map { $0.map { context.cluster.covers($0, callsOf: agent, in: namespace) } ?? false } ?? true
        } ?? []
    }

    /// The spend to date of all budgets that cover a request's targets: the ledgers plus the usage since they were
    /// written.
    ///
    /// A ledger that has not been counted for too long is left as it is, and the gate then treats its spend as unknown.
    func spendBook(for request: ChangeRequest, at now: Timestamp) -> SpendBook {
        let book = context.cluster.spendBookNow
        guard
            request.changes.contains(where: {
                ($0.kind == .gpuNodePool && $0.operation == .apply)
                    || context.cluster.policySetNow.workloadKinds.mayRunPods($0.kind)
            })
        else {
            return book
        }
        var updated: [SpendLedger] = []
        var unknown: [String: String] = [:]
        for policy in context.cluster.policySetNow.policies {
            guard let owner = LedgerOwner(policy), let budget = owner.budget, let zone = owner.zone,
                budget.maxDaily != nil || budget.maxMonthly != nil, covers(policy, request),
                let identity = owner.identity(at: now),
                case .ledger(var ledger) = context.cluster.ledgerCache[identity],
                let through = ledger.status.through, through + SpendBook.freshness >= now
            else { continue }
            do throws(UnknownUsage) {
                // Merge the usage across pools: no budget is per pool, and summing a few accounts is faster than
                // summing thousands.
                let usage = try usage(for: owner, since: ledger, to: now).map {
                    PoolUsage(key: ObjectKey(namespace: $0.key.namespace, name: ""), nodes: $0.nodes)
                }
                for index in ledger.status.accounts.indices { ledger.status.accounts[index].pool = "" }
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
                unknown[policy.name] = error.description
            }
        }
        return book.with(updated, unknown: unknown)
    }

    func gateContext(for request: ChangeRequest, at now: Timestamp) -> GateContext {
        lock.assumed.gateContext(for: request.uid, spend: spendBook(for: request, at: now), at: now)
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
