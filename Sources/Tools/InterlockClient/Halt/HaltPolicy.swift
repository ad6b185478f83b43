import Gate
import InterlockAPI
import JSON
import KubeCore

/// The policy that keeps a person's halt of another policy.
///
/// A sync restores `spec.halt` of the policy in Git, and a prune deletes that policy. No manifest names this one.
enum HaltPolicy {
    static func name(for policy: String) -> String {
        let name = "\(HaltState.defaultPolicy)-\(policy)"
        return name.utf8.count <= 63
            ? name : "\(HaltState.defaultPolicy)-\(ContentDigest.sha256(.string(policy)).suffix(16))"
    }

    /// The policy that it halts; nil for any other policy.
    static func subject(of policy: GuardPolicy) -> String? {
        policy.metadata.annotations[InterlockKey.haltOf].flatMap { name(for: $0) == policy.metadata.name ? $0 : nil }
    }

    static func manifest(for policy: GuardPolicy, reason: String?, by caller: Caller, at now: Timestamp) -> JSONValue {
        let conditions = policy.spec.matchConditions
        return HaltPatch.newPolicy(reason: reason, by: caller, at: now).merging(patch: [
            "metadata": [
                "name": .string(name(for: policy.metadata.name)),
                "annotations": .object([InterlockKey.haltOf: .string(policy.metadata.name)]),
            ],
            "spec": ["match": policy.spec.match.json, "matchConditions": conditions.isEmpty ? .null : conditions.json],
        ])
    }

    /// The merge patch before its deletion. A deleted policy stays in force for a while, and a match without a halt opens kinds.
    static func ending(_ policy: GuardPolicy) -> JSONValue {
        [
            "metadata": ["resourceVersion": .string(policy.metadata.resourceVersion)],
            "spec": ["halt": false, "match": .null, "matchConditions": .null],
        ]
    }

    /// Whether a policy was applied from a manifest.
    static func isApplied(_ policy: JSONValue) -> Bool {
        policy.lastApplied != nil || !appliers(of: policy).isEmpty
    }

    /// Whether the manifest of a halted policy has the halt, too.
    static func isHaltApplied(_ policy: JSONValue) -> Bool {
        policy.lastApplied?[path: "spec", "halt"] == true
            || (policy[path: "spec", "halt"] == true
                && appliers(of: policy).contains { $0[path: "fieldsV1", "f:spec", "f:halt"] != nil })
    }

    private static func appliers(of policy: JSONValue) -> [JSONValue] {
        (policy[path: "metadata", "managedFields"]?.arrayValue ?? []).filter {
            $0["operation"] == "Apply" && $0["subresource"] == nil
        }
    }

}
