import Gate
import InterlockAPI
import KubeCore

/// The events for a new status of a task, in the order in which things happened.
enum TaskEvents {
    static func between(_ before: AgentTaskStatus, _ after: AgentTaskStatus) -> [ResourceEvent] {
        if after.newRefusal(after: before) != nil {
            return after.refusalReport.map { [ResourceEvent(EventReason.tooManyTasks, $0, isWarning: true)] } ?? []
        }
        let planned = PlanName.event(before.plan, after.plan, needs: after.approvals?.shortNeeds)
        let approvals = ApprovalEvents.between(before.approvals, after.approvals)
        let isAdmitted = after.admission != nil && after.admission?.digest != before.admission?.digest
        // The event Admitted includes a new plan, if nothing happened between the two.
        let includesPlan = isAdmitted && planned != nil && approvals.isEmpty
        var events = (includesPlan ? [] : [planned].compactMap(\.self)) + approvals
        if isAdmitted, let admission = after.admission {
            events.append(admitted(admission, after.approvals, with: includesPlan ? after.plan : nil))
        }
        // The event Succeeded includes the only change.
        for step in after.steps where step.phase == .done && !(after.phase == .succeeded && after.steps.count == 1) {
            if before.steps.first(where: { $0.name == step.name })?.phase == .done { continue }
            events.append(ResourceEvent(EventReason.changeApplied, "change \(step.name) was applied"))
        }
        if let message = after.message, after.isHeld, !before.isHeld {
            events.append(ResourceEvent(EventReason.held, message, isWarning: true))
        }
        events += lease(before, after)
        if let reversal = after.conditions[ConditionType.reverted], before.conditions[ConditionType.reverted] == nil,
            reversal.reason == Reversal.Reason.reverted.rawValue
        {
            events.append(ResourceEvent(EventReason.reverted, reversal.message, isWarning: true))
        }
        // The event Admitted includes the phase Applying.
        if let phase = after.phase, phase != before.phase, !(isAdmitted && phase == .applying) {
            events.append(entered(phase, after))
        }
        return events
    }

    private static func entered(_ phase: TaskPhase, _ status: AgentTaskStatus) -> ResourceEvent {
        var note = status.message ?? phase.rawValue
        let denying = (status.verdict?.rules ?? []).filter { $0.decision == .deny }.map(\.name.description)
        if phase == .denied, !denying.isEmpty { note = "by \(denying.joined(separator: ", ")): \(note)" }
        return ResourceEvent(phase.rawValue, note, isWarning: AgentTaskStatus.progress(of: phase) == .stalled)
    }

    private static func lease(_ before: AgentTaskStatus, _ after: AgentTaskStatus) -> [ResourceEvent] {
        var events: [ResourceEvent] = []
        if let ending = after.conditions[ConditionType.leaseEnding],
            before.conditions[ConditionType.leaseEnding] == nil
        {
            events.append(ResourceEvent(EventReason.leaseEnding, ending.message, isWarning: true))
        }
        if after.lease?.endedAt != nil, before.lease?.endedAt == nil {
            let changes: [PlannedChange] = after.plan?.changes ?? []
            let isOfWorkloads: Bool = !changes.isEmpty && !changes.contains { $0.kind == .gpuNodePool }
            events.append(
                ResourceEvent(
                    EventReason.leaseEnded,
                    isOfWorkloads || changes.contains { $0.lease != nil }
                        ? "the lease of its workloads ended" : "the lease ended, and its nodes are no longer admitted"))
        }
        return events
    }

    private static func admitted(_ admission: TaskAdmission, _ approvals: ApprovalStatus?, with plan: PlanStatus?)
        -> ResourceEvent
    {
        let approvers = (approvals?.given ?? []).filter { $0.counts && $0.answer != .deny }.map(\.by)
        let how = approvers.isEmpty ? "no approval was needed" : "approved by \(approvers.joined(separator: ", "))"
        let weight = plan.map { "; \(PlanName.weight(of: $0))" } ?? ""
        return ResourceEvent(
            EventReason.admitted, "plan \(PlanName.short(admission.digest)) is admitted; \(how)\(weight)")
    }
}
