import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers

/// Reconciles an AgentTask: reads it, does the next action, and writes its status once.
struct TaskReconciler: Reconciler {
    let context: ControllerContext
    let approvals: ApprovalVerifier
    let pipeline: AdmissionPipeline
    /// Nil in a process that only plans.
    let checks: CheckMeasurement?
    /// See `TargetAccess.marksTargets`.
    let marksTargets: Bool
    var memory: TaskMemory = TaskMemory()
    /// Set while a plan is made. See `TargetAccess.dryRuns`.
    var dryRuns: DryRuns?
    /// Set while the reconcile that admitted a task continues with its first change.
    var fresh: FreshAdmission?

    var admission: AdmissionService { pipeline.admission }
    var ledgers: Ledgers { pipeline.ledgers }
    var gate: WriteGate { WriteGate(context: context, admission: admission, fresh: fresh, ledgers: ledgers) }
    private var breakGlass: BreakGlassReviewer {
        BreakGlassReviewer(context: context, approvals: approvals, admission: admission)
    }
    func targets(of task: AgentTask) -> TargetAccess {
        TargetAccess(
            task: task.key, context: context, marksTargets: marksTargets, dryRuns: dryRuns,
            hadAccess: marksTargets && task.status.phase == .awaitingApproval
                && task.status.observedGeneration == task.metadata.generation)
    }

    /// The new status of a task, and when to reconcile it again.
    struct Update: Sendable {
        /// What the reconcile still has to do.
        enum Next: Sendable {
            case saveStatus
            /// The status is written already, or must not be written.
            case nothing
            /// The admission was written, which gave the task this resource version.
            case firstChange(version: String, FreshAdmission)
        }

