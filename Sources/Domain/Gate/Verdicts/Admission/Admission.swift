import InterlockAPI

/// Whether a change may happen now.
public enum Admission: Sendable, Hashable {
    case admitted(ApprovalStatus)
    /// `needs` names the approvals that are missing.
    case waiting(ApprovalStatus, needs: String)
    /// `by` is the rule (`policy/rule`) or the person that denied it.
    case denied(ApprovalStatus, by: String, message: String)

    public var approvals: ApprovalStatus {
        switch self {
        case .admitted(let status), .waiting(let status, _), .denied(let status, _, _): status
        }
    }
}
