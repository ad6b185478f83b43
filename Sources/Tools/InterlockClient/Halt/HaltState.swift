import InterlockAPI
import JSON
import KubeCore

/// Whether a policy is halted, and why.
package struct HaltState: Sendable {
    package private(set) var policy: String
    package let isHalted: Bool
    package let enforcement: Enforcement
    let match: PolicyMatch
    /// From annotations, which prove nothing.
    package let reason: String?
    package let by: String?
    package let at: Timestamp?
    /// Whether a `HaltPolicy` keeps the halt.
    package private(set) var isKept: Bool = false

    /// The policy that `interlock halt` creates without a name. It matches everything.
    package static let defaultPolicy = "interlock-halt"

    package init(_ policy: GuardPolicy) {
        self.policy = policy.metadata.name
        isHalted = policy.spec.halt
        enforcement = policy.spec.enforcement
        match = policy.spec.match
        let annotations = policy.metadata.annotations
        reason = annotations[InterlockKey.haltReason]
        by = annotations[InterlockKey.haltedBy]
        at = Timestamp(parsing: annotations[InterlockKey.haltedAt] ?? "")
    }

    /// One state for each policy. A `HaltPolicy` appears under the name of the policy that it halts.
    package static func all(of policies: [GuardPolicy]) -> [HaltState] {
        var states = policies.filter { HaltPolicy.subject(of: $0) == nil }.map(HaltState.init)
        for policy in policies where policy.spec.halt {
            guard let subject = HaltPolicy.subject(of: policy) else { continue }
            var state = HaltState(policy)
            (state.policy, state.isKept) = (subject, true)
            states.removeAll { $0.policy == subject }
            states.append(state)
        }
        return states.sorted { $0.policy < $1.policy }
    }

    /// What the policy matches, in words.
    package var scope: String { Self.text(of: match) }

    package var json: JSONValue {
        var document: JSONObject = [
            "policy": .string(policy), "halt": .bool(isHalted), "enforcement": enforcement.json,
            "matches": .string(scope),
        ]
        document["reason"] = reason?.json
        document["by"] = by?.json
        document["at"] = at?.json
        return .object(document)
    }

    private static func text(of match: PolicyMatch) -> String {
        var parts: [String] = []
        func add(_ noun: String, _ names: [String]) {
            if !names.isEmpty { parts.append("\(noun) \(names.joined(separator: ", "))") }
        }
        add("namespaces", match.namespaces)
        if let selector = match.namespaceSelector { parts.append("namespaces with \(text(of: selector))") }
        if let selector = match.objectSelector { parts.append("targets with \(text(of: selector))") }
        if let agents = match.agents {
            add("agents", agents.names)
            add("agents that are", agents.riskClasses.map(\.rawValue))
            if agents == AgentMatch() { parts.append("agents") }
        }
        add("kinds", match.kinds.map(\.rawValue))
        add("operations", match.operations.map(\.rawValue))
        add("users", match.users)
        add("groups", match.groups)
        return parts.isEmpty ? "everything" : parts.joined(separator: "; ")
    }

    /// Labels as in kubectl. Other conditions have no such form.
    private static func text(of selector: LabelSelector) -> String {
        guard selector.matchExpressions.isEmpty else { return "labels \(selector.json.text())" }
        return selector.matchLabels.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }.joined(separator: ",")
    }
}

/// The writes that start or end a halt.
enum HaltPatch {
    /// The merge patch for an existing policy.
    ///
    /// - Parameter version: the write fails if the policy has another resource version.
    static func patch(
        halt: Bool, reason: String?, by caller: Caller, at now: Timestamp, version: String? = nil
    ) -> JSONValue {
        var annotations: JSONObject = [
            InterlockKey.haltReason: .null, InterlockKey.haltedBy: .null, InterlockKey.haltedAt: .null,
        ]
        if halt {
            annotations[InterlockKey.haltReason] = reason.map { .string(printable($0, limit: 1024)) } ?? .null
            annotations[InterlockKey.haltedBy] = .string(caller.user)
            annotations[InterlockKey.haltedAt] = .string(now.description)
        }
        var metadata: JSONObject = ["annotations": .object(annotations)]
        metadata["resourceVersion"] = version.map { .string($0) }
        return ["metadata": .object(metadata), "spec": ["halt": .bool(halt)]]
    }

    /// The policy that matches everything and only halts.
    static func newPolicy(reason: String?, by caller: Caller, at now: Timestamp) -> JSONValue {
        var annotations: JSONObject = [
            InterlockKey.haltedBy: .string(caller.user), InterlockKey.haltedAt: .string(now.description),
        ]
        annotations[InterlockKey.haltReason] = reason.map { .string(printable($0, limit: 1024)) }
        return [
            "apiVersion": .string(GuardPolicy.kind.apiVersion), "kind": .string(GuardPolicy.kind.kind),
            "metadata": [
                "name": .string(HaltState.defaultPolicy), "annotations": .object(annotations),
                "labels": ["app.kubernetes.io/part-of": "interlock"],
            ],
            "spec": ["enforcement": "Enforce", "match": [:], "halt": true],
        ]
    }
}