        var status: AgentTaskStatus
        var outcome: Outcome = .waitForChange
        var next: Next = .saveStatus
        /// The pool or agent that this reconcile has written.
        var writtenTarget: AdmittedTarget?
    }

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        let found = context.cluster.tasks.store[key]
        if context.isAhead(of: found, key) { return .outdatedCache }
        guard let cached = found, !cached.isBeingDeleted else {
            memory.forget(key)
            return .done
        }
        switch cached.content {
        case .failure(let failure):
            guard context.role.contains(.carryingOut) else { return .waitForChange }
            try await context.reportUndecodable(AgentTask.kind, key: key, failure: failure)
            return .waitForChange
        case .success(let task) where task.isNewlyRestored:
            guard context.role.contains(.carryingOut) else { return .waitForChange }
            // Do not use `save`: the events and metrics of a restored result were recorded when it first happened.
            let written = try await context.write(task.restoredStatus(at: context.now()), of: task)
            return written == .outdated ? .requeue : .waitForChange
        case .success(let task):
            return try await advance(task)
        }
    }

    /// Takes the next action. A task that was just admitted also writes its first change, while the API server's
    /// responses are still fresh. See `docs/contributing/decisions/0043`.
    private func advance(_ stored: AgentTask) async throws -> Outcome {
        var task = stored
        // The last reconcile may have written a target without recording the step.
        if context.role.contains(.carryingOut), let step = memory[unrecordedStep: stored.key],
            let status = step.added(to: stored)
        {
            // A new session has to know what the last one has written.
            guard status.observedGeneration == stored.metadata.generation else {
                _ = try await save(status, of: stored)
                return .requeue
            }
            if step.at.isFresh(at: context.now()), targets(of: stored).awaitsAnswer(from: step.target) {
                return .after(.answerTTL)
            }
            task.status = status
        }
        let update = try await act(on: task, storedAs: stored)
        guard case .firstChange(let version, let fresh) = update.next, context.role.contains(.carryingOut),
            fresh.at.isFresh(at: context.now())
        else { return update.outcome }
        task.status = update.status
        task.metadata.resourceVersion = version
        var applier = self
        applier.fresh = fresh
        return try await applier.act(on: task, storedAs: task).outcome
    }

    /// Takes one action, and saves the status that results.
    private func act(on task: AgentTask, storedAs stored: AgentTask) async throws -> Update {
        var update: Update
        do {
            update = try await nextUpdate(of: task)
            // A queued Job asks until it fits, so the same denial is expected.
            if task.spec.queuedJobStart == nil {
                update.status.countProblem(after: task.status, generation: task.metadata.generation, at: context.now())
            }
            update.settleFailure(of: task, now: context.now())
            guard case .saveStatus = update.next else { return update }
            if context.role.contains(.carryingOut) { try await cleanUp(after: task, &update) }
        } catch let error as ControllerError where error == .outdatedPolicies || error.isOutdatedRead {
            return Update(
                status: task.status, outcome: error.isOutdatedRead ? .requeue : .outdatedPolicies, next: .nothing)
        } catch is NotReady {
            return Update(status: task.status, outcome: .outdatedCache, next: .nothing)
        } catch let error as Status {
            // The status shows the error, and the queue's back-off decides when to try again.
            _ = try await save(status(of: task, after: error), of: stored)
            throw error
        }
        if context.role.contains(.carryingOut),
            let delay = await breakGlass.review(of: task, .creator, &update.status, task: task, now: context.now())
        {
            update.outcome = update.outcome.atLatest(after: delay)
        }
        if let target = update.writtenTarget,
            let step = UnrecordedStep(writing: target, of: stored, next: update.status, at: context.now())
        {
            memory[unrecordedStep: task.key] = step
            update.outcome = update.outcome.atLatest(after: .answerTTL)
        } else if try await save(update.status, of: stored) == .outdated {
            update.outcome = .requeue
        }
        return update
    }

    /// Deletes the Jobs and the sandbox that the task no longer needs. A halt also holds this cleanup.
    private func cleanUp(after task: AgentTask, _ update: inout Update) async throws {
        let now = context.now()
        var delays = [try await endJobs(of: task, in: &update.status, now: now)]
        if task.status.phase?.isEnd == true, update.status.phase?.isEnd == true {
            delays.append(try await releaseSandbox(of: task, in: &update.status, now: now))
        }
        if let delay = delays.compactMap(\.self).min() { update.outcome = update.outcome.atLatest(after: delay) }
    }

    private func nextUpdate(of task: AgentTask) async throws -> Update {
        let now = context.now()
        let generation = task.metadata.generation
        var status = currentStatus(of: task, now: now)
        var action = TaskMachine.action(spec: task.spec, status: status, generation: generation, now: now)
        if action == .rest, status.restoredAt == nil, breakGlass.mayOverrideFreezes(of: task, status) { action = .plan }
        guard context.role.contains(action.duty) else { return leave(task, action: action, status: status, now: now) }
        if let update = try applyLimits(to: task, before: action, &status, now: now) { return update }
        let deadline = TaskMachine.deadline(spec: task.spec, status: status)
        switch action {
        case .begin:
            return Update(status: status)
        case .rest where status.phase == .succeeded && status.lease == nil && status.restoredAt == nil:
            return try await watchForReversal(of: task, status, now: now)
        case .rest:
            let end = [deadline, status.isStuck ? status.problem?.until : nil].compactMap(\.self).min()
            return try await followLease(of: task, status, now: now).requeued(at: end, now: now)
        case .suspend:
            status.withdrawAdmission()
            let jobs = status.steps.filter(\.hasBegun).compactMap(\.job).filter { $0.endedAt == nil }
            status.enter(
                .suspended,
                message: "suspended; nothing new is started until spec.suspend is false"
                    + jobs.map { "; Job \($0.name) keeps running" }.joined(),
                generation: generation, at: now)
            return Update(status: status)
        case .fail(let message):
            try await noteUnrecordedWrite(of: task, in: &status)
            status.enter(.failed, message: message, generation: generation, at: now)
            return Update(status: status)
        case .plan:
            return try await plan(task, status, now: now).requeued(at: deadline, now: now)
        case .apply where status.admittedGrant != nil:
            return follow(status.admittedGrant ?? GrantStatus(), of: task, status, now: now)
        case .apply where task.spec.isAppliedByRequester:
            return try await followWrites(of: task, status, now: now).requeued(at: deadline, now: now)
        case .apply:
            // Sessions from earlier releases lack the digest. Without it, suspending the task would delete its Job.
            if status.session?.changes == nil { status.session?.changes = task.spec.changesDigest }
            let watched = await watchPolicyChecks(of: task, status, now: now)
            // Write a new measurement before the next step. Otherwise a step that keeps failing would discard it every
            // time.
            guard watched.status == status else { return Update(status: watched.status, outcome: .requeue) }
            return try await apply(task, status, now: now).requeued(at: deadline, now: now)
                .requeued(at: watched.next, now: now)
        case .verify:
            return await verify(task, status, now: now).requeued(at: deadline, now: now)
        case .rollBack:
            return try await rollBack(task, status, now: now)
        }
    }

    /// The task's status, or the first one of a new session if the spec was edited.
    private func currentStatus(of task: AgentTask, now: Timestamp) -> AgentTaskStatus {
        let (status, generation) = (task.status, task.metadata.generation)
        guard TaskMachine.action(spec: task.spec, status: status, generation: generation, now: now) == .begin else {
            return status
        }
        return TaskMachine.beginning(
            after: status, uid: task.metadata.uid, generation: generation, changes: task.spec.changesDigest, now: now)
    }

    private func status(of task: AgentTask, after error: Status) -> AgentTaskStatus {
        let now = context.now()
        var status = currentStatus(of: task, now: now)
        status.enter(
            status.phase ?? .planning,
            message: "the API server refused a step, and the controller will retry: \(error)",
            needs: status.needs, generation: task.metadata.generation, at: now)
        return status
    }

    /// Leaves the action to the process with that role. If no process admits changes, the status says so.
    private func leave(_ task: AgentTask, action: TaskAction, status: AgentTaskStatus, now: Timestamp) -> Update {
        guard action == .plan, context.role == .carryingOut else { return Update(status: task.status) }
        var update = Update(status: task.status)
        if status.phase == .planning {
            update.outcome = .after(.seconds(10))
            if !context.hasAdmittingLeader() {
                update.status = status
                update.status.enter(
                    .planning, message: MissingLeader.message, generation: task.metadata.generation, at: now)
            }
        }
        return update.requeued(at: TaskMachine.deadline(spec: task.spec, status: status), now: now)
    }

    /// Writes the status, records its events, and counts it.
    func save(_ status: AgentTaskStatus, of task: AgentTask) async throws -> StatusWrite {
        guard status != task.status else { return .unchanged }
        guard
            context.role.contains(.admitting) || status.admission == nil
                || status.admission?.withoutSealedData == task.status.admission?.withoutSealedData
        else { throw TerminalError(ControllerError.notAdmitting("AgentTask \(task.key)")) }
        // The agent's limits count only tasks that were admitted. A change by somebody else is not the agent's failure.
        let wasAdmitted = status.phase != .denied && (!status.isOutdated || status.admission != nil)
        if let phase = status.phase, phase.isEnd, wasAdmitted, task.status.phase?.isEnd != true {
            try await pipeline.autonomy.end(
                task, hasFailed: phase != .succeeded && !status.isOutdated, at: context.now())
        }
        context.confirmedTasks.forget(task.key)
        let result = try await context.write(status, of: task)
        guard result == .written else { return result }
        memory[unrecordedStep: task.key] = nil
        if status.phase != .awaitingApproval { memory[waitingPlan: task.key] = nil }
        context.record(task, TaskEvents.between(task.status, status))
        breakGlass.recordEvents(of: task, task.status.breakGlass, status.breakGlass, now: context.now())
        if let refusal = status.newRefusal(after: task.status) { context.metrics.count(refusedBy: refusal.limit) }
        if let phase = status.phase, phase != task.status.phase {
            count(phase)
            context.metrics.recordTimes(from: task.status, to: status, at: context.now())
            if phase.isEnd, wasAdmitted { context.reportMissingTelemetry(of: task) }
        }
        return result
    }

    private func count(_ phase: TaskPhase) {
        context.metrics.count(entered: phase)
        switch phase {
        case .applying: context.metrics.count(.admitted)
        case .awaitingApproval: context.metrics.count(.waiting)
        case .denied: context.metrics.count(.denied)
        default: break
        }
    }
}

