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
            return earlier
        }
        return nil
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
            }, move: { try await moveCreation(of: write, from: $0, to: $1, grant: verdict.grant) }, now: context.now)
        let pending = PendingWrite(
            sent, to: write.targetKey, by: write.review.user, task: task, warnings: answer.warnings, actions)
        // Two equal requests that were judged at the same time both hold a rate, but only one of them can be stored.
        for earlier in context.pendingWrites.add(pending) where await earlier.isAttempt(sent, by: write.review.user) {
            await pending.giveUp()
        }
    }

    private func moveCreation(of write: AgentWrite, from old: String, to new: String, grant: String?) async throws {
        try await pipeline.ledgers.updateWorkloads { $0.moveCreation(from: old, to: new, at: context.now()) }
        guard let grant else { return }
        try await context.grantTurns.lock(of: write.namespace).withLock {
            _ = try await context.taskUpdates.update(ObjectKey(namespace: write.namespace, name: grant), in: context) {
                $0.status.grant?.moveCreation(from: old, to: new)
            }
        }
    }

    private func settleStep(
        of key: ObjectKey, holding attempt: WriteAttempt, of write: AgentWrite, as outcome: AttemptOutcome
    ) async throws {
        let update = try await context.taskUpdates.update(key, in: context) { task in
            let name: String? = write.step(in: task)
            for (index, step) in task.status.steps.enumerated() where step.name == name && step.attempt == attempt {
                task.status.steps[index] = WriteMachine.settled(step, of: write.write.target, as: outcome)
            }
        }
        // The event Succeeded includes the only change.
        if let (task, status) = update, status.steps.count > 1 {
            context.record(task, TaskEvents.between(task.status, status))
        }
    }
}

/// An approval is held by an attempt that the API server may still store, and this write could be stored beside it.
struct ApprovalHeld: Error, CustomStringConvertible {
    let task: String

    var description: String {
        "it is not yet known whether an earlier attempt at this write was stored, and AgentTask \(task) allows it only once"
    }
}
