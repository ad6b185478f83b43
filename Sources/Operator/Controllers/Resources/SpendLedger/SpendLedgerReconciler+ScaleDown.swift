import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension SpendLedgerReconciler {
    /// Scales the pools of an exhausted budget down to their minimum size, if its policy has `ScaleToFloor`. If one
    /// agent or task has exhausted its own limit, only its nodes are removed.
    ///
    /// Assumed spend and model call costs never remove nodes. This runs every minute, so that nodes that a break-glass
    /// admits later are also removed.
    func applyScaleDown(_ update: LedgerUpdate, for owner: LedgerOwner, at now: Timestamp) async throws {
        guard let name = owner.policy, let policy = context.cluster.compiledPolicy(name),
            policy.enforcement == .enforce, owner.budget?.onExhausted == .scaleToFloor
        else { return }
        let exhausted = update.exhaustedByNodes
        if exhausted.isEmpty { return }
        var failure: (any Error)?
        for pool in context.cluster.pools(coveredBy: policy) {
            guard !pool.isDeletionAdmitted,
                // The budget closing already handles such a pool, and reopens it later.
                !(owner.budget?.chargesRunning == true && pool.status.isClosable)
            else { continue }
            do {
                try await applyScaleDown(pool, exhausted, for: owner, by: name, at: now)
            } catch {
                // A failure for one pool does not stop the others.
                failure = failure ?? error
            }
        }
        if let failure { throw failure }
    }

    /// Gives notice to what agents have added to workloads under an exhausted budget, and withdraws it if the budget has
    /// room again. `WorkloadLeaseReconciler` ends them.
    func endWorkloads(_ update: LedgerUpdate, of policy: CompiledPolicy, at now: Timestamp) async throws {
        guard policy.endsWorkloads, update.usage != nil else { return }
        let (exhausted, cluster) = (update.exhaustedByNodes.map(\.scope), context.cluster)
        try await ledgers.updateWorkloads { list in
            var entries: [CountedWorkload] = list.entries.filter { entry in
                entry.endedAt == nil
                    && policy.countsPods(
                        in: entry.namespace, labels: cluster.labels(ofNamespace: entry.namespace),
                        cluster.policySetNow.workloadKinds)
                    && policy.selects(entry.labels)
            }
            for (index, lease) in list.leases.enumerated() where lease.policy == policy.name && lease.endedAt == nil {
                guard
                    let place = entries.firstIndex(where: {
                        $0.namespace == lease.namespace && $0.kind == lease.kind && $0.name == lease.name
                    }), let ending = entries[place].ending(announcedBy: lease, chargedTo: exhausted)
                else {
                    list.leases[index] = LeaseReporter(context: context).canceled(
                        lease, because: "its budget no longer ends it")
                    continue
                }
                entries.remove(at: place)
                (list.leases[index].ending, list.leases[index].confirmedAt) = (ending, now)
            }
            let due: [WorkloadLease] = entries.compactMap { $0.part(chargedTo: exhausted) }.compactMap {
                WorkloadLease(ending: $0, forBudgetOf: policy.name, at: now)
            }
            list.leases += due.prefix(max(0, WorkloadLease.maximumKept - list.leases.count { $0.endedAt == nil }))
        }
    }

    private func applyScaleDown(
        _ pool: GPUNodePool, _ exhausted: [BudgetUse], for owner: LedgerOwner, by policy: String, at now: Timestamp
    ) async throws {
        let due = exhausted.compactMap { use in
            pool.status.scaleDown(exhausted: use.scope, in: pool.metadata.namespace).map { (use, $0) }
        }
        for (index, (use, scaleDown)) in due.enumerated() {
            var scaleDown = scaleDown
            scaleDown.policy = policy
            let written = try await admission.applyScaleDown(
                pool, by: scaleDown,
                message:
                    "\(use.title(in: owner.currency)) in policy \(policy) are spent, and its onExhausted is \(owner.budget?.exhaustion.rawValue ?? "")",
                at: now)
            if written == .unchanged { continue }
            // The next scale-down needs the pool as it is after this write.
            if written == .outdated || index + 1 < due.count {
                throw ControllerError.outdatedRead("GPUNodePool \(pool.key)")
            }
            return
        }
    }
}
