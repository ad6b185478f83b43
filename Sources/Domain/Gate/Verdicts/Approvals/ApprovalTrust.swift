/// Whether approvals on an object can be trusted.
public enum ApprovalTrust: Sendable, Hashable {
    /// No approval counts. The reason explains how to fix that.
    case none(reason: String)
    /// Every approval counts as if its author were proven and a member of every group. For experiments only: each user who
    /// can write an annotation can approve.
    case unverified
    /// The API server enforces who writes which annotation, so the key proves the author and the recorded groups.
    case apiServer
}
