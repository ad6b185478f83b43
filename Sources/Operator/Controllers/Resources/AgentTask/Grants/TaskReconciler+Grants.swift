import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension TaskReconciler {
    /// The request with the lease or the grant that an approver has asked for; nil if none has, or if that is not possible.
    ///
    /// The terms change the digest, so everyone who approves has seen them. If the gate would deny them, the request stays
    /// as it was, and the approvals with terms do not count for it.
    func applyingTerms(
        in evidence: inout ApprovalEvidence, to request: ChangeRequest, of task: AgentTask, now: Timestamp
    )
        async throws -> (ApproverTerms, ChangeRequest)?
    {
        // An approval that counts without a proof must not count without its terms.
        let isUnverified: Bool = evidence.provenance.trust == .unverified
        guard var terms = ApproverTerms(among: evidence.notes, needsProof: !isUnverified) else { return nil }
        var changed: ChangeRequest = request
        changed.grantChoice = .noGrant
        var problem: String?
        if task.spec.grant != nil || request.changes.contains(where: \.kind.isOwn) {
            problem =
                "only a request for workloads can get a lease or become a grant; ask the requester to edit the task"
        } else if let length = terms.lease {
            changed.lease = length
            changed = try await admission.confirmingEnds(of: changed)
            problem = LeasedChange.problem(length)
        } else if let grant = terms.grant?.covering(request.changes, under: context.cluster.policySetNow) {
            terms.grant = grant
            (changed.changes, changed.lease) = ([grant.change(for: task.spec.agent)], grant.duration)
            let isDirect: Bool = task.spec.isAppliedByRequester && task.spec.queuedJobStart == nil
            let gap: String? =
                isDirect
                ? Gate.reason(against: grant, replacing: try ledgers.evaluate(request, at: now))
                : "it is no direct write"
            problem = grant.problem ?? gap.map { "a grant does not cover this request: \($0)" }
        }
        if problem == nil {
            let assessment: Assessment = Gate.assess(try ledgers.evaluate(changed, at: now))
            let isPassing: Bool = ledgers.unknownSpendReason(for: assessment) != nil
            if assessment.verdict.decision == .deny, !isPassing { problem = assessment.verdict.denialMessage }
        }
        guard let problem else { return (terms, changed) }
        if isUnverified { evidence.notes.removeAll(where: \.statesTerms) }
        for index in evidence.notes.indices
        where evidence.notes[index].statesTerms && evidence.notes[index].form == .annotation {
            evidence.notes[index].authorCheck = .refused("its terms cannot be met: \(problem)")
        }
        return nil
    }

    /// Shows the state of an admitted grant in the phase. `WorkloadLeaseReconciler` measures and ends the grant.
    func follow(_ grant: GrantStatus, of task: AgentTask, _ earlier: AgentTaskStatus, now: Timestamp) -> Update {
        var status: AgentTaskStatus = earlier
        status.enter(
            grant.endedAt == nil ? .applying : .succeeded, message: grant.phaseMessage,
            generation: task.metadata.generation, at: now)
        return Update(status: status)
    }
}

extension GrantStatus {
    var phaseMessage: String {
        report
            ?? (stoppedAt == nil
                ? "admitted; agent \(agent) can work under the grant until \(until)"
                : stoppingText)
    }
}

extension AgentTaskStatus {
    /// The grant, if it is what the present admission has admitted.
    var admittedGrant: GrantStatus? { admission != nil && plan?.changes.first?.kind == .grant ? grant : nil }
}
