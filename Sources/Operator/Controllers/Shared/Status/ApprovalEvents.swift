import Gate
import InterlockAPI

/// The events for new approvals of an object.
enum ApprovalEvents {
    /// The maximum number of events. The status still lists all approvals.
    private static let maximum = 16

    static func between(_ before: ApprovalStatus?, _ after: ApprovalStatus?) -> [ResourceEvent] {
        var events: [ResourceEvent] = []
        for approval in after?.given ?? [] {
            let old = before?.given.first { $0.by == approval.by && $0.source == approval.source }
            if old?.counts == approval.counts, (old?.outdated == nil) == (approval.outdated == nil) { continue }
            // An approval that admitted an earlier change remains on the object, and needs no warning.
            if !approval.counts, after?.used.contains(UsedApproval.mark(of: approval)) == true { continue }
            // The event BreakGlass reports it.
            if approval.counts, approval.answer == .breakGlass { continue }
            // An approver's own terms change the plan, and the command then approves that plan.
            if approval.outdated != nil, ApproverTerms(justification: approval.justification) != nil { continue }
            events.append(event(for: approval))
            if events.count == maximum { break }
        }
        return events
    }

    private static func event(for approval: GivenApproval) -> ResourceEvent {
        let plan = "plan \(PlanName.short(approval.digest))"
        if let change = approval.outdated {
            return ResourceEvent(
                EventReason.approvalOutdated,
                "\(approval.by) responded to the outdated \(plan), which has changed: \(change)",
                isWarning: true)
        }
        guard approval.counts else {
            return ResourceEvent(
                EventReason.approvalIgnored,
                "the response of \(approval.by) to \(plan) does not count: \(approval.reason)", isWarning: true)
        }
        let proof = "(\(approval.method.rawValue))"
        let justification = approval.justification.isEmpty ? "" : ": \(approval.justification)"
        return approval.answer == .deny
            ? ResourceEvent(
                EventReason.denied, "\(approval.by) denied \(plan) \(proof)\(justification)", isWarning: true)
            : ResourceEvent(EventReason.approved, "\(approval.by) approved \(plan) \(proof)\(justification)")
    }
}
