/// What some policies have to say about one group.
package struct PolicyOpinion: Sendable {
    /// The mildest first.
    package enum Answer: String, Sendable, CaseIterable {
        case allowed = "Allowed"
        case warned = "Warned"
        case approvalNeeded = "ApprovalNeeded"
        /// No pool describes the group, or it has no price.
        case notJudged = "NotJudged"
        case denied = "Denied"

        var title: String {
            switch self {
            case .allowed: "no objection"
            case .warned: "a warning"
            case .approvalNeeded: "needs approval"
            case .denied: "denied"
            case .notJudged: "not evaluated"
            }
        }
    }

    package struct Reason: Sendable, Hashable {
        /// As in `policy/rule`; nil if no policy says it.
        package var rule: String?
        /// Without a full stop.
        package var message: String

        var text: String { rule.map { "\($0): \(message)" } ?? message }
    }

    package var group: ScannedGroup
    /// What was judged: `a pool of 32 GPUs`, `the 3 nodes that run`; nil if nothing was.
    package var subject: String?
    package var answer: Answer
    package var reasons: [Reason]
}
