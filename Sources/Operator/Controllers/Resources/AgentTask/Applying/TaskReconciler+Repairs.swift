import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning

extension TaskReconciler {
    /// The name of a task that waits for this step, and that repairs the workload which the step has left unready.
    ///
    /// Only one task changes an object at a time, so the outage would otherwise last until the step's timeout. Only the step's own
    /// requester can end it this way, because the repair has no verdict yet.
    func repair(waitingFor step: TaskStep) async throws -> String? {
        let (task, target) = (step.task, step.change.target)
        guard step.status.phase == .waiting, !target.kind.isOwn, let start = step.status.startedAt else { return nil }
        for key in context.cluster.tasks(in: [.planning], namespace: task.key.namespace) {
            guard let other = context.cluster.tasks.store[key]?.value, other.follows(task, writtenAt: start),
                let change = other.spec.changes.first(where: { $0.target.isSameObject(as: target) }),
                change.content?["template"] != nil, try await isRepair(change, of: other)
            else { continue }
            return key.name
        }
        return nil
    }

    /// Starts a deletion that follows this step, and without which the step cannot finish. Nil if there is none.
    ///
    /// A StatefulSet that starts its pods in order never replaces an unready one, not even for a new template.
    func deletePod(blocking step: TaskStep) async throws -> Update? {
        let (task, update) = (step.task, step.updateWithStep)
        guard step.admitted.kind == .statefulSet, step.admitted.operation == .apply, update.status.phase == .applying,
            task.status.steps.contains(where: { $0.name == step.status.name && $0.phase == .waiting })
        else { return nil }
        let deletions: [TaskStep] = step.admission.targets.drop { $0.change != step.admitted.change }.dropFirst()
            .prefix { $0.kind == .pod && $0.operation == .delete }
            .compactMap { TaskStep($0, of: task, admission: step.admission, update: update, now: step.now) }
            .filter { !$0.status.hasBegun }
        // Until its controller has seen the template, the replacement would get the old one.
        guard !deletions.isEmpty, let set = try await targets(of: task).live(step.change.target, fields: nil),
            set.state.status?["observedGeneration"]?.integerValue == Int64(set.metadata.generation)
        else { return nil }
        for var deletion in deletions {
            guard let pod = try await targets(of: task).live(deletion.change.target, fields: nil),
                pod.metadata.uid == deletion.admitted.uid, pod.state.isUnreadyPod(ofSet: set.metadata.name)
            else { continue }
            if let measuring = await measuring(before: deletion.change.name, task, update, now: step.now) {
                return measuring
            }
            try await applyChange(&deletion)
            return deletion.updateWithStep
        }
        return nil
    }

    private func isRepair(_ change: TaskChange, of task: AgentTask) async throws -> Bool {
        let provenance: Provenance = await approvals.evidence(on: task, .creator, task.status.approvals).provenance
        let agent: AgentEligibility = admission.agent(of: task, requestedBy: provenance)
        guard !agent.isDenied else { return false }
        let asking: ChangeRequest = context.cluster.planner(in: task.metadata.namespace).request(
            for: .task(task), by: .init(provenance, as: agent), changes: [])
        var access: TargetAccess = targets(of: task)
        (access.dryRuns, access.ignoresActiveTasks) = (nil, true)
        let targets: [PlannedTarget] = try await access.planning { try $0.plan(change, for: asking) }
        guard case .planned(let planned, _, let denials)? = targets.first else { return false }
        return denials.isEmpty && context.cluster.policySetNow.isRepair(planned)
    }
}

extension AgentTask {
    /// Whether the same requester has sent or edited it afterward. One that was sent together with the other answers no failure.
    fileprivate func follows(_ earlier: AgentTask, writtenAt start: Timestamp) -> Bool {
        let created: Timestamp? = metadata.creationTimestamp.flatMap(Timestamp.init(parsing:))
        let sent: Timestamp? = metadata.generation > 1 ? status.session?.startedAt : created
        return sent.map { $0 > start } == true && spec.agent == earlier.spec.agent
            && status.approvals?.proof?.requester == earlier.status.approvals?.proof?.requester
    }
}
