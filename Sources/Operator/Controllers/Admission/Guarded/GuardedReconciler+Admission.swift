import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension GuardedReconciler {
    /// Asks the gate about a direct edit, and admits it or records why not.
    func judge(_ resource: Resource, _ earlier: Resource.Status, now: Timestamp) async throws -> Outcome {
        if let message = context.cluster.notReadyReason() {
            return try await wait(message, resource: resource, earlier: earlier, now: now)
        }
        let evidence = await approvals.evidence(on: resource, .editor, resource.status.approvals)
        let isConfirmed = try await approvals.confirmNewRequester(
            evidence.provenance, after: resource.status.approvals)
        let refusals = try await actuator.refusals(of: resource)
        let request = try await context.withEvictions(
            admission.request(for: resource, askedBy: evidence.provenance, refusals: refusals), after: earlier.plan)
        let preview = gateResult(request, earlier: earlier, evidence: evidence, now: now)
        if let message = ledgers.unknownSpendReason(for: preview.assessment) {
            return try await wait(message, resource: resource, earlier: earlier, now: now)
        }
        context.recordJudgement(request, result: preview, of: Resource.kind, metadata: resource.metadata, at: now)
        guard preview.isAdmitted else {
            return try await writer.hold(resource, earlier: earlier, result: preview, now: now)
        }
        if let message = await context.missingEvidence(for: preview.assessment) {
            return try await wait("held: \(message)", resource: resource, earlier: earlier, now: now)
        }
        guard try await admission.knowsAllPolicies() else { return .outdatedPolicies }
        if !isConfirmed { try await approvals.confirm(evidence.provenance) }
        return try await ledgers.withLock {
            if let message = context.cluster.notReadyReason() { throw ControllerError.blocked(message) }
            let open = try await ledgers.openLedgers(for: request, at: now)
            // Another change may have been admitted after the preview, so only this result counts.
            var latest = admission.request(for: resource, askedBy: evidence.provenance, refusals: refusals)
            latest.changes = request.changes
            let result = gateResult(latest, earlier: earlier, evidence: evidence, now: now)
            if let message = ledgers.unknownSpendReason(for: result.assessment) {
                return (try await wait(message, resource: resource, earlier: earlier, now: now), nil)
            }
            guard result.isAdmitted else {
                return (try await writer.hold(resource, earlier: earlier, result: result, now: now), nil)
            }
            var status = earlier
            status.approvals = result.approvals.markingUsed()
            status.record(result.breakGlass, generation: resource.metadata.generation, at: now)
            let plan = result.assessment.plan.digest
            try await ledgers.reserve(plan, for: ReservationHolder(resource), in: open, at: now)
            var source = AdmittedBy(plan, evidence.provenance, of: resource.metadata, at: now)
            source.recordApproval(of: result.assessment.plan, change: "spec", result.assessment.verdict)
            let entry = entry(admitting: resource, by: source, at: now)
            let (outcome, write) = try await admission.lock.writing(entry) {
                try await admit(resource, status, by: source, now: now)
            }
            if write == .written {
                admission.recordDenials(result.assessment, of: Resource.kind, resource.metadata, at: now)
            }
            return (outcome, write == .written ? entry : nil)
        }
    }

    private func gateResult(
        _ request: ChangeRequest, earlier: Resource.Status, evidence: ApprovalEvidence, now: Timestamp
    ) -> GateResult {
        GateResult(
            ofEdit: request, in: ledgers.gateContext(for: request, at: now), evidence: evidence,
            stored: (earlier.plan, earlier.verdict, earlier.approvals))
    }

    /// Records the spec as admitted. It takes effect at the next reconcile.
    func admit(
        _ resource: Resource, _ earlier: Resource.Status, by source: AdmittedBy, now: Timestamp
    ) async throws -> (outcome: Outcome, write: StatusWrite) {
        var status = admittedStatus(of: resource, earlier, by: source, now: now)
        status.set(
            ReadyState(progress: .reconciling, reason: ConditionReason.admitted, message: "admitted; taking effect"),
            generation: resource.metadata.generation, at: now)
        return try await write(admitted: status, of: resource)
    }

    /// Records the spec of a task as admitted, together with its effect if that needs no other write.
    func adopt(
        _ resource: Resource, _ earlier: Resource.Status, by source: AdmittedBy, now: Timestamp
    ) async throws -> Outcome {
        // The task can learn of the adoption from the API server, and give up its reservation before the cache of pools shows it.
        if let entry = entry(admitting: resource, by: source, at: now) { admission.lock.assumed.add(entry.uncertain) }
        var status = admittedStatus(of: resource, earlier, by: source, now: now)
        guard let ready = actuator.immediateEffect(on: resource, &status), let admitted = status.admitted else {
            return try await admit(resource, earlier, by: source, now: now).outcome
        }
        markBounds(admitted, of: resource, &status, now: now)
        markSettled(&status, of: resource, ready: ready, now: now)
        return try await write(admitted: status, of: resource).outcome
    }

    private func write(
        admitted status: Resource.Status, of resource: Resource
    ) async throws -> (outcome: Outcome, write: StatusWrite) {
        guard context.role.contains(.admitting) else {
            throw TerminalError(ControllerError.notAdmitting("\(Resource.kind.kind) \(resource.key)"))
        }
        let write = try await writer.save(status, of: resource)
        if write == .written { context.metrics.count(.admitted) }
        return (write == .outdated ? .requeue : .waitForChange, write)
    }

    private func admittedStatus(
        of resource: Resource, _ earlier: Resource.Status, by source: AdmittedBy, now: Timestamp
    ) -> Resource.Status {
        var status = earlier
        status.withdrawPlan()
        status.admittedBy = source
        status.admittedBy?.since = resource.status.admittedBy.flatMap { $0.since ?? $0.at } ?? source.at
        status.admit(resource.spec, broughtBy: source.taskUID, at: now)
        return status
    }

    /// The admission of the spec, for as long as the cache does not show it.
    func entry(admitting resource: Resource, by source: AdmittedBy, at now: Timestamp) -> AssumedAdmissions.Entry? {
        actuator.entry(for: resource, status: admittedStatus(of: resource, resource.status, by: source, now: now))
    }

    private func wait(
        _ message: String, resource: Resource, earlier: Resource.Status, now: Timestamp
    ) async throws -> Outcome {
        try await wait(message, reason: ConditionReason.waiting, resource: resource, earlier: earlier, now: now)
            ? .after(.seconds(5)) : .requeue
    }

    /// A spec that an admitted task wrote waits for the end of a halt.
    func waitForHalt(
        _ resource: Resource, earlier: Resource.Status, message: String, now: Timestamp
    ) async throws -> Outcome {
        try await wait(message, reason: ConditionReason.halted, resource: resource, earlier: earlier, now: now)
            ? .after(.seconds(60)) : .requeue
    }

    /// Returns false if the object changed since it was read.
    private func wait(
        _ message: String, reason: String, resource: Resource, earlier: Resource.Status, now: Timestamp
    ) async throws -> Bool {
        var status = earlier
        status.set(
            ReadyState(progress: .reconciling, reason: reason, message: message),
            generation: resource.metadata.generation, at: now)
        return try await writer.save(status, of: resource) != .outdated
    }
}

