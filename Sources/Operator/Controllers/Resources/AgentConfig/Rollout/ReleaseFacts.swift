import InterlockAPI

/// What a release asks of the cluster about one agent. Evaluations are named `policy/suite`.
protocol ReleaseFacts {
    /// The configuration in a revision's ConfigMap; nil if there is none.
    func spec(ofRevision name: String) -> AgentConfigSpec?
    /// The evaluations that the policies require of the agent with this spec.
    func evaluations(of spec: AgentConfigSpec) -> [String]
    /// Why the current policies would deny a spec that was admitted earlier.
    func denial(of spec: AgentConfigSpec) -> String?
    /// The result for the newest revision of the rollout; nil if no policy has this evaluation any more.
    ///
    /// - Parameter blocker: why no Job may be created now.
    func result(of evaluation: String, for rollout: AgentRolloutStatus, blocker: String?) async throws
        -> EvaluationStatus?
    func value(of metric: RolloutMetric, for revision: String) async -> MeasuredValue
}

/// Why sessions may not get anything new. Rollbacks and other removals still proceed.
struct ReleaseBlockers: Sendable {
    /// A policy has a halt.
    var halt: String?
    /// Another ConfigMap has the name of the admitted revision.
    var takenName: String?
    /// The policies are not known, so neither are the evaluations.
    var unknownPolicies: String?
    /// The agent is disabled. No session would show how a step went.
    var disabled: String?

    var reason: String? { halt ?? takenName ?? unknownPolicies }
}
