import InterlockAPI
import KubeCore

/// The webhook that a policy names. Its URL can be in a file, because it may be a secret.
struct EscalationDestination: Sendable, Hashable {
    enum Source: Sendable, Hashable {
        case url(String)
        /// The name of a file in the folder `--escalation-dir`.
        case file(String)
    }

    var source: Source
    var format: MessageFormat
}

/// A policy's `escalateTo`.
struct EscalationRoute: Sendable, Hashable {
    var policy: String
    var destination: EscalationDestination
    /// How long a change waits for approval before a message is sent.
    var after: Duration
    /// The same delay for a node whose drain a pod blocks. In most drains, a PodDisruptionBudget does so briefly.
    var afterBlockedDrain: Duration = EscalationRoute.longestBlockedDrain

    static let longestBlockedDrain: Duration = .seconds(120)
}
