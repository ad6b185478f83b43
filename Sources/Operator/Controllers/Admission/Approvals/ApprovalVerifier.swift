import KubeCore

/// Finds out who requested and approved a change.
struct ApprovalVerifier: Sendable {
    let context: ControllerContext
    let trust: @Sendable () -> TrustBasis
    let reviewer: AccessReviewer
    /// The groups whose members are agents.
    let agentGroups: [String]
    /// Whether `trust` verifies no one only because the process has just started.
    var isStarting: @Sendable () -> Bool = { false }
    /// Why `trust` verifies no one although the admission policies may be in force: their caches are unread or stale.
    var unreadReason: @Sendable () -> String? = { nil }
}
