import InterlockAPI
import JSON

extension ApprovalProof {
    /// The value of `requester` that proves these annotations.
    ///
    /// - Parameter generation: nil for a task, whose requester never changes.
    package static func digest(_ user: String, groups: String?, others: String?, generation: Int?) -> String {
        ContentDigest.sha256(
            [
                .string(user), groups.map(JSONValue.string) ?? .null, others.map(JSONValue.string) ?? .null,
                generation.map { JSONValue.integer(Int64($0)) } ?? .null,
            ])
    }
}
