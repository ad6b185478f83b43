import Findings
import Gate
import InterlockAPI
import KubeClient
import KubeCore
import Planning

/// Answers from the review alone, for a write that cannot be read or judged.
extension WriteReview {
    /// An audit refuses nothing because of an error. It needs no leader and no proof for that, because it records
    /// nothing.
    func answer(undecidedBecause reason: String, in cluster: ClusterCache) -> WriteAnswer {
        isOnlyAudited(in: cluster)
            ? WriteAnswer(warnings: [WriteVerdict.unevaluated(because: reason)], isUnjudged: true) : .undecided(reason)
    }

    func answer(failingWith error: any Error, in cluster: ClusterCache) -> WriteAnswer {
        let verdict = WriteVerdict(failingWith: error)
        return verdict.isPermanent && !isOnlyAudited(in: cluster)
            ? .impossible(verdict.reason) : answer(undecidedBecause: verdict.reason, in: cluster)
    }

    func isOnlyAudited(in cluster: ClusterCache) -> Bool {
        guard cluster.notReadyReason(among: [cluster.policies, cluster.agents, cluster.namespaces]) == nil else {
            return false
        }
        let (policies, sender) = (cluster.policySetNow, WriteSender(of: self, in: cluster))
        let request = outline(by: sender, in: cluster)
        guard sender.agent?.isDenied != true, policies.halting(request) == nil else { return false }
        if isOfHelmHistory { return policies.onlyAudits(request) }
        if policies.audits(request.changes[0], of: request) { return true }
        // Whether an audit covers a chart's role or service account depends on the verb, labels and annotations.
        guard policies.onlyAudits(request), subresource.isEmpty,
            let write = object.map({ ObjectWrite(from: oldObject, to: $0) })
                ?? oldObject.map({ ObjectWrite(deleting: $0, options: options) })
        else { return false }
        return policies.audits(write.change(named: AgentWrite.name), of: request)
    }

    /// Why the write is denied whatever its content is; nil if a policy lists its kind.
    func closedKind(in cluster: ClusterCache) -> RuleVerdict? {
        guard cluster.policySetNow.listedKind(of: resource) == nil else { return nil }
        let finding = Finding.kindNotAllowed(
            target: "\(resource.plural) \(key.name)", kind: "the kind of \(resource.qualifiedPlural)", through: nil)
        return RuleVerdict(
            policy: RuleName.baseline, rule: "kind", kind: .closedTarget, decision: .deny, finding: finding)
    }

    /// The request without its content.
    private func outline(by sender: WriteSender, in cluster: ClusterCache) -> ChangeRequest {
        let kind: TargetKind =
            cluster.policySetNow.listedKind(of: resource) ?? TargetKind(group: resource.group, name: resource.kind)
        var change = TargetChange(
            name: AgentWrite.name, kind: kind, target: key.name,
            operation: operation == "DELETE" || subresource == "eviction" ? .delete : .apply, before: nil, after: nil)
        change.direct = DirectChange(verb: .update)
        change.unprovenLabels.others = "the object was not read"
        var request: ChangeRequest = cluster.planner(in: sender.namespace).request(
            for: .object(uid: uid), by: sender.requester, changes: [change])
        request.isClusterScoped = key.namespace.isEmpty
        return request
    }
}

extension WriteVerdict {
    init(failingWith error: any Error) {
        self.init(.undecided, because: "\(error)")
        switch error {
        case let status as Status:
            if status.isMissingRight {
                reason = "the controller lacks a permission, which an administrator must grant (\(status.message))"
            }
            isPermanent =
                [400, 403, 405, 413, 415, 422].contains(status.code) || status.isUndecodable
                || status.message.contains("request is too large")
        case let unread as NotReady: isPermanent = unread.isForbidden
        case let target as UnavailableTarget: (reason, isPermanent) = (target.message, true)
        case let failure as APIError: if case .invalidRequest = failure.cause { isPermanent = true }
        default: break
        }
    }
}
