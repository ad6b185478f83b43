import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers

extension TaskReconciler {
    /// Continues with the first change that is not done. Writes at most one target.
    func apply(_ task: AgentTask, _ earlier: AgentTaskStatus, now: Timestamp) async throws -> Update {
        guard let admission = earlier.admission else { return Update(status: earlier) }
        let generation = task.metadata.generation
        var update = Update(status: earlier)
        if let claiming = try await claimSandbox(for: task, update, now: now) { return claiming }
        if !earlier.steps.contains(where: \.hasBegun),
            let measuring = await measuring(before: nil, task, update, now: now)
        {
            return measuring
        }
        for admitted in admission.targets {
            guard var step = TaskStep(admitted, of: task, admission: admission, update: update, now: now) else {
                update.status.enter(
                    .failed, message: "the admitted change \"\(admitted.change)\" is missing from the spec",
                    generation: generation, at: now)
                return update
            }
            if step.isDone { continue }
            if !step.status.hasBegun, let measuring = await measuring(before: admitted.change, task, update, now: now) {
                return measuring
            }
            if step.change.operation == .run {
                try await runJob(&step)
            } else if !task.spec.leasesPools {
                try await applyChange(&step)
            } else {
                try await applyLease(&step)
            }
            if step.isDone {
                var next = step.updateWithStep.status
                let state = await measureChecks(after: admitted.change, of: task, &next, now: now)
                step.record(state, next)
            }
            update = step.updateWithStep
            guard step.isDone else { return try await deletePod(blocking: step) ?? update }
        }
        if admission.checks.contains(where: { $0.change == nil }) {
            return await verify(task, update.status, now: now)
        }
        succeed(task, &update, now: now)
        return update
    }

    func succeed(_ task: AgentTask, _ update: inout Update, now: Timestamp) {
        let checks = update.status.checks.isEmpty ? "" : ", and all checks passed"
        let end =
            update.status.endsLeaseItself
            ? "" : update.status.lease?.until.map { "; the lease ends at \($0)" } ?? ""
        update.status.enter(
            .succeeded, message: "all changes were applied\(checks)\(end)", generation: task.metadata.generation,
            at: now
        )
        if update.status.lease == nil { update.outcome = .done }
    }

    /// Measures the baselines of checks; nil if there is nothing to measure. Otherwise the status is written before the
    /// change, so that a restarted controller does not measure a baseline after it.
    func measuring(before change: String?, _ task: AgentTask, _ update: Update, now: Timestamp) async -> Update? {
        var next = update
        let (message, isMeasured) = await measureBaselines(before: change, of: task, &next.status, now: now)
        if let message {
            next.status.hold(in: .applying, because: message, generation: task.metadata.generation, at: now)
            next.outcome = .after(.seconds(30))
            return next
        }
        next.outcome = .requeue
        return isMeasured ? next : nil
    }

    /// Marks a change as started if its target was written but the status update failed.
    func noteUnrecordedWrite(of task: AgentTask, in status: inout AgentTaskStatus) async throws {
        guard !task.spec.leasesPools, let index = status.steps.firstIndex(where: { $0.phase != .done }),
            !status.steps[index].hasBegun,
            let target = status.admission?.targets.first(where: { $0.change == status.steps[index].name }),
            target.operation == .apply, target.earlierDigest != target.after
        else { return }
        do {
            let live = try await targets(of: task).live(target.target, fields: target.spec)
            if live?.specDigest == target.after { status.steps[index].attempts += 1 }
        } catch let answer as Status where answer.hasCode(.forbidden) {
            // If the target cannot be read, it could not have been written either.
            return
        } catch is UnavailableTarget {
            return
        }
    }