extension TaskReconciler.Update {
    /// Decides what a new failure means for the changes already made: roll them back, or wait for the policy checks.
    fileprivate mutating func settleFailure(of task: AgentTask, now: Timestamp) {
        let isNew = status.phase != task.status.phase || status.session?.id != task.status.session?.id
        guard isNew, let phase = status.phase, phase.isFailure || phase == .denied else { return }
        if task.status.phase != .rollingBack, task.status.failure == nil { status.abandonJobs() }
        guard phase == .failed else { return }
        let reason = status.message ?? "a change failed"
        let generation = task.metadata.generation
        if status.shouldRollBack(on: task.spec.onFailure) {
            status.rollBack(because: reason, isLeased: task.spec.leasesPools, generation: generation, at: now)
            outcome = .waitForChange
        } else if !task.spec.leasesPools, status.failure == nil, status.owesPolicyChecks {
            status.failure = reason
            status.enter(
                .verifying, message: "\(reason); waiting for policy checks", generation: generation, at: now)
            outcome = .requeue
        } else {
            status.failure = nil
        }
    }

    /// Reconciles the task again at its deadline at the latest.
    fileprivate func requeued(at deadline: Timestamp?, now: Timestamp) -> Self {
        guard let deadline, !(status.phase?.isEnd ?? false) else { return self }
        var update = self
        update.outcome = outcome.atLatest(after: max(deadline - now, .zero))
        return update
    }
}
