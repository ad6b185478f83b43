import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Planning

extension TaskReconciler {
    /// Rolls back the next change. Writes at most one target.
    func rollBack(_ task: AgentTask, _ earlier: AgentTaskStatus, now: Timestamp) async throws -> Update {
        var update = Update(status: earlier)
        guard var rollback = earlier.rollback, let admission = earlier.admission else { return update }
        for index in rollback.steps.indices where ![.done, .failed].contains(rollback.steps[index].phase) {
            var step = rollback.steps[index]
            step.startedAt = step.startedAt ?? now
            let target = admission.targets.first { $0.change == step.name }
            if let target {
                // What a step may take back depends on the steps that have just failed.
                var task: AgentTask = task
                task.status.rollback?.steps = rollback.steps
                update.outcome = try await advance(&step, target: target, digest: rollback.digest, of: task, now: now)
            } else {
                step.phase = .failed
                step.message = "change \(step.name) is no longer known"
            }
            if step.phase != rollback.steps[index].phase { update.status.session?.lastProgressAt = now }
            rollback.steps[index] = step
            update.status.rollback = rollback
            guard step.phase == .done || step.phase == .failed else {
                update.status.enter(
                    .rollingBack, message: "\(rollback.reason); \(step.message ?? "rolling back the changes")",
                    generation: earlier.observedGeneration, at: now)
                return update
            }
        }
        update.status.endRollback(at: now)
        // An edit made during the rollback starts a new session.
        update.outcome = earlier.observedGeneration == task.metadata.generation ? .waitForChange : .requeue
        return update
    }

    private func advance(
        _ step: inout StepStatus, target: AdmittedTarget, digest: String, of task: AgentTask, now: Timestamp
    ) async throws -> Outcome {
        // A Job's effects cannot be reverted. A Job that was still running has already been deleted, unless a person keeps it.
        guard target.operation != .run else {
            var job: JSONValue?
            if let name = task.status.steps.first(where: { $0.name == target.change })?.job?.name {
                job = try await context.client.get(targets(of: task).jobReference(named: name))
            }
            let isKept: Bool = job.map(JobMachine.isKept) ?? false
            step.phase = isKept ? .failed : .done
            step.message =
                isKept ? "\(target.title) keeps running, because it has the annotation \(InterlockKey.keep)" : nil
            return .requeue
        }
        let live = try await targets(of: task).live(target.target, fields: target.spec)
        let target = target.unsealed(with: live?.metadata.annotations ?? [:])
        if let live, let managed = returnedFields(of: target, live, by: task) {
            switch try await gate.perform(.owners(target, live: live, managedFields: managed), for: task, at: now) {
            case .written, .outdated: return .requeue
            case .held(let reason): return step.hold(reason)
            case .refused(let reason), .differs(let reason):
                // Only log this: the values are restored, which matters more than field ownership.
                context.logger.warning(
                    "fields could not be returned to their managers",
                    metadata: ["target": "\(target.title)", "error": "\(reason)"])
            }
        }
        var action: RollbackAction = RollbackMachine.action(
            target, step: step, timeout: StepMachine.timeout, live: live,
            isMarked: live?.isMarked(by: task.key, plan: digest) ?? false, now: now)
        if action == .delete || action == .restore, let message = try await takeover(of: target, since: task) {
            action = .keep("\(target.title) was taken over; \(message)")
        }
        switch action {
        case .done: (step.phase, step.message) = (.done, nil)
        case .keep(let reason): (step.phase, step.message) = (.failed, reason)
        case .wait(let reason): (step.phase, step.message) = (.waiting, "waiting for \(target.title): \(reason)")
        case .delete, .restore:
            guard let live else { return .requeue }
            let write: GatedWrite = action == .delete ? .remove(target, live: live) : .restore(target, live: live)
            return step.record(try await gate.perform(write, for: task, at: now), of: target, action)
        }
        return .after(.seconds(30))
    }

    /// What Interlock has reported if a person or a sync tool has taken over the workload of a leased step; otherwise nil.
    private func takeover(of target: AdmittedTarget, since task: AgentTask) async throws -> String? {
        guard task.status.plan?.changes.first(where: { $0.name == target.change })?.lease != nil,
            let start = task.status.admission?.at
        else { return nil }
        try await WorkloadLeaseReconciler(pipeline: pipeline).recordTakeover(
            of: target.kind, named: target.name, in: task.key.namespace)
        let lease: WorkloadLease? = context.cluster.workloadLeases.last {
            $0.namespace == task.key.namespace && $0.kind == target.kind && $0.name == target.name
        }
        return lease.flatMap { $0.isForeign == true && $0.endedAt ?? start >= start ? $0.message : nil }
    }

    /// The managed fields that return a restored object's fields to their previous managers; nil if they already have
    /// them.
    private func returnedFields(of target: AdmittedTarget, _ live: GuardedSnapshot, by task: AgentTask) -> JSONValue? {
        guard !target.kind.isOwn, let earlier = target.earlier, live.digest(for: target) == earlier.digest,
            live.metadata.uid == target.uid
        else { return nil }
        return TakenFields.returned(
            earlier.owners, by: [TaskFieldManager.name(of: task.key), APIClusterClient.manager], in: live.managedFields)
    }
}

extension StepStatus {
    fileprivate mutating func record(_ result: WriteResult, of target: AdmittedTarget, _ action: RollbackAction)
        -> Outcome
    {
        switch result {
        case .outdated: return .requeue
        case .held(let reason): return hold(reason)
        case .refused(let reason), .differs(let reason):
            phase = .failed
            message = "\(target.title) keeps the change until a user reverts it: \(reason)"
            return .requeue
        case .written where action == .restore && !target.kind.isOwn && target.over != nil:
            phase = .failed
            message = "\(target.title) was restored without its leased replicas, because the change has ended its lease"
            return .requeue
        case .written:
            attempts += 1
            phase = .waiting
            message =
                "\(target.title) "
                + (action == .delete
                    ? "is being deleted" : "was restored to its previous values; waiting for it to be ready")
            // Other kinds are not watched, so they must be polled.
            return target.kind.isOwn ? .after(.seconds(30)) : .after(.seconds(1))
        }
    }

    /// Holds the rollback step. The timeout for the target to become ready starts only after the hold.
    fileprivate mutating func hold(_ reason: String) -> Outcome {
        phase = .pending
        message = "held: \(reason)"
        startedAt = nil
        return .after(.seconds(60))
    }
}
