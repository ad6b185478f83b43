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

    /// Records why a plan is not admitted. The spec that was admitted earlier stays in effect.
    func hold(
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
            // A freeze may end, or a budget may have room again.
            let end = result.temporaryDenial?.until.map { max($0 - now, .zero) }
            outcome = .after(min(end ?? .seconds(60), .seconds(60)))
        }
        let written = try await save(status, of: resource)
        guard written != .outdated else { return .requeue }
        let before = resource.status.conditions[ConditionType.ready]?.reason
        if written == .written, before != status.conditions[ConditionType.ready]?.reason {
            context.metrics.count(decision)
        }
        admission.recordDenials(result.assessment, of: Resource.kind, resource.metadata, at: now)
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
