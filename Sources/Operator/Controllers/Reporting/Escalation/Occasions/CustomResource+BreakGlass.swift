import InterlockAPI
import KubeCore
import KubeRuntime

extension CustomResource {
    /// Escalations for each break-glass, and for each review that is overdue.
    func breakGlassEscalations(
        _ records: [BreakGlassRecord], to routes: [EscalationRoute], agent: String?, requester: String?
    ) -> [EscalationOccasion] {
        var occasions: [EscalationOccasion] = []
        for record in records {
            guard let at = record.at else { continue }
            func add(_ reason: EscalationReason, at time: Timestamp, _ message: String) {
                var escalation = EscalationMessage(
                    reason, of: ObjectReference(Self.kind, metadata), at: time, message: message)
                escalation.requester = requester
                escalation.agent = agent
                escalation.plan = record.digest
                escalation.until = record.reviewBy
                escalation.needs = record.reviewed == nil ? "a review by an approver other than \(record.by)" : nil
                escalation.command = EscalationCommand.line(
                    record.reviewed == nil ? "approve" : "why", kind: Self.definition.singular, key: key)
                let topic = "\(record.digest) \(record.by) \(at)"
                occasions.append(EscalationOccasion(escalation, topic: topic, routes: routes) { _ in time })
            }
            add(
                .breakGlassUsed, at: at,
                "\(record.by) admitted this by break-glass, as GuardPolicy \(record.policy) allows: \(record.justification)"
            )
            if let end = record.reviewBy, record.reviewed == nil {
                add(
                    .reviewOverdue, at: end,
                    "\(record.by) admitted this by break-glass at \(at), and no other approver reviewed it by \(end)"
                )
            }
        }
        return occasions
    }
}
