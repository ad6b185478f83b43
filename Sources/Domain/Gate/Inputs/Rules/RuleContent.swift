import InterlockAPI
import JSON

/// What a rule that requires approval demands. Its messages are left out, so that rewording one voids no approval.
struct RuleContent: Sendable, Hashable {
    let digest: String
    /// As Interlock 0.3 calculated it.
    let earlierDigest: String

    init(_ rule: ApprovalRule) {
        digest = ContentDigest.sha256(Self.unworded(rule.json))
        earlierDigest = digest
    }

    init(_ rule: RuleValidation, approval: ApprovalRule?) {
        let approvers: JSONValue = approval.map { Self.unworded($0.json) } ?? .null
        digest = ContentDigest.sha256([Self.unworded(rule.json), approvers])
        earlierDigest = ContentDigest.sha256([rule.json, approvers])
    }

    private static func unworded(_ rule: JSONValue) -> JSONValue {
        rule.merging(patch: ["message": .null, "messageExpression": .null])
    }
}
