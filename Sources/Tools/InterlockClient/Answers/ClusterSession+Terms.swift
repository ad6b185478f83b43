import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Text

/// Approvals that give a request a lease, or turn it into a grant.
///
/// The terms change the plan, so that every other approver decides on them, too. The approval is therefore written twice:
/// once to state the terms, and once for the plan that has them.
extension ClusterSession {
    /// Writes the terms, and returns the approval of the resulting plan, which is not written yet.
    ///
    /// - Parameter seen: the approval of the plan that the user has confirmed, with the terms in its justification.
    package func draft(afterStating terms: ApproverTerms, in seen: AnswerDraft, _ request: AnswerRequest) async throws
        -> AnswerDraft
    {
        let (before, user) = (seen.object, seen.caller.user)
        guard before.kind == AgentTask.kind, !seen.isReview else {
            throw ClientError(.invalid, "only a waiting task can get a lease or become a grant")
        }
        guard before.approverTerms?.text != terms.text else { return seen }
        if let message = try await write(seen).outdatedMessage { throw ClientError(.conflict, message) }
        let found: Found = try await wait(
            for: before.kind, namespace: before.metadata.namespace, name: before.metadata.name
        ) { json in
            guard let now = json.flatMap({ ListedObject(PackedJSON($0), kind: AgentTask.kind).decoded() }) else {
                return true
            }
            return now.approverTerms?.text == terms.text
                || now.approvals?.given.contains {
                    $0.by == user && $0.justification.hasPrefix(terms.text) && !$0.counts
                        && now.approvals != before.approvals
                } == true
        }
        let why: String = Invocation.command("why \(before.argument)")
        guard let json = found.object, found.isSatisfied else {
            throw ClientError(
                .conflict, "the controller has not planned \(before.title) with your terms yet; see \(why)")
        }
        let after = try GuardedObject(json: json, kind: before.kind)
        guard after.approverTerms?.text == terms.text else {
            let reason: String = after.approvals?.given.first { $0.by == user }?.reason ?? ""
            throw ClientError(.conflict, "your approval does not count: \(printable(reason, limit: 600))")
        }
        guard after.metadata.generation == before.metadata.generation,
            terms.grant != nil || after.hasChanges(of: before)
        else {
            throw ClientError(.conflict, "the request has changed since you saw it, so it is not approved; see \(why)")
        }
        var next: AnswerRequest = request
        next.digest = after.plan?.digest
        guard after.wasAdmitted else { return try await draft(next) }
        var same: AnswerDraft = seen
        (same.object, same.digest) = (after, next.digest ?? seen.digest)
        return same
    }
}

extension GuardedObject {
    fileprivate func hasChanges(of other: GuardedObject) -> Bool {
        plan?.changes.map(\.differences) == other.plan?.changes.map(\.differences)
            && plan?.changes.map(\.effects) == other.plan?.changes.map(\.effects)
            && plan?.cost?.hourlyAfter == other.plan?.cost?.hourlyAfter
    }

    /// A new approval replaces the user's annotation, so it must repeat the terms that this annotation has stated.
    func keepingTerms(of user: String, in justification: String) -> String {
        guard let terms = approverTerms, terms.by == user, ApproverTerms(justification: justification) == nil else {
            return justification
        }
        return "\(terms.text) \(justification)"
    }
}

extension ApproverTerms {
    /// Nil if no value is given.
    package init?(
        lease: DurationString?, grantFor duration: DurationString?, gpus: Int?, budget: Money?, isActionsOnly: Bool
    )
        throws(ClientError)
    {
        guard duration != nil || (gpus == nil && budget == nil) else {
            throw ClientError(.invalid, "GPUs and a budget belong to a grant, which also needs a duration")
        }
        guard duration != nil || !isActionsOnly else {
            throw ClientError(.invalid, "allowing only the actions of a request needs a duration")
        }
        guard lease == nil || duration == nil else {
            throw ClientError(.invalid, "choose a lease or a grant; the workloads of a grant end with it")
        }
        guard lease != nil || duration != nil else { return nil }
        self.init()
        self.lease = lease
        grant = duration.map { Grant(lasting: $0, gpus: gpus ?? 0, budget: budget) }
        grant?.isActionsOnly = isActionsOnly ? true : nil
        if let problem = grant?.problem ?? lease.flatMap(LeasedChange.problem) { throw ClientError(.invalid, problem) }
    }

    /// What the approver agrees to, in one sentence without a period.
    package var explanation: String {
        guard let grant else {
            return "Interlock takes back what the request starts or adds after \(lease ?? .seconds(0))"
        }
        if grant.isActionsOnly == true {
            return
                "for \(grant.duration), the agent can repeat the routine actions of this request on any object of the namespace, and nothing else"
        }
        let amount: String =
            grant.gpus > 0
            ? "\(NumberText.count(grant.gpus, "GPU")) and a budget of \(grant.budget?.text ?? "")" : "no GPUs"
        return """
            instead of this one request, the agent gets a grant for \(grant.duration) with \(amount): it can create, change, \
            enter and delete its own workloads with the access that this request has, and repeat the routine actions of \
            this request on any object
            """
    }
}