extension AdmittedBy {
    fileprivate init(_ plan: String, _ provenance: Provenance, of metadata: ObjectMeta, at now: Timestamp) {
        self.init()
        digest = plan
        at = now
        requester = provenance.requester
        generation = metadata.generation
    }

    /// Records what approvers agreed to, if the verdict required an approval.
    mutating func recordApproval(of plan: PlanStatus?, change: String, _ verdict: VerdictStatus?) {
        guard verdict?.decision == .requireApproval else { return }
        isApproved = true
        drains = plan?.drains(of: change) ?? []
    }
}

extension TargetChange {
    /// The difference between the admitted spec and the object's own spec.
    init<Resource: GuardedResource>(editOf resource: Resource) {
        let metadata = resource.metadata
        self.init(
            name: "spec", kind: Resource.targetKind, target: metadata.name, targetUID: metadata.uid,
            labels: metadata.labels, before: resource.status.withoutLeases?.json,
            after: resource.status.plannedSpec(of: resource.spec).json, scaling: resource.status.scaling,
            unapproved: resource.status.unapproved, nodes: resource.status.nodes, machines: resource.status.machines)
    }
}

extension AdmissionService {
    func request<Resource: GuardedResource>(
        for resource: Resource, askedBy provenance: Provenance, refusals: [String] = []
    ) -> ChangeRequest {
        let metadata = resource.metadata
        var request = ChangeRequest(
            uid: metadata.uid, namespace: metadata.namespace,
            namespaceLabels: context.cluster.labels(ofNamespace: metadata.namespace),
            requester: provenance.requester, requesterGroups: provenance.requesterGroups,
            changes: [TargetChange(editOf: resource)], unavailable: resource.unavailableParts + refusals)
        request.coEditors = provenance.coEditors
        return request
    }
}
