import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Providers

/// Writes the status of a guarded object, with the events and metrics that belong to the difference.
struct GuardedStatusWriter<Actuating: Actuator>: Sendable {
    typealias Resource = Actuating.Resource

    let admission: AdmissionService
    let actuator: Actuating

    private var context: ControllerContext { admission.context }

    var breakGlass: BreakGlassReviewer {
        BreakGlassReviewer(context: context, approvals: admission.approvals, admission: admission)
    }

    /// Writes the status and records its events.
    func save(_ status: Resource.Status, of resource: Resource) async throws -> StatusWrite {
        // A finalizer or a task's change was written since the object was read, so the API server would refuse this.
        let reference = ResourceReference(kind: Resource.kind, key: resource.key)
        if context.writes.hasReplaced(resource.metadata.resourceVersion, of: reference), status != resource.status {
            return .outdated
        }
        let result = try await context.write(status, of: resource)
        guard result == .written else { return result }
        actuator.recordEvents(of: resource, status)
        breakGlass.recordEvents(of: resource, resource.status.breakGlass, status.breakGlass, now: context.now())
        recordEvents(of: resource, status)
        return result
    }

    /// Writes a status that admits a change, and counts the admission.
    func save(admitted status: Resource.Status, of resource: Resource) async throws -> StatusWrite {
        guard context.role.contains(.admitting) else {
            throw TerminalError(ControllerError.notAdmitting("\(Resource.kind.kind) \(resource.key)"))
        }
        let write = try await save(status, of: resource)
        if write == .written { context.metrics.count(.admitted) }
        return write
    }

    /// Reads who requested and approved the direct edit or deletion of an object.
    func newPlan(on resource: Resource, _ earlier: Resource.Status) async throws -> AdmissionRequest.NewPlan {
        let approvals = admission.approvals
        let evidence = await approvals.evidence(on: resource, .editor, resource.status.approvals)
        let isConfirmed = try await approvals.confirmNewRequester(evidence.provenance, after: resource.status.approvals)
        return AdmissionRequest.NewPlan(
            evidence: evidence, stored: (earlier.plan, earlier.verdict, earlier.approvals),
            confirmEvidence: { if !isConfirmed { try await approvals.confirm(evidence.provenance) } })
    }

    /// Records why a change is not admitted. The spec that was admitted earlier stays in effect.
    func record(_ stop: AdmissionStop, of resource: Resource, earlier: Resource.Status, now: Timestamp) async throws
        -> Outcome
    {
        let message: String
        switch stop {
        case .refused(let result): return try await refuse(resource, earlier: earlier, result: result, now: now)
        case .undecided(let reason):
            // The plan that approvers have seen stays, with their approvals.
            if let ready = earlier.conditions[ConditionType.ready], ready.reason == ConditionReason.awaitingApproval,
                ready.observedGeneration == resource.metadata.generation
            {
                return try await save(earlier, of: resource) == .outdated ? .requeue : .outdatedCache
            }
            message = reason.description
        case .held(let reason, _, _): message = "held: \(reason)"
        }
        return try await wait(
            message, reason: ConditionReason.waiting, for: .seconds(5), resource, earlier: earlier, now: now)
    }

    func wait(
        _ message: String, reason: String, for delay: Duration, _ resource: Resource, earlier: Resource.Status,
        now: Timestamp
    ) async throws -> Outcome {
        var status = earlier
        status.set(
            ReadyState(progress: .reconciling, reason: reason, message: message),
            generation: resource.metadata.generation, at: now)
        return try await save(status, of: resource) == .outdated ? .requeue : .after(delay)
    }

    private func refuse(
        _ resource: Resource, earlier: Resource.Status, result: GateResult, now: Timestamp
    ) async throws -> Outcome {
        var status = earlier
        let generation = resource.metadata.generation
        status.plan = result.assessment.plan
        status.verdict = result.assessment.verdict
        status.approvals = result.approvals
        var outcome = Outcome.waitForChange
        var decision = InterlockMetrics.AdmissionDecision.denied
        switch result.admission {
        case .admitted:
            return .requeue
        case .waiting(_, let needs):
            status.needs = result.approvals.shortNeeds ?? needs
            status.set(
                ReadyState(
                    progress: .reconciling, reason: ConditionReason.awaitingApproval,
                    message: result.waitingMessage(needs)),
                generation: generation, at: now)
            decision = .waiting
            if let next = result.nextCheck(at: now) { outcome = .after(next) }
        case .denied:
            status.needs = nil
            status.set(
                ReadyState(progress: .stalled, reason: ConditionReason.denied, message: result.denialMessage),
                generation: generation, at: now)
            // Check again later, because a freeze may end or a budget may become available.
            let end = result.temporaryDenial?.until.map { max($0 - now, .zero) }
            outcome = .after(min(end ?? .seconds(60), .seconds(60)))
        }
        let written = try await save(status, of: resource)
        guard written != .outdated else { return .requeue }
        let before = resource.status.conditions[ConditionType.ready]?.reason
        if written == .written, before != status.conditions[ConditionType.ready]?.reason {
            context.metrics.count(decision)
        }
        return outcome
    }

    private func recordEvents(of resource: Resource, _ status: Resource.Status) {
        let before = resource.status
        if let bounds = status.conditions[ConditionType.outOfBounds],
            before.conditions[ConditionType.outOfBounds] == nil
        {
            context.record(
                resource, reason: EventReason.outOfBounds, action: "Reconcile", note: bounds.message, isWarning: true)
        }
        let planned = PlanName.event(before.plan, status.plan, needs: status.approvals?.shortNeeds)
        context.record(
            resource, [planned].compactMap(\.self) + ApprovalEvents.between(before.approvals, status.approvals))
        guard let ready = status.conditions[ConditionType.ready],
            ready.reason != before.conditions[ConditionType.ready]?.reason
        else { return }
        context.record(
            resource, reason: ready.reason, action: "Reconcile", note: ready.message,
            isWarning: status.conditions[ConditionType.stalled] != nil)
    }
}

extension GuardedStatus {
    /// Records that an admission has used the approvals of its result.
    mutating func use(_ result: GateResult?, generation: Int, at now: Timestamp) {
        guard let result else { return }
        approvals = result.approvals.markingUsed()
        record(result.breakGlass, generation: generation, at: now)
    }
}
