import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging

/// Maintains the reservations and payers of workloads that admitted changes have scaled up, and the recent increases.
///
/// Tasks can be deleted, and workloads have no Interlock status, so the list is stored in a ledger, which only the
/// controller writes. An entry is written before the admission, with the resource version that the decision was based
/// on. See `docs/decisions/0023`.
extension Ledgers {
    /// Under the admission lock, before the verdict: the ledger that `count` will write; nil if it is missing or not needed.
    func workloadLedger(for request: ChangeRequest) throws -> SpendLedger? {
        guard WorkloadList.mayRecord(request, under: context.cluster.policySetNow) else { return nil }
        // Another task may have been admitted after the plan was made.
        if let other = task(raising: request) { throw ControllerError.outdatedRead(other.workload) }
        guard case .ledger(let ledger) = context.cluster.ledgerCache[SpendLedger.workloadsName] else { return nil }
        return ledger
    }

    /// Creates the ledger when its first entry is needed, and then throws so that the decision is repeated: another
    /// process may already have added entries.
    func createWorkloadLedger(ifNeededBy request: ChangeRequest, isApproved: Bool, at now: Timestamp) async throws {
        guard WorkloadList.mayRecord(request, under: context.cluster.policySetNow) else { return }
        var list = WorkloadList([])
        list.admit(request, isApproved: isApproved, jobs: [:], in: lock.assumed.gateContext(for: request.uid, at: now))
        guard list != WorkloadList([]) else { return }
        try await context.cluster.ledgerCache.createWorkloadLedger(through: context.client(of: self))
        throw ControllerError.outdatedRead("SpendLedger \(SpendLedger.workloadsName)")
    }

    /// Under the same lock, before the status that admits. Throws if the ledger has changed since it was read.
    ///
    /// - Parameter jobs: the names of the Jobs, by their changes.
    func count(
        _ request: ChangeRequest, isApproved: Bool, jobs: [String: String], in ledger: SpendLedger, at now: Timestamp
    ) async throws -> WorkloadList.Hold {
        var list = WorkloadList(ledger.status)
        let hold = list.admit(
            request, isApproved: isApproved, jobs: jobs, in: lock.assumed.gateContext(for: request.uid, at: now))
        // This write takes longer than everything else in a direct write, so the agent waits for it only if a failure
        // could hide a workload. One that is listed is watched anyway. See `docs/decisions/0045`.
        guard request.isWriteWithoutTask, !hold.addsWorkload, list.leases == ledger.status.leases,
            context.cluster.ledgerCache.isOwn(ledger)
        else {
            try await write(list, to: ledger)
            return hold
        }
        lock.finishLater { [list] in
            do {
                try await write(list, to: ledger)
            } catch {
                context.logger.warning(
                    "cannot record a direct write; it does not count toward rates", metadata: ["error": "\(error)"])
            }
        }
        return hold
    }

    /// Under the admission lock: records the lease of a write that passes as a step of its admitted task.
    func recordLeases(of request: ChangeRequest, names: [String: String], at now: Timestamp) async throws {
        let gate: GateContext = lock.assumed.gateContext(for: request.uid, at: now)
        guard case .ledger(let ledger) = context.cluster.ledgerCache[SpendLedger.workloadsName] else {
            if Gate.leasedChanges(of: request, in: gate).isEmpty { return }
            try await context.cluster.ledgerCache.createWorkloadLedger(through: context.client(of: self))
            throw ControllerError.outdatedRead("SpendLedger \(SpendLedger.workloadsName)")
        }
        var list = WorkloadList(ledger.status)
        list.admitLeases(of: request, names: names, in: gate)
        try await write(list, to: ledger)
    }

    /// Changes the list between two admissions. Throws if another process has written it.
    func updateWorkloads(_ change: (inout WorkloadList) -> Void) async throws {
        try await lock.betweenAdmissions {
            guard case .ledger(let ledger) = context.cluster.ledgerCache[SpendLedger.workloadsName] else { return }
            var list = WorkloadList(ledger.status)
            change(&list)
            try await write(list, to: ledger)
        }
    }

    /// Gives back what a direct write held, because the API server did not store it.
    func release(_ hold: WorkloadList.Hold) async throws {
        guard !hold.isEmpty else { return }
        try await updateWorkloads { $0.release(hold, at: context.now()) }
    }

    /// Another running task that has scaled up a workload of the request. If both ran, neither plan would include the
    /// other's increase.
    func task(raising request: ChangeRequest) -> (name: String, workload: String)? {
        // Only increases have to wait: an agent must be able to revert or stop a rollout that a task is waiting for.
        let kinds = context.cluster.policySetNow.workloadKinds
        if request.changes.allSatisfy({ $0.direct != nil && !kinds.mayGrow(by: [$0]) }) { return nil }
        for entry in context.cluster.countedWorkloads where entry.taskUID != request.uid {
            guard request.changes.contains(where: { entry.isTarget(of: $0, in: request) }),
                let task = context.cluster.task(of: entry),
                task.phase?.isInProgress == true || lock.assumed.contains(task.uid),
                // Do not wait for a task with direct writes: its requester may never make them, and each is allowed
                // only on the object as it was planned.
                task.document["spec"]?["writes"] == nil
            else { continue }
            return (task.key.name, "\(entry.kind.name) \(entry.name)")
        }
        return nil
    }