    func applyChange(_ step: inout TaskStep) async throws {
        let live = try await target(of: step)
        var action: StepAction = step.action(on: live)
        if let live, let start = step.status.startedAt, action == .done || action.isFailure {
            let lease: WorkloadLease? = context.cluster.workloadLeases.last {
                $0.uid != nil && $0.uid == live.metadata.uid
            }
            action = StepMachine.action(
                action, on: live, titled: step.admitted.title, under: lease, since: start, now: context.now())
        }
        if case .wait = action, let repair = try await repair(waitingFor: step) {
            action = .fail("\(step.admitted.title) was not ready when AgentTask \(repair) came to repair it")
        }
        guard step.record(action) else { return }
        if let live, try await sealEarlierValues(of: live, in: &step) { return }
        // The plan can count on a running lease of the target, or of the workload that it scales.
        for leased in step.task.status.plan?.changes ?? []
        where leased.lease != nil && leased.stepName == step.change.name {
            try await WorkloadLeaseReconciler(pipeline: pipeline).recordTakeover(
                of: leased.kind, named: leased.target, in: step.task.key.namespace)
        }
        let title = step.admitted.title
        let result = try await gate.perform(
            .change(step.change, step.admitted, live: live), for: step.task, at: step.now)
        try step.record(
            result,
            written: step.change.operation == .delete ? "\(title) is being deleted" : "written; waiting for \(title)")
        if result == .written, step.change.operation == .apply, step.change.target.kind.isOwn { step.awaitAnswer() }
    }

    /// Stores the earlier values that can be secret, before the change overwrites them.
    ///
    /// - Returns: whether the step has to wait for this.
    private func sealEarlierValues(of live: GuardedSnapshot, in step: inout TaskStep) async throws -> Bool {
        let annotations = live.metadata.annotations
        guard step.admitted.sealed?.digest == live.specDigest, step.admitted.unsealed(with: annotations).earlier == nil
        else { return false }
        let existing = RollbackKey(in: annotations)
        let key = existing ?? RollbackKey()
        if existing == nil {
            let result = try await gate.perform(
                .rollbackKey(step.admitted, live: live, key), for: step.task, at: step.now)
            guard result == .written else {
                try step.record(result, written: "")
                return true
            }
        }
        guard let data = key.seal(EarlierValues.values(of: step.admitted.spec ?? [:], in: live.spec.objectValue ?? [:]))
        else {
            step.fail("the previous values of \(step.admitted.title) cannot be encrypted")
            return true
        }
        step.record(sealed: data)
        return true
    }

    /// Reads the target, from the cache when a newer version could not change the step's action; nil if it does not
    /// exist.
    private func target(of step: TaskStep) async throws -> GuardedSnapshot? {
        let access = targets(of: step.task)
        if let cached = access.cached(step.change.target) {
            // The API server had this version when the task was admitted, earlier in this reconcile.
            if fresh?.dryRuns.answer(to: step.change, on: cached) != nil { return cached }
            // The cache shows the write. Either the target was ready at that version, or its next change continues the
            // step.
            if step.status.phase == .waiting, step.isMarked(cached) {
                switch step.action(on: cached) {
                case .done, .wait: return cached
                case .start, .written, .replan, .fail: break
                }
            }
        }
        guard let live = try await access.live(step.change.target, fields: step.change.content) else { return nil }
        return step.status.phase == .waiting ? try await access.withCause(live, of: step.change.target) : live
    }

    /// Writes no target: the pool's reconciler adopts the lease from this task's status, as soon as the step has begun.
    private func applyLease(_ step: inout TaskStep) async throws {
        let live = try await targets(of: step.task).livePool(step.change.target)
        let action = LeaseMachine.action(
            change: step.change, admitted: step.admitted, step: step.status, live: live, task: step.task,
            admission: step.admission, now: step.now)
        guard step.record(action) else { return }
        if let live, let replicas = step.admitted.spec?["replicas"]?.integerValue.flatMap({ Int(exactly: $0) }) {
            if let message = admission.denialMessage(forLease: replicas, of: step.task, on: live, at: step.now) {
                return step.hold(message)
            }
            let request: ChangeRequest = admission.request(forLease: replicas, of: step.task, on: live)
            if let result = gate.newGrant(leftBy: request, of: step.task, at: step.now) {
                return try step.record(result, written: "")
            }
        }
        if step.status.phase == .pending { step.countAttempt() }
        step.wait("waiting for \(step.admitted.title) to adopt the lease")
    }
}

extension TaskStep {
    fileprivate func isMarked(_ live: GuardedSnapshot?) -> Bool {
        live?.isMarked(by: task.key, plan: admission.digest) ?? false
    }

    fileprivate func action(on live: GuardedSnapshot?) -> StepAction {
        StepMachine.action(
            change: change, admitted: admitted, step: status, live: live, isMarked: isMarked(live), now: now)
    }
}
