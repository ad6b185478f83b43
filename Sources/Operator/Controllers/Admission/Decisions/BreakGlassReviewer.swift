import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Planning

/// Finds the review that another approver must give after each break-glass, and sends reminders while it is missing.
struct BreakGlassReviewer: Sendable {
    let context: ControllerContext
    let approvals: ApprovalVerifier
    let admission: AdmissionService

    /// Records reviews and reminders in the status.
    ///
    /// - Parameter task: the task, whose agent's people cannot review; nil for a direct edit.
    /// - Returns: when to check again; nil if no review is missing.
    func review<Resource: CustomResource>(
        of resource: Resource, _ subject: Provenance.Subject, _ status: inout Resource.Status, task: AgentTask? = nil,
        now: Timestamp
    ) async -> Duration? where Resource.Status: EmergencyStatus {
        guard status.breakGlass.contains(where: { $0.reviewed == nil }) else {
            status.markEmergencies(generation: resource.metadata.generation, at: now)
            return nil
        }
        let evidence = await approvals.evidence(on: resource, subject, status.approvals)
        status.rememberUnconfirmed(evidence.provenance.proof)
        let gateContext = context.cluster.lastKnownRules(at: now)
        let people =
            (task.map { self.people(behind: admission.agent(of: $0)) } ?? [])
            + evidence.provenance.coEditors.map { InvolvedPerson(name: $0, part: .editor) }
        var retryAfter = evidence.retryAfter
        for index in status.breakGlass.indices where status.breakGlass[index].reviewed == nil {
            let found = Gate.review(
                status.breakGlass[index], uid: resource.metadata.uid, notes: evidence.notes,
                earlier: status.approvals?.given ?? [], used: Set(status.approvals?.used ?? []),
                trust: evidence.provenance.trust, involved: people, in: gateContext)
            if let found {
                // The caches may not show yet that an admission policy was deleted.
                guard await isConfirmed(evidence.provenance) else {
                    retryAfter = .seconds(1)
                    continue
                }
                status.breakGlass[index].reviewed = found.review
                status.approvals = status.approvals ?? ApprovalStatus()
                if status.approvals?.used.contains(found.mark) == false { status.approvals?.used.append(found.mark) }
            } else if let reminder = status.breakGlass[index].nextReminder, reminder <= now {
                status.breakGlass[index].remindedAt = now
            }
        }
        status.markEmergencies(generation: resource.metadata.generation, at: now)
        let reminders = status.breakGlass.compactMap(\.nextReminder).map { max($0 - now, .seconds(1)) }
        return (reminders + [retryAfter].compactMap(\.self)).min()
    }

    private func isConfirmed(_ provenance: Provenance) async -> Bool {
        do {
            try await approvals.confirm(provenance)
            return true
        } catch {
            return false
        }
    }

    private func people(behind agent: AgentEligibility) -> [InvolvedPerson] {
        guard case .known(let agent) = agent else { return [] }
        return agent.owners.map { InvolvedPerson(name: $0, part: .owner(agent: agent.name)) }
            + (agent.users ?? []).map { InvolvedPerson(name: $0, part: .user(agent: agent.name)) }
    }

    /// Records an event for each change of a break-glass record, and counts new ones.
    func recordEvents<Resource: CustomResource>(
        of resource: Resource, _ before: [BreakGlassRecord], _ after: [BreakGlassRecord], now: Timestamp
    ) {
        for record in after {
            let old = before.first { $0.digest == record.digest && $0.policy == record.policy && $0.at == record.at }
            if old == nil { context.metrics.count(breakGlassOf: record.policy) }
            guard let event = BreakGlassEvents.event(old, record, at: now) else { continue }
            context.record(resource, [event])
            context.logger.warning("\(event.note)", metadata: ["object": "\(Resource.kind.kind) \(resource.key)"])
        }
    }

    /// Whether a denied task is planned again, because an unused break-glass may override the freezes that denied it.
    func mayOverrideFreezes(of task: AgentTask, _ status: AgentTaskStatus) -> Bool {
        let denials = (status.verdict?.rules ?? []).filter { $0.decision == .deny }
        let used = Set(status.approvals?.used ?? [])
        guard status.phase == .denied, !denials.isEmpty,
            denials.allSatisfy({ context.cluster.compiledPolicy($0.policy)?.spec?.breakGlass != nil })
        else { return false }
        return ApprovalAnnotation.notes(in: task.metadata.annotations).contains { annotation in
            annotation.form == .annotation && annotation.answer == .breakGlass
                && !used.contains(UsedApproval.mark(of: annotation))
        }
    }
}

enum BreakGlassEvents {
    /// The event for a change of the record; nil if users do not need to know about it.
    static func event(_ before: BreakGlassRecord?, _ after: BreakGlassRecord, at now: Timestamp) -> ResourceEvent? {
        if before == nil {
            return ResourceEvent(EventReason.breakGlass, after.message(at: now), isWarning: true)
        }
        if let review = after.reviewed, before?.reviewed == nil {
            return ResourceEvent(
                EventReason.breakGlassReviewed,
                "\(review.by) reviewed the break-glass of \(after.by) for policy \(after.policy)")
        }
        if after.remindedAt != before?.remindedAt {
            return ResourceEvent(EventReason.breakGlassOverdue, after.message(at: now), isWarning: true)
        }
        return nil
    }
}
