import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

extension TaskReconciler {
    /// Checks a new or edited task against the request limits, without calling the API server.
    ///
    /// - Returns: what to do instead of `action`; nil if the task continues. `status` then records whom it counts
    ///   against.
    func applyLimits(
        to task: AgentTask, before action: TaskAction, _ status: inout AgentTaskStatus, now: Timestamp
    ) throws -> Update? {
        guard action == .plan || action == .suspend else { return nil }
        let basis: TrustBasis = approvals.trust()
        // While no requester can be verified, all of them would share one allowance.
        if basis.unread != nil, let standing = context.cluster.tasks.store[task.key].map(TaskStanding.init),
            standing.isAsking
        {
            if basis.unread == .starting {
                return Update(status: task.status, outcome: .after(.milliseconds(100)), next: .nothing)
            }
            // An open task keeps its place, so that its lease can be renewed.
            guard standing.places.isEmpty else { return nil }
            guard task.status.phase == nil, case .none(let reason) = basis.trust else {
                return Update(status: task.status, outcome: .outdatedCache, next: .nothing)
            }
            status.enter(
                .planning, message: "waiting until Interlock can verify who created this task: \(reason)",
                generation: task.metadata.generation, at: now)
            return Update(status: status, outcome: .outdatedCache)
        }
        let decision = try context.cluster.requests.decision(on: task.key, version: task.metadata.resourceVersion) {
            cached, standing, tally in cached.value.map { judge($0, standing, basis, in: tally, now: now) }
        }
        switch decision {
        case nil: return nil
        case .counted(let counted, let advisories):
            status.counted = counted
            for excess in advisories { log(excess.verdict, as: excess.enforcement, of: task, at: now) }
            return nil
        case .refused(let refusal, let rule):
            if refusal.reportedAt != nil { log(rule, as: .enforce, of: task, at: now) }
            var refused = status
            refused.refuse(refusal, by: rule, generation: task.metadata.generation, at: now)
            return Update(status: refused)
        }
    }

    /// The verdict that a new task would get from the limits now; nil if it is within them.
    func refusal(ofNew task: AgentTask, requestedBy provenance: Provenance) -> VerdictStatus? {
        let limits = RequestLimits(for: asker(of: task, provenance), under: context.cluster.policySetNow)
        let excesses = context.cluster.requests.withTally {
            limits.excesses(in: $0, alreadyOpenFor: [], at: context.now())
        }
        return excesses.first { $0.enforcement == .enforce }.map { VerdictStatus(denying: $0.verdict) }
    }

    private func judge(
        _ task: AgentTask, _ standing: TaskStanding, _ basis: TrustBasis, in tally: RequestTally, now: Timestamp
    ) -> RequestDecision {
        let asker = asker(
            of: task, Provenance(basis, of: task.metadata, earlier: task.status.approvals, subject: .creator))
        let time = standing.askedAt ?? now
        let excesses =
            task.renewsLease(at: now)
            ? []
            : RequestLimits(for: asker, under: context.cluster.policySetNow)
                .excesses(in: tally, alreadyOpenFor: standing.places, at: time)
        if let excess = excesses.first(where: { $0.enforcement == .enforce }) {
            var refusal = Refusal()
            (refusal.limit, refusal.retryAt) = (excess.limit, excess.retryAt)
            (refusal.requester, refusal.reportedAt) = (asker.requester, now.withoutFraction)
            return .refused(refusal, excess.verdict)
        }
        var counted = CountedRequest()
        (counted.generation, counted.at) = (standing.generation, time.withoutFraction)
        (counted.requester, counted.agent) = (asker.requester, asker.agent?.name)
        return .counted(counted, advisories: excesses)
    }

    /// The requester for the limits. `spec.agent` can name any agent, so it counts only if the requester may act as it.
    private func asker(of task: AgentTask, _ provenance: Provenance) -> ChangeRequest {
        let namespace = task.metadata.namespace
        let agent = context.cluster.agent(task.spec.agent, in: namespace).flatMap { agent in
            let isListed = agent.users?.contains { $0.utf8.elementsEqual((provenance.requester ?? "").utf8) } ?? true
            let eligibility = AgentEligibility.known(agent).requested(
                by: provenance, agentGroups: approvals.agentGroups)
            return isListed && eligibility == .known(agent) ? agent : nil
        }
        return context.cluster.planner(in: namespace).request(
            for: .object(uid: task.metadata.uid), by: .init(provenance, as: agent.map(AgentEligibility.known)),
            changes: [])
    }

    /// Logs the refusal for the status of the rule's policy.
    private func log(_ rule: RuleVerdict, as enforcement: Enforcement, of task: AgentTask, at now: Timestamp) {
        guard context.cluster.compiledPolicy(rule.policy) != nil else { return }
        let denial = PolicyDenial(rule, enforcement: enforcement, of: AgentTask.kind, task.metadata, at: now)
        admission.denials.add([(rule.policy, denial)])
    }
}

extension AgentTask {
    /// Whether the task requests the same changes as its active lease. Refusing it would remove nodes that are in use.
    fileprivate func renewsLease(at now: Timestamp) -> Bool {
        guard let lease = status.lease, lease.endedAt == nil, lease.term?.hasEnded(at: now) == false else {
            return false
        }
        return status.session?.changes == spec.changesDigest
    }
}

extension AgentTaskStatus {
    fileprivate mutating func refuse(_ refusal: Refusal, by rule: RuleVerdict, generation: Int, at now: Timestamp) {
        withdrawAdmission()
        (plan, counted) = (nil, nil)
        (verdict, self.refusal) = (VerdictStatus(denying: rule), refusal)
        enter(.denied, message: rule.message, generation: generation, at: now)
    }

    /// The refusal, if `earlier` did not have it yet.
    func newRefusal(after earlier: AgentTaskStatus) -> Refusal? {
        earlier.refusal == nil || earlier.session?.id != session?.id ? refusal : nil
    }

    /// The text of the single event and notification that represent many refusals.
    var refusalReport: String? {
        guard refusal?.reportedAt != nil else { return nil }
        return "\(message ?? "refused"); further refusals for this requester are not reported for an hour"
    }
}

extension VerdictStatus {
    fileprivate init(denying rule: RuleVerdict) {
        self.init()
        (decision, rules) = (.deny, [rule])
    }
}
