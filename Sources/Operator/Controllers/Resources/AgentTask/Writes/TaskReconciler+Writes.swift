import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

extension TaskReconciler {
    /// Follows the writes that the requester makes itself. It writes no target.
    func followWrites(of task: AgentTask, _ earlier: AgentTaskStatus, now: Timestamp) async throws -> Update {
        var status = earlier
        let generation = task.metadata.generation
        // The webhook that watches an attempt sees more than a single reading does, and writes the step itself.
        let isWatched = context.pendingWrites.isWatching(task.key)
        // While the requester is making its writes, read only the targets that it has just written.
        let phase: StepPhase = status.steps.contains { $0.phase == .waiting } ? .waiting : .pending
        for (index, step) in status.steps.enumerated() where step.phase == phase && !isWatched {
            guard let write = task.spec.writes.first(where: { $0.name == step.name }), let admission = status.admission,
                let admitted = admission.targets.first(where: { $0.change == step.name })
            else { continue }
            // The other writes change the target of a rollback, which does not outdate it.
            let isAwaited: Bool = !write.isOnlyInRollback
            let live: JSONValue? =
                isAwaited ? try await targets(of: task).object(of: write, named: step.attempt?.name) : nil
            var progress: ObjectWrite.Progress =
                isAwaited ? ObjectWrite.progress(of: write, admitted: admitted, live: live) : .unchanged
            // After a scale, the write would still apply, but the webhook no longer finds it in the plan.
            if phase == .pending, progress == .unchanged, !status.hasBegunWrites, let live,
                let planned = status.plan?.changes.first(where: { $0.name == step.name }),
                !ObjectWrite.isPlanned(live, asStartOf: planned)
            {
                progress = .changed
            }
            // A command that is under way restores the replicas that it was approved for.
            if phase == .pending, progress == .changed, status.hasBegunWrites,
                ObjectWrite.progress(of: write, admitted: admitted, live: admitted.unscaled(live)) == .unchanged
            {
                progress = .unchanged
            }
            // Kueue also adds labels and tolerations when it starts a Job.
            if progress == .changed, task.spec.queuedJobStart != nil, live?[path: "spec", "suspend"] == false {
                progress = .written
            }
            status.steps[index] = WriteMachine.next(
                step, of: write, live: live, progress: progress, admittedAt: admission.at ?? now, now: now)
        }
        // Before the timeout, only a write that its admission no longer covers is skipped.
        if now < (status.admission?.at ?? now) + WriteMachine.timeout.duration,
            let outdated = status.steps.first(where: { $0.phase == .skipped })?.message,
            status.steps.allSatisfy({ $0.phase == .pending || $0.phase == .skipped })
        {
            status.outdate(because: outdated, generation: generation, at: now)
            return Update(status: status, outcome: .done)
        }
        status.steps = WriteMachine.skippingRollback(status.steps)
        let open = status.steps.filter { $0.phase == .pending || $0.phase == .waiting }
        if !open.isEmpty, let start = task.spec.queuedJobStart,
            let objection = try await objection(toStart: start, of: task, status, now: now)
        {
            switch objection {
            case .held(let reason): status.hold(in: .applying, because: reason, generation: generation, at: now)
            case .refused(let cause): status.outdate(because: cause, generation: generation, at: now)
            }
            return Update(status: status, outcome: .after(.seconds(15)))
        }
        guard open.isEmpty else {
            status.enter(
                .applying, message: status.waitingForWrites(of: task.spec.agent, at: now), generation: generation,
                at: now)
            return Update(status: status, outcome: .after(isWatched || phase == .waiting ? .seconds(1) : .seconds(15)))
        }
        let missed = status.steps.filter { $0.phase != .done }.compactMap(\.message)
        status.enter(
            missed.isEmpty ? .succeeded : .failed,
            message: missed.isEmpty
                ? "the requester has made all writes" : missed.prefix(3).joined(separator: "; "),
            generation: generation, at: now)
        return Update(status: status, outcome: .done)
    }
}

extension AgentTaskStatus {
    /// From then on, the remaining writes are recognized although a reloader has responded to the earlier ones.
    var hasBegunWrites: Bool { steps.contains { $0.attempts > 0 && ($0.phase == .waiting || $0.phase == .done) } }

    /// Whether some writes were made, and the others no longer can be. The approval still covers the way back.
    var hasFailedHalfway: Bool {
        phase == .failed && hasBegunWrites && !steps.contains { $0.phase == .pending || $0.phase == .waiting }
    }

    /// The message of an admitted task whose requester has not made all its writes.
    func waitingForWrites(of agent: String, at now: Timestamp) -> String {
        let awaited: [StepStatus] = steps.filter { !$0.name.hasPrefix(HelmRollback.writePrefix) }
        let open = awaited.filter { $0.phase == .pending || $0.phase == .waiting }
        let end = ((admission?.at ?? now) + WriteMachine.timeout.duration).withoutFraction
        let writes = awaited.count == 1 ? "its write" : "\(open.count) of its \(awaited.count) writes"
        let note = open.compactMap(\.message).first.map { "; \($0)" } ?? ""
        return
            "admitted; waiting until \(end) for agent \(agent) to make \(writes), which Interlock does not make itself\(note)"
    }
}
