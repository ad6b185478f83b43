import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Planning
import Providers

/// The gate's decision on the deletion of a pool.
extension PoolDeletion {
    func decide(
        _ admitted: GPUNodePoolSpec, earlier: GPUNodePoolStatus, now: Timestamp
    ) async throws -> Outcome {
        if let task = try await admittedTask() {
            let plan = "\(PlanName.short(task.digest)) of task \(task.name)"
            let status = draining(earlier, plan: plan, isApproved: task.isApproved, seen: task.seen, now: now)
            return outcome(of: try await save(status))
        }
        let plan = try await writer.newPlan(on: pool, earlier)
        let change = try await context.withProviderFacts(request(admitted), after: earlier.plan)
        let request = AdmissionRequest(.deletion, of: pool, change: change, basis: .newPlan(plan))
        let decided = try await actuator.providers.pipeline.admit(request, at: now) { result in
            var status = earlier
            status.use(result, generation: pool.metadata.generation, at: now)
            let plan = PlanName.short(result?.assessment.plan.digest ?? "") + (result?.emergency ?? "")
            let isApproved = result?.assessment.verdict.decision == .requireApproval
            let seen = result?.assessment.plan.drain(of: Self.change, seenIn: result?.approvals)
            return (draining(status, plan: plan, isApproved: isApproved, seen: seen, now: now), nil)
        } save: { status in
            try await save(status)
        }
        switch decided {
        case .admitted(_, let write): return outcome(of: write)
        case .stopped(.refused(let result)):
            return try await writer.record(.refused(explained(result)), of: pool, earlier: earlier, now: now)
        case .stopped(let stop): return try await writer.record(stop, of: pool, earlier: earlier, now: now)
        }
    }

    /// The name of the change in the plan of a direct deletion.
    private static let change: String = "delete"

    private func outcome(of write: StatusWrite) -> Outcome { write == .outdated ? .requeue : .after(.requeueDelay) }

    /// The status in which the deletion is admitted.
    private func draining(
        _ earlier: GPUNodePoolStatus, plan: String, isApproved: Bool, seen: PlanTerms.Drain?, now: Timestamp
    )
        -> GPUNodePoolStatus
    {
        var status = earlier
        status.withdrawPlan()
        status.isDeletionApproved = isApproved ? true : nil
        status.admittedBy?.record(isApproved ? seen : nil)
        let release = reference.map {
            "; Interlock stops managing \($0), whose nodes keep running and do not count toward any budget"
        }
        let message = "the deletion is admitted with plan \(plan)" + (release ?? "")
        let generation = pool.metadata.generation
        status.conditions.mark(
            ConditionType.draining, reason: ConditionReason.admitted, message: message, generation: generation, at: now)
        status.set(
            ReadyState(progress: .reconciling, reason: reason, message: message), generation: generation, at: now)
        return status
    }

    private func save(_ status: GPUNodePoolStatus) async throws -> StatusWrite {
        let write = try await writer.save(admitted: status, of: pool)
        if write == .written, let message = status.conditions[ConditionType.draining]?.message {
            context.record(pool, [ResourceEvent(EventReason.admitted, message)])
        }
        return write
    }

    /// The deletion as a change.
    private func request(_ admitted: GPUNodePoolSpec) -> ChangeRequest {
        let metadata = pool.metadata
        let change = TargetChange(
            name: Self.change, kind: .gpuNodePool, target: metadata.name, targetUID: metadata.uid,
            labels: metadata.labels, operation: .delete, before: admitted.json, after: nil,
            scaling: pool.status.scaling, nodes: pool.status.nodes)
        return context.cluster.planner(in: metadata.namespace).request(
            for: .deletion(uid: metadata.uid), changes: [change])
    }

    private func explained(_ result: GateResult) -> GateResult {
        var result = result
        result.unknownRequesterReason = Self.unknownRequester
        let meanwhile = reference.map { "governs \($0)" } ?? "keeps its nodes"
        result.denialAdvice = "; Kubernetes cannot cancel a deletion, so the pool \(meanwhile) until a policy allows it"
        return result
    }

    private static let unknownRequester = """
        the API server does not reveal who deleted the pool, and one of the approvers may be that user; a rule with \
        separationOfDuties therefore needs one more approval
        """

    /// The task whose admitted plan deletes this pool with its current admitted spec.
    private func admittedTask() async throws -> (
        name: ObjectKey, digest: String, isApproved: Bool, seen: PlanTerms.Drain?
    )? {
        for key in context.cluster.openTasks(for: .gpuNodePool, pool.key)
        where context.cluster.tasks.store[key]?.deletesSomething == true {
            // The cache may be older than an edit of the task.
            let reference = ResourceReference(kind: AgentTask.kind, key: key)
            guard let json = try await context.client.get(reference) else { continue }
            do {
                let task = try AgentTask(json: json)
                if let digest = TaskAdoption.deletion(of: pool, by: task) {
                    // A deletion by rollback does not count as approved, because the task's plan showed no evictions
                    // from the pool that it created.
                    let isApproved = task.status.phase == .applying && task.status.verdict?.decision == .requireApproval
                    let change = task.status.admission?.targets.first { $0.uid == pool.metadata.uid }?.change
                    let seen = task.status.plan?.drain(of: change ?? "", seenIn: task.status.approvals)
                    return (key, digest, isApproved, seen)
                }
            } catch {
                context.logger.warning(
                    "cannot read a task", metadata: ["task": "\(key)", "error": "\(error)"])
            }
        }
        return nil
    }
}

extension TaskAdoption {
    /// The digest of the task's admitted plan if it deletes this pool; nil otherwise.
    static func deletion(of pool: GPUNodePool, by task: AgentTask) -> String? {
        guard task.metadata.namespace == pool.metadata.namespace, !task.metadata.isBeingDeleted,
            let admission = task.status.admission
        else { return nil }
        if task.status.phase == .rollingBack { return rollback(of: pool, admission, task.status.rollback) }
        guard task.status.phase == .applying, task.status.observedGeneration == task.metadata.generation else {
            return nil
        }
        let isTarget = admission.targets.contains { target in
            target.kind == .gpuNodePool && target.name == pool.metadata.name && target.operation == .delete
                && target.uid == pool.metadata.uid && target.before == pool.status.admittedDigest
        }
        return isTarget ? admission.digest : nil
    }

    /// A rollback deletes a pool that the task created, and that nobody has changed since.
    private static func rollback(
        of pool: GPUNodePool, _ admission: TaskAdmission, _ rollback: RollbackStatus?
    ) -> String? {
        let isCreated = admission.targets.contains { target in
            target.kind == .gpuNodePool && target.name == pool.metadata.name && target.operation == .apply
                && target.uid == nil && target.after == pool.status.baseDigest
                && pool.status.admittedBy?.digest == admission.digest
        }
        return isCreated ? rollback?.digest : nil
    }
}
