import KubeCore

/// Finds out who requested and approved a change.
struct ApprovalVerifier: Sendable {
    let context: ControllerContext
    let trust: @Sendable () -> TrustBasis
    let reviewer: AccessReviewer
    /// The groups whose members are agents.
    let agentGroups: [String]
}
