import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// The only source of the gate's and the meters' input.
extension ClusterCache {
    /// Throws unless the caches of Interlock's own kinds are current, because every admission needs all of them.
    ///
    /// - Parameters:
    ///   - uid: of the requesting object, whose own reservation does not count against it.
    ///   - complete: adds the admissions that the caches do not show yet.
    func snapshot(for uid: String? = nil, at now: Timestamp, _ complete: (inout Commitments) -> Void = { _ in })
        throws(NotReady) -> Snapshot
    {
        try requireOwnKinds()
        // The policies come first: the kinds that they need are marked as unread before they are published.
        let (policies, prices) = (policySetNow, prices(at: now))
        var commitments: Commitments = commitments(without: uid)
        complete(&commitments)
        return Snapshot(
            GateContext(
                policies: policies, prices: prices, commitments: commitments, spend: spendBookNow,
                signers: signerFilesNow, now: now))
    }

    /// For reports, which go on while a cache of Interlock's own kinds is behind. Unread workloads are still marked.
    func lastKnownSnapshot(at now: Timestamp) -> Snapshot {
        Snapshot(
            GateContext(
                policies: policySetNow, prices: prices(at: now), commitments: commitments(without: nil), now: now))
    }

    /// For what needs no total and must never wait, such as a halt or a scale-down. Workloads are unknown in it.
    func lastKnownRules(at now: Timestamp) -> GateContext {
        GateContext(
            policies: policySetNow, prices: prices(at: now), commitments: committed.commitments().withoutWorkloads,
            spend: .nothingSpent, signers: signerFilesNow, now: now)
    }

    /// The same for checks that admit nothing, and are skipped while a cache is behind.
    func currentRules(at now: Timestamp) -> GateContext? { notReadyReason() == nil ? lastKnownRules(at: now) : nil }

    /// For code that reads agents, tasks or policies to build the request for a snapshot.
    func requireOwnKinds() throws(NotReady) {
        if let reason = notReadyReason() { throw NotReady(because: reason) }
    }

    /// The end of a workload depends on its lease, its grant and halts, but not on prices or pools.
    func requireKindsForEnds() throws(NotReady) {
        if let reason = notReadyReason(among: [ledgers, tasks, policies, namespaces, agents]) ?? workloadLedger.problem
        {
            throw NotReady(because: reason)
        }
    }

    /// Nil while costs are unknown, which delays no end.
    func snapshotForEnds(at now: Timestamp) -> Snapshot? {
        do throws(NotReady) { return try snapshot(at: now) } catch { return nil }
    }

    /// What is admitted and reserved, with the workloads.
    ///
    /// - Parameter uid: of a task whose own reservations are left out.
    private func commitments(without uid: String?) -> Commitments {
        var commitments = committed.commitments(without: uid)
        // A reservation ends only after the inventory shows its workload, so the ledger is read first.
        let ledger = workloadLedger.current
        let existing = workloads.existing
        if let ledger {
            (commitments.workloads, commitments.increases) = (ledger.status.workloads, ledger.status.increases)
            commitments.operations = ledger.status.operations
            (commitments.leases, commitments.grantPeriods) = (ledger.status.leases, ledger.status.grants)
        }
        for task in tasks.store.objects(index: TaskIndex.grant, value: TaskIndex.earlierGrants).compactMap(\.value) {
            if let grant = task.status.grant { commitments.grantPeriods.append(GrantPeriod(of: grant, in: task.key)) }
        }
        let granted: [AgentTask] = openGrants
        commitments.grants = granted.compactMap { task in task.status.grant.flatMap { GrantReserve($0, of: task.key) } }
        for task in granted where task.status.grant?.stoppedAt == nil && !task.spec.suspend {
            commitments.runningGrants[task.key] = task.status.grant
        }
        commitments.existing = existing
        (commitments.machines, commitments.nodeLoads) = (existing.machines, workloads.nodeLoads)
        for namespace in Set(commitments.workloads.map(\.namespace) + commitments.existing.namespaces).union(
            commitments.operations.map(\.namespace) + granted.map(\.key.namespace))
        {
            commitments.namespaceLabels[namespace] = labels(ofNamespace: namespace)
        }
        return commitments
    }

    /// Why the caches cannot be used for admissions now; nil if they can.
    func notReadyReason() -> String? { notReadyReason(among: caches) ?? unreadableMessage }

    func notReadyReason(among caches: [any Syncing]) -> String? {
        for cache in caches {
            guard cache.hasSynced, let silence = cache.sinceLastContact else {
                return "waiting until \(cache.name) have been fully synced; nothing is admitted until then"
            }
            if silence > staleAfter {
                return
                    "\(cache.name) were last confirmed \(silence.components.seconds) s ago; nothing is admitted until the API server confirms them again"
            }
        }
        return nil
    }
}
