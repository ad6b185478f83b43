import InterlockAPI
import JSON
import KubeCore

/// The digest of a plan: everything that the decision depends on.
///
/// Times, messages, other tasks and approvals are not part of it, so they do not change it.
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
        // Missing where they do not exist, so that the digests of earlier plans stay the same.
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
