import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers

extension TaskReconciler {
    /// What the pipeline needs to decide about a task.
    ///
    /// - Parameter isConfirmed: whether the API server has confirmed the provenance in `evidence`.
    func admissionRequest(
        of task: AgentTask, _ status: AgentTaskStatus, for change: ChangeRequest, evidence: ApprovalEvidence,
        isConfirmed: Bool = false
    ) -> AdmissionRequest {
        var plan = AdmissionRequest.NewPlan(evidence: evidence, stored: (status.plan, status.verdict, status.approvals))
        plan.confirmEvidence = { [memory, approvals] in
            if !isConfirmed { try await memory.confirm(evidence.provenance.versions, for: task, with: approvals) }
        }
        plan.task = task
        plan.task?.status = status
        plan.targets = task.spec.allChanges.map(\.target)
        plan.jobs = jobNames(of: task, status)
        return AdmissionRequest(.task, of: task, change: change, basis: .newPlan(plan))
    }

    /// Asks for the admission of the plan, and records the answer.
    ///
    /// - Parameter fresh: lets this reconcile write the first change, too; nil if it must not.
    func admit(
        _ task: AgentTask, _ earlier: AgentTaskStatus, request: AdmissionRequest, targets: [AdmittedTarget],
        fresh: FreshAdmission?, now: Timestamp
    ) async throws -> Update {
        let outcome = try await pipeline.admit(request, at: now) { result in
            var targets: [AdmittedTarget] =
                try result.map { try ledgers.targets(targets, leasedBy: $0.input) } ?? targets
            if let result, task.spec.onFailure == .rollback || !result.assessment.verification.isEmpty {
                noteViolations(before: result.input, in: &targets)
            }
            var status = result.map { recorded($0, of: task, earlier: earlier, targets: targets, now: now).status }
            let version = task.metadata.resourceVersion
            if let change = request.change.changes.first, change.kind == .grant, let plan = result?.assessment.plan {
                let grant = GrantStatus(
                    try Grant(json: change.after ?? [:]), admitting: plan, for: request.change, after: earlier.grant,
                    at: now)
                status?.grant = grant
                status?.lease = nil
                status?.enter(.applying, message: grant.phaseMessage, generation: task.metadata.generation, at: now)
                return (
                    status ?? earlier,
                    .grant(task.key, uid: task.metadata.uid, version: version, GrantReserve(grant, of: task.key))
                )
            }
            return (status ?? earlier, .task(task.key, uid: task.metadata.uid, version: version, targets: targets))
        } save: { status in
            try await save(status, of: task)
        }
        var update = Update(status: earlier)
        let generation = task.metadata.generation
        switch outcome {
        case .admitted(let status, let write):
            update = Update(status: status, outcome: write == .outdated ? .requeue : .waitForChange, next: .nothing)
            let reference = ResourceReference(kind: AgentTask.kind, key: task.key)
            if write == .written, let fresh, let version = context.writes.version(of: reference) {
                update.next = .firstChange(version: version, fresh)
            }
        case .stopped(.refused(let result)):
            update = recorded(result, of: task, earlier: earlier, targets: targets, now: now)
        case .stopped(.undecided(let reason)): throw reason
        case .stopped(.held(let message, let end, let result)):
            if let result { update.status.set(result) }
            update.status.hold(in: .planning, because: message, generation: generation, at: now)
            update.outcome = Self.nextCheck(of: end, now: now)
        }
        return update
    }

    /// The status of a task that is pending approval; nil if the gate's verdict is different. Records nothing.
    ///
    /// - Parameter keepsExplanation: whether to reuse the stored explanation if the plan and verdict are unchanged.
    func waitForApproval(
        of task: AgentTask, _ status: AgentTaskStatus, request: AdmissionRequest, targets: [AdmittedTarget],
        keepsExplanation: Bool, now: Timestamp
    ) -> Update? {
        let stored = keepsExplanation ? (status.plan, status.verdict) : (nil, nil)
        guard case .failure(.refused(let result)) = pipeline.judge(request, isStored: true, reusing: stored, at: now),
            case .waiting = result.admission
        else { return nil }
        return recorded(result, of: task, earlier: status, targets: targets, now: now)
    }

    /// Records the limits that the targets already violate, so that only new violations block a rollback, and the
    /// leases that the task ends.
    private func noteViolations(before input: GateInput, in targets: inout [AdmittedTarget]) {
        for index in targets.indices where targets[index].earlierDigest != nil {
            let name = targets[index].change
            let changes: [TargetChange] = input.asked.changes.filter {
                $0.name == name || $0.name.hasPrefix(name + "/")
            }
            targets[index].tolerated = Gate.toleratedViolations(before: changes, of: input)
            if !targets[index].kind.isOwn { targets[index].over = input.sizeWithoutLease(endedBy: name) }
        }
    }

    private func recorded(
        _ result: GateResult, of task: AgentTask, earlier: AgentTaskStatus, targets: [AdmittedTarget],
        now: Timestamp
    ) -> Update {
        var status = earlier
        let generation = task.metadata.generation
        status.set(result)
        status.resetSteps(to: targets.map(\.change))
        switch result.admission {
        case .admitted(let approvals):
            status.admit(result.assessment, approvals: approvals, spec: task.spec, targets: targets, at: now)
            let lease: DurationString? =
                task.spec.isAppliedByRequester ? nil : status.approverTerms?.lease ?? task.spec.lease
            status.lease = lease.map { LeaseStatus(LeaseTerm(from: now, lasting: $0)) }
            status.record(result.breakGlass, generation: generation, at: now)
            let message =
                task.spec.isAppliedByRequester
                ? status.waitingForWrites(of: task.spec.agent, at: now)
                : "admitted\(result.emergency); applying the changes"
            status.enter(
                .applying, message: message, generation: generation, at: now
            )
            return Update(status: status)
        case .waiting(_, let needs):
            var result = result
            if result.unknownRequesterReason != nil { result.unknownRequesterReason = UnprovenRequester.message }
            status.enter(
                .awaitingApproval, message: result.waitingMessage(needs), needs: result.approvals.shortNeeds ?? needs,
                generation: generation, at: now)
            return Update(status: status, outcome: result.nextCheck(at: now).map { .after($0) } ?? .waitForChange)
        case .denied:
            guard let temporary = result.temporaryDenial else {
                status.enter(.denied, message: result.denialMessage, generation: generation, at: now)
                return Update(status: status)
            }
            status.hold(
                in: .planning, because: result.denialMessage, until: temporary.until, generation: generation, at: now)
            return Update(status: status, outcome: Self.nextCheck(of: temporary.until, now: now))
        }
    }

    /// Changes of policies, prices and other tasks reconcile a held task earlier.
    private static func nextCheck(of end: Timestamp?, now: Timestamp) -> Outcome {
        .after(min(end.map { max($0 - now, .zero) } ?? .seconds(60), .seconds(600)))
    }
}

extension AgentTaskStatus {
    fileprivate mutating func set(_ result: GateResult) {
        plan = result.assessment.plan
        verdict = result.assessment.verdict
        approvals = result.approvals
    }
}
