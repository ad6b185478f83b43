import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Summaries

extension GuardedResource {
    /// The escalations that the object's status asks for now or later: for a direct edit, as for a task.
    func escalations(to routes: [EscalationRoute], requester: String?, now: Timestamp) -> [EscalationOccasion] {
        guard !routes.isEmpty else { return [] }
        return breakGlassEscalations(status.breakGlass, to: routes, agent: nil, requester: requester)
            + editEscalations(to: routes, requester: requester, now: now) + driftEscalations(to: routes)
            + blockedDrainEscalations(to: routes)
    }

    private func blockedDrainEscalations(to routes: [EscalationRoute]) -> [EscalationOccasion] {
        guard let condition = status.conditions[ConditionType.nodesHeld],
            let since = Timestamp(parsing: condition.lastTransitionTime)
        else { return [] }
        let escalation = EscalationMessage(
            .nodesHeld, of: ObjectReference(Self.kind, metadata), at: since, message: condition.message,
            plan: nil, needs: nil, requester: nil, until: nil,
            command: EscalationCommand.line("why", kind: Self.definition.singular, key: key))
        return [EscalationOccasion(escalation, topic: "held \(since)", routes: routes) { since + $0.afterBlockedDrain }]
    }

    /// One escalation each time that drift begins.
    private func driftEscalations(to routes: [EscalationRoute]) -> [EscalationOccasion] {
        guard let condition = status.conditions[ConditionType.drift], condition.status == .yes,
            let since = Timestamp(parsing: condition.lastTransitionTime)
        else { return [] }
        let escalation = EscalationMessage(
            .drift, of: ObjectReference(Self.kind, metadata), at: since, message: condition.message,
            plan: nil, needs: nil, requester: nil, until: nil,
            command: EscalationCommand.line("why", kind: Self.definition.singular, key: key))
        return [EscalationOccasion(escalation, topic: "shadow \(since)", routes: routes) { _ in since }]
    }

    private func editEscalations(to routes: [EscalationRoute], requester: String?, now: Timestamp)
        -> [EscalationOccasion]
    {
        // If the generations differ, the status describes an older spec and is about to change.
        guard status.observedGeneration == metadata.generation, let ready = status.conditions[ConditionType.ready]
        else { return [] }
        func occasion(
            _ reason: EscalationReason, at time: Timestamp, topic: String, message: String, until: Timestamp? = nil,
            verb: String, due: (EscalationRoute) -> Timestamp
        ) -> EscalationOccasion {
            var escalation = EscalationMessage(
                reason, of: ObjectReference(Self.kind, metadata), at: time, message: message, plan: status.plan,
                needs: status.needs, requester: requester, until: until,
                command: EscalationCommand.line(verb, kind: Self.definition.singular, key: key))
            // A rollback concerns the admitted revision, whereas the plan concerns the next one, so do not attach it.
            if let plan = status.plan, reason != .rolledBack {
                escalation.summary = PlanSummary(
                    PlanSummary.Source(
                        namespace: metadata.namespace, plan: plan, verdict: status.verdict, approvals: status.approvals)
                )
            }
            return EscalationOccasion(escalation, topic: topic, routes: routes, due: due)
        }
        let digest = status.plan?.digest ?? "generation \(metadata.generation)"
        func since(_ type: String) -> Timestamp {
            status.conditions[type].flatMap { Timestamp(parsing: $0.lastTransitionTime) } ?? now
        }
        switch ready.reason {
        case ConditionReason.awaitingApproval:
            let begin = since(ConditionType.reconciling)
            let waiting = occasion(
                .waitingForApproval, at: begin, topic: digest, message: ready.message, verb: "approve"
            ) { begin + $0.after }
            let expiries = (status.approvals?.expiries ?? []).filter { $0.end > now }
            return [waiting]
                + expiries.map { expiry in
                    occasion(
                        .approvalExpiring, at: expiry.warningTime, topic: "\(digest) \(expiry.approval)",
                        message: "the approval by \(expiry.by) expires at \(expiry.end); \(ready.message)",
                        until: expiry.end, verb: "approve"
                    ) { _ in expiry.warningTime }
                }
        case ConditionReason.denied:
            let begin = since(ConditionType.stalled)
            return [occasion(.denied, at: begin, topic: digest, message: ready.message, verb: "why") { _ in begin }]
        case ConditionReason.rolledBack:
            let begin = since(ConditionType.stalled)
            return [
                occasion(.rolledBack, at: begin, topic: "rolled back \(begin)", message: ready.message, verb: "why") {
                    _ in begin
                }
            ]
        default:
            return []
        }
    }
}
