import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Providers

/// The gate's decision on the deletion of a pool.
extension PoolDeletion {
    func decide(
        _ admitted: GPUNodePoolSpec, earlier: GPUNodePoolStatus, now: Timestamp
    ) async throws -> Outcome {
        if let task = try await admittedTask() {
            return try await admit(
                earlier,
                message: "the deletion is admitted with plan \(PlanName.short(task.digest)) of task \(task.name)",
                isApproved: task.isApproved,
                now: now)
        }
        if let reason = context.cluster.notReadyReason() {
            var status = earlier
            status.set(
                ReadyState(progress: .reconciling, reason: ConditionReason.waiting, message: reason),
                generation: pool.metadata.generation, at: now)
            return try await writer.save(status, of: pool) == .outdated ? .requeue : .after(.seconds(5))
        }
        let evidence = await admission.approvals.evidence(on: pool, .editor, pool.status.approvals)
        let isConfirmed = try await admission.approvals.confirmNewRequester(
            evidence.provenance, after: pool.status.approvals)
        let request = try await context.withEvictions(self.request(admitted), after: earlier.plan)
        let preview = gateResult(request, earlier: earlier, evidence: evidence, now: now)
        guard preview.isAdmitted else {
            return try await writer.hold(pool, earlier: earlier, result: explained(preview), now: now)
        }
        guard try await admission.knowsAllPolicies() else { return .outdatedPolicies }
        if !isConfirmed { try await admission.approvals.confirm(evidence.provenance) }
        return try await admission.lock.withLock {
            if let reason = context.cluster.notReadyReason() { throw ControllerError.blocked(reason) }
            let result = gateResult(request, earlier: earlier, evidence: evidence, now: now)
            guard result.isAdmitted else {
                return (try await writer.hold(pool, earlier: earlier, result: explained(result), now: now), nil)
            }
            var status = earlier
            status.approvals = result.approvals.markingUsed()
            status.record(result.breakGlass, generation: pool.metadata.generation, at: now)
            let plan = PlanName.short(result.assessment.plan.digest)
            let outcome = try await admit(
                status, message: "the deletion is admitted with plan \(plan)\(result.emergency)",
                isApproved: result.assessment.verdict.decision == .requireApproval, now: now)
            return (outcome, nil)
        }
    }

    private func admit(
        _ earlier: GPUNodePoolStatus, message: String, isApproved: Bool, now: Timestamp
    ) async throws -> Outcome {
        guard context.role.contains(.admitting) else {
            throw TerminalError(ControllerError.notAdmitting("\(GPUNodePool.kind.kind) \(pool.key)"))
        }
        var status = earlier
        status.withdrawPlan()
        status.isDeletionApproved = isApproved ? true : nil
        let release = reference.map { "; Interlock lets go of \($0), whose nodes keep running and count to no budget" }
        let message = message + (release ?? "")
        let generation = pool.metadata.generation
        status.conditions.mark(
            ConditionType.draining, reason: ConditionReason.admitted, message: message, generation: generation, at: now)
        status.set(
            ReadyState(progress: .reconciling, reason: reason, message: message),
            generation: generation,
            at: now)
        let write = try await writer.save(status, of: pool)
        if write == .written {
            context.metrics.count(.admitted)
            context.record(pool, [ResourceEvent(EventReason.admitted, message)])
        }
        return write == .outdated ? .requeue : .after(.requeueDelay)
    }

    /// The deletion as a change. The API server does not reveal who requested it.
    private func request(_ admitted: GPUNodePoolSpec) -> ChangeRequest {
        let metadata = pool.metadata
        let change = TargetChange(
            name: "delete", kind: .gpuNodePool, target: metadata.name, targetUID: metadata.uid,
            labels: metadata.labels, operation: .delete, before: admitted.json, after: nil,
            scaling: pool.status.scaling, nodes: pool.status.nodes)
        var request = ChangeRequest(
            uid: metadata.uid, namespace: metadata.namespace,
            namespaceLabels: context.cluster.labels(ofNamespace: metadata.namespace), requester: nil,
            changes: [change]
        )
        request.isRequesterUnknowable = true
        return request
    }

    private func gateResult(
        _ request: ChangeRequest, earlier: GPUNodePoolStatus, evidence: ApprovalEvidence, now: Timestamp
    ) -> GateResult {
        GateResult(
            ofEdit: request, in: admission.lock.assumed.gateContext(for: pool.metadata.uid, at: now),
            evidence: evidence, stored: (earlier.plan, earlier.verdict, earlier.approvals))
    }

    private func explained(_ result: GateResult) -> GateResult {
        var result = result
        result.unknownRequesterReason = Self.unknownRequester
        let meanwhile = reference.map { "governs \($0)" } ?? "keeps its nodes"
        result.denialAdvice = "; Kubernetes cannot cancel a deletion, so the pool \(meanwhile) until a policy allows it"
        return result
    }

    private static let unknownRequester = """
        the API server does not reveal who deleted the pool, and one of the approvers may be that person; a rule with \
        separationOfDuties therefore needs one more approval
        """

    /// The task whose admitted plan deletes this pool with its current admitted spec.
    private func admittedTask() async throws -> (name: ObjectKey, digest: String, isApproved: Bool)? {
        for key in context.cluster.openTasks(for: .gpuNodePool, pool.key)
        where context.cluster.tasks.store[key]?.deletesSomething == true {
            // The cache may be older than an edit of the task.
            let reference = ResourceReference(kind: AgentTask.kind, key: key)
            guard let json = try await context.client.get(reference) else { continue }
            do {
                let task = try AgentTask(json: json)
                if let digest = TaskAdoption.deletion(of: pool, by: task) {
                    // The plan of a task that is rolled back showed no evictions from the pool that it created.
                    let isApproved = task.status.phase == .applying && task.status.verdict?.decision == .requireApproval
                    return (key, digest, isApproved)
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
