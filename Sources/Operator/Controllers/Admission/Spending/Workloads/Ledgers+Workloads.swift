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
/// on. See `docs/contributing/decisions/0023`.
extension Ledgers {
    /// Under the admission lock, before the verdict: the ledger that `count` will write; nil if it is missing or not needed.
    func workloadLedger(for request: ChangeRequest) throws -> SpendLedger? {
        guard WorkloadList.mayRecord(request, under: context.cluster.policySetNow) else { return nil }
        // Another task may have been admitted after the plan was made.
        if let other = task(raising: request) { throw ControllerError.outdatedRead(other.workload) }
        return context.cluster.workloadLedger.current
    }

    /// Creates the ledger when its first entry is needed, and then throws so that the decision is repeated: another
    /// process may already have added entries.
    func createWorkloadLedger(ifNeededBy input: GateInput, isApproved: Bool) async throws {
        var list = WorkloadList([])
        list.admit(input, isApproved: isApproved, jobs: [:])
        guard list != WorkloadList([]) else { return }
        try await context.cluster.ledgerCache.createWorkloadLedger(through: context.client(of: self))
        throw ControllerError.outdatedRead("SpendLedger \(SpendLedger.workloadsName)")
    }

    /// Under the same lock, before the status that admits. Throws if the ledger has changed since it was read.
    ///
    /// - Parameter jobs: the names of the Jobs, by their changes.
    /// - Returns: what the request holds, and the write that it has to wait for.
    func count(_ input: GateInput, isApproved: Bool, jobs: [String: String], in ledger: SpendLedger) throws
        -> (WorkloadList.Hold, WorkloadLedger.Receipt?)
    {
        var list = WorkloadList(ledger.status)
        let hold: WorkloadList.Hold = list.admit(input, isApproved: isApproved, jobs: jobs)
        let receipt: WorkloadLedger.Receipt? = try write(list, to: ledger)
        // This write takes longer than everything else in a direct write, so the agent waits for it only if a failure
        // could hide a workload. One that is listed is watched anyway. See `docs/contributing/decisions/0045`.
        guard let receipt, receipt.isRoutine, input.asked.isWriteWithoutTask, !hold.addsWorkload,
            list.leases == ledger.status.leases
        else { return (hold, receipt) }
        Task {
            do { try await receipt.wait() } catch {
                context.logger.warning(
                    "cannot record a direct write; it does not count toward rates", metadata: ["error": "\(error)"])
            }
        }
        return (hold, nil)
    }

    /// Under the admission lock: records the lease of a write that passes as a step of its admitted task.
    func recordLeases(of input: GateInput, names: [String: String]) async throws -> WorkloadLedger.Receipt? {
        let ledger: SpendLedger? = context.cluster.workloadLedger.current
        var list = WorkloadList(ledger?.status ?? SpendLedgerStatus())
        list.admitLeases(input, names: names)
        if let ledger {
            // An unchanged lease can still be on its way, but a namespace without any must not wait for those of others.
            let hasLease: Bool = list.leases.contains { $0.namespace == input.asked.namespace }
            return hasLease || list != WorkloadList(ledger.status) ? try write(list, to: ledger) : nil
        }
        if list.leases.isEmpty { return nil }
        try await context.cluster.ledgerCache.createWorkloadLedger(through: context.client(of: self))
        throw ControllerError.outdatedRead("SpendLedger \(SpendLedger.workloadsName)")
    }

    /// Changes the list between two admissions. Throws if another process has written it.
    ///
    /// - Parameter canWait: as for `WorkloadLedger.set`.
    func updateWorkloads(canWait: Bool = false, _ change: (inout WorkloadList) throws -> Void) async throws {
        try await beginUpdateOfWorkloads(canWait: canWait, change)?.wait()
    }

    /// The same without waiting for the API server. Readers in this process see the change at once.
    func beginUpdateOfWorkloads(canWait: Bool = false, _ change: (inout WorkloadList) throws -> Void) async throws
        -> WorkloadLedger.Receipt?
    {
        try await lock.betweenAdmissions {
            guard let ledger = context.cluster.workloadLedger.current else { return nil }
            var list = WorkloadList(ledger.status)
            try change(&list)
            return try write(list, to: ledger, canWait: canWait)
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
    /// find out whether its write has failed or the watch is behind, and one with the shares of several agents.
    ///
    /// - Parameters:
    ///   - namespace: nil for all.
    ///   - latest: a task whose status the cache may not show yet.
    func followWorkloads(in namespace: String?, knowing latest: AgentTask? = nil) async throws {
        guard !context.cluster.countedWorkloads.isEmpty else { return }
        // Check the tasks before reading the workloads. Otherwise a task that writes and finishes in between would
        // leave its workload counted at the earlier size.
        let entries = try await lock.betweenAdmissions {
            var list = WorkloadList(context.cluster.countedWorkloads)
            list.settle(in: namespace, try lock.assumed.snapshot(at: context.now()))
            let open = list.entries.filter {
                $0.endedAt == nil && ($0.isObserved != true || !$0.shares.isEmpty)
                    && (namespace == nil || $0.namespace == namespace)
            }
            return open.map { (entry: $0, mayStillBeWritten: mayStillBeWritten($0, knowing: latest)) }
        }
        var readings: [(entry: CountedWorkload, reading: WorkloadList.Reading)] = []
        for (entry, mayStillBeWritten) in entries {
            do {
                // The controller's own role leaves with the agent's onboarding or its namespace.
                let live = try await context.account(.ending).ifNeeded {
                    try await WorkloadReader(context, in: entry.namespace).live(entry)
                }
                readings.append(
                    (entry, .init(live: live?.change, startedAt: live?.startedAt, mayStillBeWritten: mayStillBeWritten))
                )
            } catch let status as Status {
                context.logger.warning(
                    "cannot read a workload; its admitted size stays reserved",
                    metadata: ["workload": "\(entry.title)", "error": "\(status)"])
            }
        }
        try await updateWorkloads(canWait: readings.allSatisfy(\.entry.shares.isEmpty)) { [readings] list in
            let snapshot: Snapshot = try lock.assumed.snapshot(at: context.now())
            list.forget(endedBefore: context.cluster.countedUntil ?? snapshot.now)
            list.settle(in: namespace, snapshot)
            for (entry, reading) in readings { list.follow(entry, reading, in: snapshot) }
        }
    }

    /// Whether the entry's task may still write the workload.
    private func mayStillBeWritten(_ entry: CountedWorkload, knowing latest: AgentTask?) -> Bool {
        if let latest, latest.metadata.uid == entry.taskUID,
            latest.status.steps.contains(where: { $0.name == entry.change && $0.phase == .skipped })
        {
            return false
        }
        guard let cached = context.cluster.task(of: entry) else { return false }
        if lock.assumed.contains(cached.uid) || cached.phase == .planning { return true }
        guard cached.phase?.isInProgress == true else { return false }
        guard let task = cached.value else { return true }
        return !task.status.steps.contains { $0.name == entry.change && $0.phase == .done }
    }

    private func write(_ list: WorkloadList, to ledger: SpendLedger, canWait: Bool = false) throws -> WorkloadLedger
        .Receipt?
    {
        var status = ledger.status
        (status.workloads, status.increases, status.operations) = (list.entries, list.increases, list.operations)
        (status.leases, status.grants) = (list.leases, list.grants)
        return try context.cluster.workloadLedger.set(
            status, of: ledger, canWait: canWait, through: context.client(of: self))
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
