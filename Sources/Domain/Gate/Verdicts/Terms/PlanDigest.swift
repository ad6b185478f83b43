import InterlockAPI
import JSON
import KubeCore

/// The digests of a plan. They cover no sentence, and no amount that moves with the clock. See
/// `docs/contributing/decisions/0003`.
enum PlanDigest {
    /// The digest of what is asked, whatever it costs and whichever rules apply.
    static func intent(of request: ChangeRequest) -> String {
        ContentDigest.sha256(.object(members(of: request, changes: request.changes.map(json))))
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
            "namespace": .string(request.namespace), "change": jsonWithBusyNodes(of: change), "cost": .array(amounts),
            "rules": .array(asking.map(json)),
        ])
    }

    /// A short digest of each part of the purpose, to report which one was edited.
    static func ofPurpose(_ request: ChangeRequest) -> [String: String] {
        Dictionary(
            uniqueKeysWithValues: request.purpose.map { ($0, String(ContentDigest.sha256($1).suffix(16))) })
    }

    static func members(of request: ChangeRequest, changes: [JSONValue]) -> JSONObject {
        var object: JSONObject = [
            "uid": .string(request.uid), "agent": request.agent.map { .string($0.name) } ?? .null,
            "changes": .array(changes),
        ]
        // The length of a lease is approved, too, even if the lease costs nothing.
        object["lease"] = request.lease?.json
        object["grant"] = request.grant.map { .string($0.status.id) }
        let purpose = request.purpose
        if !purpose.isEmpty { object["purpose"] = .object(purpose) }
        return object
    }

    static func jsonWithBusyNodes(of change: TargetChange) -> JSONValue {
        var object = json(of: change)
        object["busyNodes"] = change.evictions?.nodes.json
        return object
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
        object["verb"] = change.direct?.verb.json
        object["otherFields"] = change.direct?.otherFields.json
        return .object(object)
    }

    static func json(of verdict: RuleVerdict) -> JSONValue {
        var object: JSONObject = [
            "policy": .string(verdict.policy), "rule": .string(verdict.rule),
            "decision": .string(verdict.decision.rawValue),
        ]
        if verdict.decision == .requireApproval { object["content"] = verdict.content.map(JSONValue.string) }
        return .object(object)
    }
}
