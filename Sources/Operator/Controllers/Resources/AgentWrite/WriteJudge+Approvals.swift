import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers
import Summaries

/// Lets a write pass as a step of the AgentTask that was admitted for it.
extension WriteJudge {
    func openTasks(of write: AgentWrite) -> [AgentTask] {
        context.cluster.openTasks(of: ObjectKey(namespace: write.namespace, name: write.task.spec.agent))
            .filter { $0.namespace == write.namespace }
            .compactMap { context.cluster.tasks.store[$0]?.value }
            .filter { $0.spec.isAppliedByRequester && write.isRequester(of: $0) }
    }

    /// The task that contains this write and has not allowed it yet. It is read from the API server, because the agent
    /// may learn of the admission before the cache does.
    func openTask(for write: AgentWrite) async throws -> AgentTask? {
        let requested = write.write.requested(named: AgentWrite.name)
        var held: AgentTask?
        let candidates = openTasks(of: write).filter { task in
            write.step(in: task) != nil || write.isRequested(by: task) || task.spec.writes.contains(requested)
        }
        for cached in candidates.sorted(by: { $0.status.admission != nil && $1.status.admission == nil }) {
            guard let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: cached.key))
            else { continue }
            let task = try AgentTask(json: json)
            guard task.status.phase?.isEnd != true, write.isRequester(of: task) else { continue }
            let step = write.step(in: task)
            if task.status.admission == nil
                || task.status.steps.contains(where: { $0.name == step && $0.phase == .pending })
            {
                return task
            }
            if task.status.steps.contains(where: { $0.name == step && $0.phase == .waiting }) { held = task }
        }
        if let held { throw ApprovalHeld(task: held.metadata.name) }
        return nil
    }

    /// Lets the write pass as a step of its admitted task; nil if the task is not admitted.
    func use(_ task: AgentTask, for write: AgentWrite, changes: [TargetChange]) async throws -> WriteVerdict? {
        guard task.status.phase == .applying, !task.spec.suspend, !task.metadata.isBeingDeleted,
            let step = write.step(in: task), let index = task.status.steps.firstIndex(where: { $0.name == step })
        else { return nil }
        let change: ChangeRequest = self.request(of: task, for: changes.map { task.planned($0, as: step) }, by: write)
        var request = AdmissionRequest(
            .write, of: task, change: change,
            basis: .admittedTask(task.status.changing, pipeline.admission.agent(of: task)))
        if write.write.verb == .create { request.createdNames = [step: write.review.key.name] }
        var verdict = WriteVerdict(.approved)
        verdict.task = task.metadata.name
        verdict.routine = task.status.plan?.changes.first { $0.name == step }?.routine ?? []
        if let plan = task.status.plan, task.spec.writes.count == 1 {
            verdict.summary = PlanSummary(
                PlanSummary.Source(
                    namespace: write.namespace, plan: plan, verdict: task.status.verdict,
                    approvals: task.status.approvals,
                    task: task.spec, wasAdmitted: true))
        }
        func stoppedVerdict(_ stop: AdmissionStop) throws(NotReady) -> WriteVerdict {
            if case .undecided(let reason) = stop { throw reason }
            return WriteVerdict(.denied, because: "AgentTask \(task.metadata.name) is admitted, but \(stop.message)")
        }
        let now = context.now()
        var status = task.status
        let snapshot: Snapshot = try admission.lock.assumed.snapshot(for: change.uid, at: now)
        let input: GateInput = try snapshot.evaluate(change)
        verdict.shortages = input.shortages
        if let cause = try excess(of: input, asking: change, overStep: step, of: task, in: snapshot) {
            if let doubt = input.doubt { throw doubt }
            guard !write.review.isDryRun else { return nil }
            status.steps[index] = WriteMachine.outdated(status.steps[index], because: cause)
            try await store(outdated: status, of: task)
            // The next try judges the write without this task.
            throw ControllerError.outdatedRead("AgentTask \(task.key)")
        }
        guard !write.review.isDryRun else {
            if case .failure(let stop) = pipeline.preview(request, at: now) { return try stoppedVerdict(stop) }
            return verdict
        }
        status.steps[index] = WriteMachine.attempted(
            status.steps[index], write.review.sentWrite(write.write)?.attempt, at: now)
        switch try await pipeline.admit(
            request, at: now, record: { _ in (status, nil) },
            save: { try await save($0.steps[index], at: index, of: task) })
        {
        case .admitted(_, .written): return verdict
        case .admitted: throw ControllerError.outdatedRead("AgentTask \(task.key)")
        case .stopped(let stop): return try stoppedVerdict(stop)
        }
    }

    /// Takes the admission from a command that would now cause a loss or a cost that its plan does not show. Each write is checked
    /// too, but a refusal halfway leaves a part of the command applied.
    ///
    /// - Returns: the reason; nil if the admission holds.
    func outdate(_ task: AgentTask, beforeCommand whole: AgentWrite) async throws -> String? {
        guard let plan = task.status.plan, !task.status.hasBegunWrites else { return nil }
        let change: ChangeRequest = request(of: task, forCommand: whole)
        let input: GateInput = try admission.lock.assumed.snapshot(for: change.uid, at: context.now())
            .evaluate(step: change, of: plan)
        let harm: String? = input.harm(beyond: plan, admittedAt: task.status.admission?.at)
        guard let loss = harm ?? input.unseenExcess(beyond: plan) else { return nil }
        if let doubt = input.doubt { throw doubt }
        guard !whole.review.isDryRun else { return loss }
        var status: AgentTaskStatus = task.status
        status.steps = status.steps.map { WriteMachine.outdated($0, because: loss) }
        // After a conflict, the next attempt finds the same loss.
        try await store(outdated: status, of: task)
        return loss
    }

    /// Also gives back the room of the outdated steps. The same writes are judged anew in a moment, and must not count twice.
    private func store(outdated status: AgentTaskStatus, of task: AgentTask) async throws {
        guard try await context.write(status, of: task) == .written else { return }
        var stored: AgentTask = task
        stored.status = status
        try await pipeline.ledgers.followWorkloads(in: task.metadata.namespace, knowing: stored)
    }

    /// Why the policies would stop an admitted command halfway; nil if they would not. Its approval stays, because room can come back.
    func objection(to task: AgentTask, beforeCommand whole: AgentWrite) throws -> String? {
        guard !task.status.hasBegunWrites, let agent = admission.agent(of: task).known else { return nil }
        var change: ChangeRequest = request(of: task, forCommand: whole)
        change.agent = agent
        let snapshot: Snapshot = try admission.lock.assumed.snapshot(for: change.uid, at: context.now())
        let objection: WriteObjection? = try admission.objection(
            to: try snapshot.evaluate(admitted: change), for: task.status.changing)
        return objection.map { "AgentTask \(task.metadata.name) is admitted, but \($0.message)" }
    }

    private func request(of task: AgentTask, forCommand whole: AgentWrite) -> ChangeRequest {
        var changes: [TargetChange] = []
        for (write, requested) in zip(whole.parts, whole.task.spec.writes) {
            guard let step = write.planned(among: task.status.plan?.changes ?? [])?.name else { continue }
            changes += whole.request.changes.filter { $0.stepName == requested.name }.map { task.planned($0, as: step) }
        }
        return request(of: task, for: changes, by: whole)
    }

    private func request(of task: AgentTask, for changes: [TargetChange], by write: AgentWrite) -> ChangeRequest {
        var request: ChangeRequest = pipeline.admission.request(of: task, for: changes)
        // Use the user and groups of this request, which may have changed since the plan.
        (request.requester, request.requesterGroups) = (write.review.user, write.review.groups)
        request.hasAcceptedSurge = task.status.plan?.terms?.surgeGPUs != nil
        return request
    }

    /// Why a write now does more than its admitted step; nil if it does not.
    private func excess(
        of input: GateInput, asking request: ChangeRequest, overStep step: String, of task: AgentTask,
        in snapshot: Snapshot
    ) throws -> String? {
        let (status, policies): (AgentTaskStatus, PolicySet) = (task.status, context.cluster.policySetNow)
        guard let plan = status.plan, let change = request.changes.first else { return nil }
        let start: JSONValue? = status.admission?.targets.first { $0.change == step }?.startingReplicas
        if start != nil, policies.harmsAddedReplicas(change, beyond: [start]) {
            return "\(change.kind.name) \(change.target) was scaled up after the admission, and needs those replicas"
        }
        // Replicas that somebody has removed since the admission are part of the size that was approved.
        let priced: GateInput =
            try request.starting(step, withAtLeast: start).map { try snapshot.evaluate($0) } ?? input
        if let rise = Gate.priceRise(of: priced, since: plan, approvedIn: status.approvals) { return rise }
        if let end = priced.laterEnd(thanIn: plan) { return end }
        let present: GateInput = try snapshot.evaluate(step: request, of: plan)
        if let loss = present.loss(beyond: plan, admittedAt: status.admission?.at) { return loss }
        // A command that has begun is better finished.
        if !status.hasBegunWrites, let excess = present.unseenExcess(beyond: plan) { return excess }
        return status.verdict.flatMap { Gate.newRequirement(of: input, since: $0) }
    }

    /// Stores the step only on a version in which it is still pending, so its write is allowed only once.
    private func save(_ step: StepStatus, at index: Int, of judged: AgentTask) async throws -> StatusWrite {
        let pending: StepStatus = judged.status.steps[index]
        let update: TaskUpdates.Update = try await context.taskUpdates.update(judged.key, in: context) {
            if !hasTimedOut(), $0.hasSameTerms(as: judged), $0.status.steps[index] == pending {
                $0.status.steps[index] = step
            }
        }
        guard hasTimedOut() else { return update == nil ? .outdated : .written }
        // The agent gets a refusal, and the write of a role or a Secret leaves no trace that would free its approval later.
        if update != nil {
            _ = try await context.taskUpdates.update(judged.key, in: context) {
                if $0.hasSameTerms(as: judged), $0.status.steps[index].attempts == step.attempts {
                    $0.status.steps[index] = pending
                }
            }
        }
        throw ControllerError.blocked(Self.lateness)
    }
}

