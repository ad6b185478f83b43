/// What a user can answer to a plan. The raw value is the first word of the annotation.
package enum AnswerVerb: String, Sendable, CaseIterable {
    case approve
    case deny
    case breakGlass = "breakglass"

    /// The RBAC verb that the user needs.
    var permission: String { self == .breakGlass ? "breakglass" : "approve" }

    /// The ClusterRole that grants it.
    var role: String { self == .breakGlass ? "interlock-breakglass" : "interlock-approver" }

    /// The value in JSON documents.
    var answer: String {
        switch self {
        case .approve: "Approve"
        case .deny: "Deny"
        case .breakGlass: "BreakGlass"
        }
    }

    package var noun: String {
        switch self {
        case .approve: "approval"
        case .deny: "denial"
        case .breakGlass: "break-glass approval"
        }
    }
}
