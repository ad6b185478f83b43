import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Summaries

extension AgentTask {
    /// The escalations that the task's status asks for now or later. It has no side effects.
    ///
    /// - Parameter requester: nil if the requester is not proven.
    func escalations(to routes: [EscalationRoute], requester: String?, now: Timestamp) -> [EscalationOccasion] {
        // The status is about an older spec, and changes in a moment.
        guard !routes.isEmpty, status.observedGeneration == metadata.generation else { return [] }
        var occasions: [EscalationOccasion] = []
        func add(
            _ reason: EscalationReason, at time: Timestamp, topic: String, message: String, until: Timestamp? = nil,
            verb: String, due: (EscalationRoute) -> Timestamp
        ) {
            var escalation = EscalationMessage(
                reason, of: ObjectReference(Self.kind, metadata), at: time, message: message, plan: status.plan,
                needs: status.needs, requester: requester, until: until,
                command: EscalationCommand.line(verb, kind: Self.definition.singular, key: key))
            escalation.agent = spec.agent
            describe(&escalation)
            occasions.append(EscalationOccasion(escalation, topic: topic, routes: routes, due: due))
        }
        let since = status.session?.lastProgressAt ?? now
        let digest = status.plan?.digest ?? "generation \(metadata.generation)"
        let deadline = TaskMachine.deadline(spec: spec, status: status)
        switch status.phase {
        // Its result was announced before the restore.
        case _ where showsRestoredRun: break
        case .awaitingApproval:
            let message = status.message ?? "waiting for approval"
            add(.waitingForApproval, at: since, topic: digest, message: message, until: deadline, verb: "approve") {
                max(since + $0.after, termsApprovedBy ?? since)
            }
            for expiry in status.approvals?.expiries ?? [] where expiry.end > now {
                add(
                    .approvalExpiring, at: expiry.warningTime, topic: "\(digest) \(expiry.approval)",
                    message: "the approval by \(expiry.by) expires at \(expiry.end); \(message)", until: expiry.end,
                    verb: "approve"
                ) { _ in expiry.warningTime }
            }
        case .denied where status.refusal != nil:
            if let message = status.refusalReport {
                add(.denied, at: since, topic: digest, message: message, verb: "why") { _ in since }
            }
        // Users who may use a break-glass must also learn about tasks that a freeze holds.
        case .planning where status.isHeld && status.verdict?.decision == .deny, .denied:
            add(.denied, at: since, topic: digest, message: status.message ?? "denied", verb: "why") { _ in since }
        case .rolledBack:
            add(.rolledBack, at: since, topic: digest, message: status.message ?? "rolled back", verb: "why") { _ in
                since
            }
        case .stalled,
            .failed where status.rollback != nil:
            add(.needsDecision, at: since, topic: digest, message: status.message ?? "", verb: "why") { _ in since }
        default: break
        }
        if let grant = status.grant, grant.workloadCount > 0, let end = grant.endedAt, !showsRestoredRun {
            var escalation = EscalationMessage(
                .grantEnded, of: ObjectReference(Self.kind, metadata), at: end, message: grant.summary(at: now))
            (escalation.agent, escalation.requester) = (spec.agent, grant.user)
            escalation.command = EscalationCommand.line("why", kind: Self.definition.singular, key: key)
            occasions.append(EscalationOccasion(escalation, topic: "\(end)", routes: routes) { _ in end })
        }
        if let deadline, deadline > now, let length = spec.deadline, status.phase?.isEnd == false {
            let warningTime = deadline + (.zero - ApprovalExpiry.warning(before: length.duration))
            add(
                .deadlineNear, at: warningTime, topic: status.session?.id ?? digest,
                message: "fails at \(deadline) unless it finishes by then; \(status.message ?? "")", until: deadline,
                verb: status.phase == .awaitingApproval ? "approve" : "why"
            ) { _ in warningTime }
        }
        var emergencies = breakGlassEscalations(status.breakGlass, to: routes, agent: spec.agent, requester: requester)
        for index in emergencies.indices { describe(&emergencies[index].escalation) }
        return occasions + emergencies
    }

    /// An approver who adds a lease or a grant approves the resulting plan a moment later, so nobody is asked before this time.
    private var termsApprovedBy: Timestamp? {
        let own: GivenApproval? = status.approvals?.given.first { $0.by == status.approverTerms?.by }
        return own.flatMap { $0.counts ? nil : $0.at }.map { $0 + .seconds(30) }
    }

    /// Adds the summary, if the message is about the present plan.
    private func describe(_ escalation: inout EscalationMessage) {
        escalation.objective = spec.objective.isEmpty ? nil : spec.statedObjective ?? ""
        escalation.justification = spec.justification.isEmpty ? nil : spec.statedJustification ?? ""
        guard let plan = status.plan, plan.digest == escalation.plan else { return }
        escalation.summary = PlanSummary(
            PlanSummary.Source(
                namespace: metadata.namespace, plan: plan, verdict: status.verdict, approvals: status.approvals,
                task: spec,
                wasAdmitted: status.admission != nil, hasEnded: status.phase?.isEnd == true))
    }
}
