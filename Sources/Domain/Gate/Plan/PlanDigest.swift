import InterlockAPI
import JSON
import KubeCore

/// The digest of a plan, which covers everything that the decision depends on.
///
/// Timestamps, messages, other tasks and approvals are excluded, so they do not change it. See `docs/decisions/0003`.
enum PlanDigest {
    static func of(
        _ request: ChangeRequest, cost: PlanCost?, rules: [RuleVerdict]
    ) -> String {
        var object: JSONObject = [
            "uid": .string(request.uid),
            "agent": request.agent.map { .string($0.name) } ?? .null,
            "changes": .array(request.changes.map(json)),
            "cost": cost?.json ?? .null,
            "rules": .array(rules.map(json)),
        ]
        // The length of a lease is approved, too, even if the lease costs nothing.
        if let lease = request.lease { object["lease"] = lease.json }
        let purpose = request.purpose
        if !purpose.isEmpty { object["purpose"] = .object(purpose) }
        return ContentDigest.sha256(.object(object))
    }

    /// The digest that an approver signs in a pull request; nil unless a direct edit of a pool or agent requires
    /// approval.
    ///
    /// Files and the cluster must produce the same digest, so it identifies the object by name instead of by UID. It
    /// still covers busy nodes, which files cannot show. A change that drains busy nodes therefore needs an approver
    /// who has seen them.
    static func forReview(of request: ChangeRequest, cost: PlanCost?, rules: [RuleVerdict]) -> String? {
        guard request.task?["spec"] == nil, request.changes.count == 1, var change = request.changes.first,
            change.kind.isOwn,
            change.operation == .apply, rules.contains(where: { $0.decision == .requireApproval })
        else { return nil }
        change.targetUID = nil
        let asking = rules.filter { $0.decision == .requireApproval }.sorted {
            ($0.policy, $0.rule) < ($1.policy, $1.rule)
        }
        let amounts: [JSONValue] = cost.map { [.string($0.currency), $0.hourlyBefore.json, $0.hourlyAfter.json] } ?? []
        return ContentDigest.sha256([
            "namespace": .string(request.namespace), "change": json(of: change), "cost": .array(amounts),
            "rules": .array(asking.map(json)),
        ])
    }

    /// A short digest of each part of the purpose, to report which one was edited.
    static func ofPurpose(_ request: ChangeRequest) -> [String: String] {
        Dictionary(
            uniqueKeysWithValues: request.purpose.map { ($0, String(ContentDigest.sha256($1).suffix(16))) })
    }

    private static func json(of change: TargetChange) -> JSONValue {
        var object: JSONObject = [
            "name": .string(change.name), "kind": .string(change.kind.rawValue), "target": .string(change.target),
            "targetUID": change.targetUID.map(JSONValue.string) ?? .null,
            "operation": .string(change.operation.rawValue),
            "before": FieldSummary.digested(change.before, isAutoscaled: change.hasAutoscaledReplicas),
            "after": FieldSummary.digested(change.after, isAutoscaled: change.hasAutoscaledReplicas),
        ]
        // These keys are omitted when they have no value, so that the digests of existing plans stay the same.
        object["apiVersion"] = change.apiVersion.map(JSONValue.string)
        object["pool"] = change.pool.map(JSONValue.string)
        object["busyNodes"] = change.evictions?.nodes.json
        object["verb"] = change.direct?.verb.json
        object["otherFields"] = change.direct?.otherFields.json
        return .object(object)
    }

    private static func json(of verdict: RuleVerdict) -> JSONValue {
        var object: JSONObject = [
            "policy": .string(verdict.policy), "rule": .string(verdict.rule),
            "decision": .string(verdict.decision.rawValue),
        ]
        if verdict.decision == .requireApproval { object["content"] = verdict.content.map(JSONValue.string) }
        return .object(object)
    }
}
