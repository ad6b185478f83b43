import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Providers

extension TaskReconciler {
    /// Admits the plan, or records why not.
    ///
    /// - Parameter isConfirmed: whether the API server has confirmed the provenance in `evidence`.
    func admit(
        _ task: AgentTask, status: AgentTaskStatus, request: ChangeRequest, targets: [AdmittedTarget],
        evidence: ApprovalEvidence, isConfirmed: Bool, now: Timestamp
    ) async throws -> Update {
        let preview = gateResult(request, evidence, earlier: status, now: now)
        if let update = waiting(for: preview, status, of: task, now: now) { return update }
        context.recordJudgement(request, result: preview, of: AgentTask.kind, metadata: task.metadata, at: now)
        guard preview.isAdmitted else {
            admission.recordDenials(preview.assessment, of: AgentTask.kind, task.metadata, at: now)
            return recorded(preview, of: task, earlier: status, targets: targets, now: now)
        }
        if let message = context.missingTelemetry(of: task) {
            return held(task, earlier: status, result: preview, by: message, until: nil, now: now)
        }
        if let message = await context.missingEvidence(for: preview.assessment) {
            return held(task, earlier: status, result: preview, by: message, until: nil, now: now)
        }
        guard try await admission.knowsAllPolicies() else { throw ControllerError.outdatedPolicies }
        if !isConfirmed { try await memory.confirm(evidence.provenance.versions, for: task, with: approvals) }
        var (update, write) = try await admission.lock.admitting { () -> (Update, AssumedAdmissions.Entry?) in
            if let message = context.cluster.notReadyReason() { throw ControllerError.blocked(message) }
            for target in targets where !target.kind.isOwn {
                // Another task may have been admitted after the plan was made.
                guard admission.lock.assumed.task(changing: target.target, besides: task) == nil else {
                    throw ControllerError.outdatedRead(target.title)
                }
            }
            let open = try await ledgers.openLedgers(for: request, at: now)
            let workloads = try ledgers.workloadLedger(for: request)
            var targets = try ledgers.targets(targets, leasedBy: request, at: now)
            // Another change may have been admitted after the preview, so only this result counts.
            let result = gateResult(
                request, evidence, earlier: status, explained: (preview.assessment.plan, preview.assessment.verdict),
                now: now)
            if let update = waiting(for: result, status, of: task, now: now) { return (update, nil) }
            admission.recordDenials(result.assessment, of: AgentTask.kind, task.metadata, at: now)
            if task.spec.onFailure == .rollback || !result.assessment.verification.isEmpty {
                noteViolations(before: request, in: &targets, now: now)
            }
            var update = recorded(result, of: task, earlier: status, targets: targets, now: now)
            guard result.isAdmitted else { return (update, nil) }
            if workloads == nil { try await ledgers.createWorkloadLedger(ifNeededBy: request, at: now) }
            if let hold = try await autonomy.begin(task, status, under: result.assessment.autonomy, at: now) {
                return (held(task, earlier: status, result: result, by: hold.message, until: hold.until, now: now), nil)
            }
            update.isWritten = true
            let plan = result.assessment.plan.digest
            try await ledgers.reserve(plan, for: ReservationHolder(task), in: open, at: now)
            if let workloads {
                try await ledgers.count(
                    request, isApproved: result.assessment.verdict.decision == .requireApproval,
                    jobs: jobNames(of: task, status), in: workloads, at: now)
            }
            return (
                update,
                .task(task.key, uid: task.metadata.uid, version: task.metadata.resourceVersion, targets: targets)
            )
        } then: { update in
            try await save(update.status, of: task)
        }
        if write == .outdated { update.outcome = .requeue }
        if write == .written {
            update.admittedVersion = context.writes.version(of: ResourceReference(kind: AgentTask.kind, key: task.key))
        }
        return update
    }

    /// The status of a task that waits for approval; nil if the gate has another answer. Records nothing.
    ///
    /// - Parameter keepsExplanation: whether the stored words serve for the same plan and verdict.
    func waitForApproval(
        of task: AgentTask, _ status: AgentTaskStatus, request: ChangeRequest, targets: [AdmittedTarget],
        evidence: ApprovalEvidence, keepsExplanation: Bool, now: Timestamp
    ) -> Update? {
        let stored = keepsExplanation ? (status.plan, status.verdict) : (nil, nil)
        let result = gateResult(request, evidence, earlier: status, explained: stored, now: now)
        guard case .waiting = result.admission, ledgers.unknownSpendReason(for: result.assessment) == nil else {
            return nil
        }
        return recorded(result, of: task, earlier: status, targets: targets, now: now)
    }

    /// Records which bounds the targets violate already, so that only newer ones stop a rollback.
    private func noteViolations(before request: ChangeRequest, in targets: inout [AdmittedTarget], now: Timestamp) {
        let context = admission.lock.assumed.gateContext(for: request.uid, at: now)
        for index in targets.indices where targets[index].earlier != nil {
            var one = request
            let name = targets[index].change
            one.changes = request.changes.filter { $0.name == name || $0.name.hasPrefix(name + "/") }
            targets[index].tolerated = Gate.toleratedViolations(before: one, in: context)
        }
    }

    /// - Parameter explained: its explanation serves for the same plan and verdict, so that the lock is not held for words.
    private func gateResult(
        _ request: ChangeRequest, _ evidence: ApprovalEvidence, earlier: AgentTaskStatus,
        explained: (plan: PlanStatus?, verdict: VerdictStatus?) = (nil, nil), now: Timestamp
    ) -> GateResult {
        let gateContext = ledgers.gateContext(for: request, at: now)
        var result = GateResult(
            request, in: gateContext, evidence: evidence, earlier: earlier.approvals,
            before: (earlier.plan, earlier.verdict))
        if let known = explained.plan, known.digest == result.assessment.plan.digest,
            explained.verdict == result.assessment.verdict
        {
            result.assessment.plan.explanation = known.explanation
        } else {
            result.explain(request, in: gateContext, stored: (earlier.plan, earlier.verdict, earlier.approvals))
        }
        if result.unknownRequesterReason != nil { result.unknownRequesterReason = UnprovenRequester.message }
        return result
    }

    /// The task waits if the spending under a budget is unknown. Nil if the result is complete.
    private func waiting(
        for result: GateResult, _ earlier: AgentTaskStatus, of task: AgentTask, now: Timestamp
    ) -> Update? {
        guard let message = ledgers.unknownSpendReason(for: result.assessment) else { return nil }
        var status = earlier
        status.enter(.planning, message: message, generation: task.metadata.generation, at: now)
        return Update(status: status, outcome: .after(.seconds(5)))
    }

    /// The plan may be admitted, but a policy's `autonomy`, `telemetry` or `evidence` makes it wait.
    private func held(
        _ task: AgentTask, earlier: AgentTaskStatus, result: GateResult, by message: String, until end: Timestamp?,
        now: Timestamp
    ) -> Update {
        var status = earlier
        status.set(result)
        status.hold(in: .planning, because: message, generation: task.metadata.generation, at: now)
        return Update(status: status, outcome: Self.nextCheck(of: end, now: now))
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
            status.lease = task.spec.lease.map { LeaseStatus(LeaseTerm(from: now, lasting: $0)) }
            status.record(result.breakGlass, generation: generation, at: now)
            status.enter(
                .applying, message: "admitted\(result.emergency); applying begins", generation: generation, at: now)
            return Update(status: status)
        case .waiting(_, let needs):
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
