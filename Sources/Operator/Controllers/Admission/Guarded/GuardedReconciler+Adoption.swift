import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Planning
import Providers

extension GuardedReconciler {
    /// A spec that an admitted task wrote. It needs no second approval.
    struct AdoptedSpec {
        let source: AdmittedBy
        let change: ChangeRequest
        let purpose: WritePurpose
        let agent: AgentEligibility

        var isRollback: Bool {
            if case .rollback = purpose { true } else { false }
        }
    }

    /// Why the current policies would deny the spec; nil if they would not.
    func denial(of adopted: AdoptedSpec, at now: Timestamp) -> String? {
        admission.objection(to: adopted.change, for: adopted.purpose, agent: adopted.agent, at: now)?.message
    }

    /// Admits a task's spec for which this process holds no reservation.
    func admit(_ adopted: AdoptedSpec, of resource: Resource, _ earlier: Resource.Status, now: Timestamp) async throws
        -> Outcome
    {
        let request = AdmissionRequest(
            adopted.isRollback ? .rollback : .task, of: resource, change: adopted.change,
            basis: .admittedTask(adopted.purpose, adopted.agent))
        let outcome = try await pipeline.admit(request, at: now) { _ in
            record(of: resource, earlier, by: adopted.source, now: now)
        } save: { status in
            try await writer.save(admitted: status, of: resource)
        }
        switch outcome {
        case .admitted(_, let write): return write == .outdated ? .requeue : .waitForChange
        case .stopped(.held(let message, _, _)):
            return try await waitForHalt(resource, earlier: earlier, message: message, now: now)
        case .stopped(let stop): return try await writer.record(stop, of: resource, earlier: earlier, now: now)
        }
    }

    /// The source of a spec that this process has just written for a task; nil if there is none, or if a policy blocks
    /// it.
    func justWrittenSpec(of resource: Resource, now: Timestamp) -> AdmittedBy? {
        guard context.role == .all, let key = TaskAdoption.claimedTask(of: resource.metadata),
            let task = context.confirmedTasks.task(key, in: context.cluster, at: now), pendingSpec(of: resource) != nil,
            let adopted = adoptedSpec(of: resource, from: task, now: now), !adopted.isRollback,
            denial(of: adopted, at: now) == nil
        else { return nil }
        return adopted.source
    }

    /// Nil if no admitted task wrote the spec.
    func adoptedSpec(of resource: Resource, now: Timestamp) async throws -> AdoptedSpec? {
        guard let key = TaskAdoption.claimedTask(of: resource.metadata) else { return nil }
        // The cache may not show the task's admission yet.
        let reference = ResourceReference(kind: AgentTask.kind, key: key)
        guard let json = try await context.client.get(reference) else { return nil }
        let task: AgentTask
        do {
            task = try AgentTask(json: json)
        } catch {
            context.logger.warning("a task cannot be read", metadata: ["task": "\(key)", "error": "\(error)"])
            return nil
        }
        return adoptedSpec(of: resource, from: task, now: now)
    }

    private func adoptedSpec(of resource: Resource, from task: AgentTask, now: Timestamp) -> AdoptedSpec? {
        guard let source = TaskAdoption.source(of: resource, task: task, at: now) else { return nil }
        let isRollback = task.status.phase == .rollingBack
        let tolerated = task.status.admission?.targets.first { $0.change == source.change }?.tolerated ?? []
        return AdoptedSpec(
            source: source, change: admission.request(of: task, for: [TargetChange(editOf: resource)]),
            purpose: isRollback ? .rollback(tolerated: tolerated) : task.status.changing,
            agent: agent(of: task, for: resource))
    }

    /// A task that changes its own agent was admitted with the agent's earlier spec.
    private func agent(of task: AgentTask, for resource: Resource) -> AgentEligibility {
        guard var agent = resource as? AgentConfig, agent.metadata.name == task.spec.agent else {
            return admission.agent(of: task)
        }
        agent.spec = agent.status.admitted ?? agent.spec
        return AgentEligibility(
            name: agent.metadata.name, namespace: agent.metadata.namespace, config: .success(agent))
    }
}