    /// Schedules a refresh of the counted workloads of a direct write, after the API server has had time to store it.
    func requestReading(of request: ChangeRequest) {
        guard
            context.cluster.countedWorkloads.contains(where: { entry in
                entry.endedAt == nil && entry.namespace == request.namespace
            })
        else { return }
        requests.requestUpdate(of: LedgerOwner.workloadsKey(of: request.namespace), after: .seconds(1))
    }

    /// Ends the reservations that are no longer needed. Only a workload that does not show its admitted size is read, to
    /// find out whether its write has failed or the watch is behind.
    ///
    /// - Parameter namespace: nil for all.
    func followWorkloads(in namespace: String?) async throws {
        guard !context.cluster.countedWorkloads.isEmpty else { return }
        // Check the tasks before reading the workloads. Otherwise a task that writes and finishes in between would
        // leave its workload counted at the earlier size.
        let entries = await lock.betweenAdmissions {
            var list = WorkloadList(context.cluster.countedWorkloads)
            list.settle(in: namespace, lock.assumed.gateContext(for: "", at: context.now()))
            let open = list.entries.filter {
                $0.endedAt == nil && $0.isObserved != true && (namespace == nil || $0.namespace == namespace)
            }
            return open.map { (entry: $0, mayStillBeWritten: mayStillBeWritten($0)) }
        }
        var readings: [(entry: CountedWorkload, reading: WorkloadList.Reading)] = []
        for (entry, mayStillBeWritten) in entries {
            do {
                let live = try await WorkloadReader(context, in: entry.namespace).live(entry)
                readings.append(
                    (entry, .init(live: live?.change, startedAt: live?.startedAt, mayStillBeWritten: mayStillBeWritten))
                )
            } catch let status as Status {
                context.logger.warning(
                    "cannot read a workload; its admitted size stays reserved",
                    metadata: ["workload": "\(entry.title)", "error": "\(status)"])
            }
        }
        try await lock.betweenAdmissions { [readings] in
            guard case .ledger(let ledger) = context.cluster.ledgerCache[SpendLedger.workloadsName] else { return }
            let now = context.now()
            let gate = lock.assumed.gateContext(for: "", at: now)
            var list = WorkloadList(ledger.status)
            list.forget(endedBefore: context.cluster.countedUntil ?? now)
            list.settle(in: namespace, gate)
            for (entry, reading) in readings { list.follow(entry, reading, in: gate) }
            try await write(list, to: ledger)
        }
    }

    /// What the pods that a ledger's owner covers have cost since the ledger was counted, and will cost.
    func podUsage(for owner: LedgerOwner, since ledger: SpendLedger, at now: Timestamp) -> PodUsage {
        let cluster = context.cluster
        let start = max(ledger.status.through ?? ledger.spec.start ?? now, ledger.spec.start ?? now)
        var commitments = cluster.commitments()
        // Without its labels, a deleted namespace would match every selector.
        for namespace in commitments.existing.namespaces where commitments.namespaceLabels[namespace] == nil {
            commitments.namespaceLabels[namespace] = history?.pastLabels(ofNamespace: namespace).last?.labels
        }
        let gate = GateContext(
            policies: cluster.policySetNow, prices: cluster.prices(at: context.now()), commitments: commitments,
            now: now)
        return PodUsage(
            for: ledger.status, of: owner.policy.flatMap { cluster.compiledPolicy($0) }, since: start,
            watchedSince: cluster.workloads.podsWatchedSince, in: gate)
    }

    /// Whether the entry's task may still write the workload.
    private func mayStillBeWritten(_ entry: CountedWorkload) -> Bool {
        guard let cached = context.cluster.task(of: entry) else { return false }
        if lock.assumed.contains(cached.uid) || cached.phase == .planning { return true }
        guard cached.phase?.isInProgress == true else { return false }
        guard let task = cached.value else { return true }
        return !task.status.steps.contains { $0.name == entry.change && $0.phase == .done }
    }

    private func write(_ list: WorkloadList, to ledger: SpendLedger) async throws {
        var status = ledger.status
        (status.workloads, status.increases, status.operations) = (list.entries, list.increases, list.operations)
        status.leases = list.leases
        guard status != ledger.status else { return }
        guard try await context.cluster.ledgerCache.write(status, of: ledger, through: context.client(of: self)) != nil
        else { throw ControllerError.outdatedRead("SpendLedger \(ledger.metadata.name)") }
    }
}

extension LedgerOwner {
    /// The key under which the workloads of a namespace are read again. No policy can have this name.
    static func workloadsKey(of namespace: String) -> ObjectKey { ObjectKey(name: clusterKey.name + namespace) }

    /// Nil for other keys.
    static func namespace(ofWorkloads key: ObjectKey) -> String? {
        key != clusterKey && key.name.hasPrefix(clusterKey.name) ? String(key.name.dropFirst()) : nil
    }
}