extension ChangeRequest {
    /// The request as if the target of a step had so many replicas now; nil unless it has fewer, and the step adds some.
    fileprivate func starting(_ step: String, withAtLeast replicas: JSONValue?) -> ChangeRequest? {
        guard let index = changes.firstIndex(where: { $0.name == step }), let size = replicas?.integerValue,
            let live = changes[index].before?["replicas"]?.integerValue, live < size,
            live < changes[index].after?["replicas"]?.integerValue ?? 0
        else { return nil }
        var request: ChangeRequest = self
        request.changes[index].before?["replicas"] = replicas
        return request
    }
}

extension AgentTask {
    /// A change of a write under the name, and with the lease, that it has in the plan.
    fileprivate func planned(_ written: TargetChange, as step: String) -> TargetChange {
        var change: TargetChange = written
        change.name = step + written.name.dropFirst(written.stepName.count)
        let planned: PlannedChange? = status.plan?.changes.first { $0.name == change.name }
        change.state.plannedLease = planned?.lease
        // A hook can have got another name, and its room is reserved under the planned one.
        if change.name == step, let planned { change.target = planned.target }
        return change
    }

    /// Whether a decision on one step of the other version still holds.
    fileprivate func hasSameTerms(as other: AgentTask) -> Bool {
        metadata.uid == other.metadata.uid && metadata.generation == other.metadata.generation
            && metadata.annotations == other.metadata.annotations && !metadata.isBeingDeleted
            && status.phase == other.status.phase && status.admission == other.status.admission
            && status.steps.map(\.name) == other.status.steps.map(\.name)
    }
}
