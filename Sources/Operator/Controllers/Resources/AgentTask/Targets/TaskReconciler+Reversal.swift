import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Planning

extension TaskReconciler {
    private static let reversalWindow: Duration = .seconds(7 * 86_400)

    /// Reports on a succeeded task when the owner of a field has reverted the change.
    ///
    /// The controller may not have permission to watch the target, so it polls, less often as the task gets older. The
    /// phase does not change, because the task did what was requested.
    func watchForReversal(of task: AgentTask, _ status: AgentTaskStatus, now: Timestamp) async throws -> Update {
        var update = Update(status: status)
        let changes = (status.plan?.changes ?? []).filter { change in
            !change.isOnlyInRollback && change.owners.contains { $0.object == nil && $0.restores != .unknown }
        }
        guard !changes.isEmpty, status.conditions[ConditionType.reverted] == nil,
            let ended = status.session?.lastProgressAt, now - ended < Self.reversalWindow
        else { return update }
        for change in changes where !isTakenBack(change, in: task.key.namespace, after: now - ended) {
            guard let reversal = try await reversal(of: change, by: task) else { continue }
            let generation = task.metadata.generation
            update.status.enter(.succeeded, message: reversal.message, generation: generation, at: now)
            update.status.conditions.mark(
                ConditionType.reverted, reason: reversal.reason.rawValue, message: reversal.message,
                generation: generation, at: now)
            return update
        }
        update.outcome = .after(min(max((now - ended) / 10, .seconds(2)), .seconds(600)))
        return update
    }

    /// Whether Interlock itself has ended the target. The ledger keeps such a lease for an hour.
    private func isTakenBack(_ change: PlannedChange, in namespace: String, after age: Duration) -> Bool {
        let lease: WorkloadLease? = context.cluster.workloadLeases.last {
            $0.namespace == namespace && $0.kind == change.kind && $0.name == change.target
        }
        return lease.map { $0.dueAt != nil } ?? (change.lease != nil && age > .seconds(3_600))
    }

    private func reversal(of change: PlannedChange, by task: AgentTask) async throws -> Reversal? {
        guard let admitted = task.status.admission?.targets.first(where: { $0.change == change.name }) else {
            return nil
        }
        let access = targets(of: task)
        do {
            let live = try await context.client.get(try await access.reference(to: admitted.target))
            let digest = try live.map { try access.snapshot(admitted.target, $0, fields: admitted.spec).specDigest }
            return Reversal(of: change, live: live, hasEarlierValues: digest != nil && digest == admitted.before)
        } catch  where error is Status || error is UnavailableTarget {
            // Only log this: an error in the status would replace the task's result.
            context.logger.info(
                "cannot check whether a change was reverted", metadata: ["task": "\(task.key)", "error": "\(error)"])
            return nil
        }
    }
}
