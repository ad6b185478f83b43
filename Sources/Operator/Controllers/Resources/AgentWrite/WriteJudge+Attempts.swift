import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Only a stored write uses up an approval, a rate or a reservation. An attempt holds them until its outcome is known.
extension WriteJudge {
    /// Settles the earlier attempts on the same target, and returns the one that this write repeats while it is open.
    func attempt(repeatedBy write: AgentWrite) async throws -> PendingWrite? {
        let sent: SentWrite? = write.review.isDryRun ? nil : write.review.sentWrite(write.write)
        for earlier in context.pendingWrites.writes(to: write.targetKey)
        where try await earlier.makeWay(for: sent, by: write.review.user) {
            if write.write.verb == .create { try await forgetUID(ofCreation: write) }
            return earlier
        }
        return nil
    }

    /// Each attempt at a creation has another UID, and either can be stored. With the UID of the first, the lease would take the
    /// workload for somebody else's, and never end it. Without one, it adopts the workload that has the admitted containers.
    private func forgetUID(ofCreation write: AgentWrite) async throws {
        func isTarget(_ namespace: String, _ kind: TargetKind, _ name: String) -> Bool {
            namespace == write.namespace && kind == write.write.target.kind && name == write.review.key.name
        }
        // If the name is taken, this attempt fails, and that workload must not be adopted.
        let target = ResourceReference(kind: write.target.kind, key: write.review.key)
        guard try await context.client.get(target) == nil else { return }
        try await pipeline.ledgers.updateWorkloads { list in
            guard var status = context.cluster.workloadLedger.current?.status else { return }
            for (index, lease) in status.leases.enumerated()
            where isTarget(lease.namespace, lease.kind, lease.name) && lease.from == nil && lease.endedAt == nil {
                status.leases[index].uid = nil
                status.leases[index].pendingUntil = context.now().withoutFraction + WorkloadList.writeTime
            }
            for (index, entry) in status.workloads.enumerated()
            where isTarget(entry.namespace, entry.kind, entry.name) && entry.endedAt == nil {
                status.workloads[index].uid = nil
            }
            list = WorkloadList(status)
        }
    }

    /// Records a refusal at once, and a write that passes when the API server has stored it.
    func follow(_ verdict: WriteVerdict, of write: AgentWrite, answered answer: WriteAnswer, under policy: String?)
        async
    {
        guard verdict.passes else { return record(verdict, of: write, under: policy, outcome: nil) }
        guard let sent = write.review.sentWrite(write.write) else {
            return record(verdict, of: write, under: policy, outcome: .unknown)
        }
        let task: ObjectKey? =
            verdict.outcome == .approved ? verdict.task.map { ObjectKey(namespace: write.namespace, name: $0) } : nil
        let target = ResourceReference(kind: write.target.kind, key: write.review.key)
        let actions = PendingWrite.Actions(
            read: { try await context.client.get(target) },
            record: { record(verdict, of: write, under: policy, outcome: $0) },
            settle: { outcome in
                if outcome == .lost { try await pipeline.ledgers.release(verdict.hold) }
                if let task { try await settleStep(of: task, holding: sent.attempt, of: write, as: outcome) }
            }, now: context.now)
        let pending = PendingWrite(
            sent, to: write.targetKey, by: write.review.user, task: task, warnings: answer.warnings, actions)
        // Two equal requests that were judged at the same time both hold a rate, but only one of them can be stored.
        for earlier in context.pendingWrites.add(pending) where await earlier.isAttempt(sent, by: write.review.user) {
            await pending.giveUp()
        }
    }

    private func settleStep(
        of key: ObjectKey, holding attempt: WriteAttempt, of write: AgentWrite, as outcome: AttemptOutcome
    ) async throws {
        guard let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key)) else { return }
        let task = try AgentTask(json: json)
        var status = task.status
        let name: String? = write.step(in: task)
        guard let index = status.steps.firstIndex(where: { $0.name == name }), status.steps[index].attempt == attempt
        else { return }
        status.steps[index] = WriteMachine.settled(status.steps[index], of: write.write.target, as: outcome)
        guard try await context.write(status, of: task) != .outdated else {
            throw ControllerError.outdatedRead("AgentTask \(key)")
        }
        // The event Succeeded includes the only change.
        if status.steps.count > 1 { context.record(task, TaskEvents.between(task.status, status)) }
    }
}

/// An approval is held by an attempt that the API server may still store, and this write could be stored beside it.
struct ApprovalHeld: Error, CustomStringConvertible {
    let task: String

    var description: String {
        "it is not yet known whether an earlier attempt at this write was stored, and AgentTask \(task) allows it only once"
    }
}
