import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers
import Summaries

/// A write that needs approval becomes an AgentTask, so that approvers, the console and the journal treat it like any other.
extension WriteJudge {
    /// An agent in a loop must not flood the approvers, or the API server with tasks that the controller creates.
    static let maximumOpenRequests: Int = 20
    /// How long a user's denial also applies to repetitions of the same write.
    private static let denialTime: Duration = .seconds(3_600)

    private func openTasks(of write: AgentWrite) -> [AgentTask] {
        context.cluster.openTasks(of: ObjectKey(namespace: write.namespace, name: write.task.spec.agent))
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
        let named = changes.map { change in
            var change = change
            change.name = step + change.name.dropFirst(AgentWrite.name.count)
            return change
        }
        var change = pipeline.admission.request(of: task, for: named)
        // Use the user and groups of this request, which may have changed since the plan.
        (change.requester, change.requesterGroups) = (write.review.user, write.review.groups)

        let request = AdmissionRequest(
            .write, of: task, change: change,
            basis: .admittedTask(task.status.changing, pipeline.admission.agent(of: task)))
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
        func stoppedVerdict(_ stop: AdmissionStop) -> WriteVerdict {
            WriteVerdict(.denied, because: "AgentTask \(task.metadata.name) is admitted, but \(stop.message)")
        }
        let now = context.now()
        var status = task.status
        let gate = pipeline.gateContext(for: request, isStored: false, at: now)
        verdict.shortages = Gate.shortages(of: change, in: gate)
        if let plan = status.plan,
            let cause = Gate.priceRise(of: change, since: plan, approvedIn: status.approvals, in: gate)
        {
            guard !write.review.isDryRun else { return nil }
            status.steps[index] = WriteMachine.outdated(status.steps[index], because: cause)
            _ = try await context.write(status, of: task)
            // The next try judges the write without this task.
            throw ControllerError.outdatedRead("AgentTask \(task.key)")
        }
        guard !write.review.isDryRun else {
            if case .failure(let stop) = pipeline.preview(request, at: now) { return stoppedVerdict(stop) }
            return verdict
        }
        status.steps[index] = WriteMachine.attempted(
            status.steps[index], write.review.sentWrite(write.write)?.attempt, at: now)
        // The status write is conditional on the version in which the step was pending, so the write is allowed only
        // once.
        switch try await pipeline.admit(
            request, at: now, record: { _ in (status, nil) }, save: { try await context.write($0, of: task) })
        {
        case .admitted(_, .written): return verdict
        case .admitted: throw ControllerError.outdatedRead("AgentTask \(task.key)")
        case .stopped(let stop): return stoppedVerdict(stop)
        }
    }

    /// Creates the task for a write, unless there is one, and tells the agent how to wait for it.
    func askForApproval(of write: AgentWrite, _ verdict: WriteVerdict, existing: AgentTask?) async throws
        -> WriteVerdict
    {
        var key = existing?.key ?? write.task.key
        if existing == nil {
            var number = 1
            while let earlier = context.cluster.tasks.store[key]?.value, !isUnanswered(earlier, write) {
                if let denial = denial(of: earlier, write) { return denial }
                number += 1
                key = ObjectKey(namespace: key.namespace, name: "\(write.task.key.name)-\(number)")
            }
            guard openTasks(of: write).count < Self.maximumOpenRequests else {
                return WriteVerdict(
                    .denied, because: "\(Self.maximumOpenRequests) of your writes are already pending",
                    advice: ["Wait for their approval, or delete their AgentTasks."])
            }
            try await create(try await sealedTask(for: write), named: key.name)
        }
        var verdict = verdict
        verdict.task = key.name
        verdict.advice += [
            "The request is AgentTask \(key.name)." + (link(key).map { " Approvers can open \($0)" } ?? "")
        ]
        verdict.advice += [
            "Next, run: interlock wait \(key.name) -n \(key.namespace)",
            "When it is approved, repeat exactly this command within \(WriteMachine.timeout). It is then allowed once.",
        ]
        return verdict
    }

    /// Whether the cache shows a task that a request for the same write has only just created, or that a limit has just refused.
    private func isUnanswered(_ task: AgentTask, _ write: AgentWrite) -> Bool {
        guard write.isRequested(by: task), let phase = task.status.phase
        else {
            return task.status.phase == nil
        }
        let isRecent = task.status.session?.lastProgressAt.map { context.now() - $0 < .seconds(60) } ?? false
        return phase == .planning || (task.status.refusal != nil && isRecent)
    }

    private func denial(of task: AgentTask, _ write: AgentWrite) -> WriteVerdict? {
        guard write.isRequester(of: task), task.status.phase == .denied, let at = task.status.session?.lastProgressAt,
            context.now() - at < Self.denialTime
        else { return nil }
        return WriteVerdict(
            .denied,
            because: "AgentTask \(task.metadata.name) requested this write: \(task.status.message ?? "it was denied")",
            advice: ["Do not retry. Tell a human what you need."])
    }

    /// The task with the whole write, for those who may read its target.
    private func sealedTask(for write: AgentWrite) async throws -> AgentTask {
        var (task, requested) = (write.task, write.write.requested(named: AgentWrite.name))
        if requested.hasSecretValues {
            let key = ObjectKey(namespace: write.namespace, name: RequestedWrite.keyHolderOfCreations)
            var holder: JSONValue? = write.write.stored
            if holder == nil { holder = try await context.client.get(ResourceReference(kind: .configMap, key: key)) }
            // Only a server for tests, which has no controller manager, lacks that ConfigMap.
            requested = holder.map(requested.sealed) ?? requested
        }
        task.spec.writes = [requested]
        return task
    }

    private func create(_ task: AgentTask, named name: String) async throws {
        let manifest: JSONValue = [
            "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
            "metadata": ["name": .string(name), "annotations": task.metadata.annotations.json], "spec": task.spec.json,
        ]
        do {
            _ = try await context.client(of: self).create(AgentTask.kind, in: task.metadata.namespace, manifest)
        } catch let status as Status where status.hasCode(.conflict) {
            // The name is derived from the write, so the existing task is from an earlier attempt.
        }
    }
}
