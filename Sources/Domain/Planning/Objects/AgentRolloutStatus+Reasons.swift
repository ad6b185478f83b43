import InterlockAPI

extension AgentRolloutStatus {
    /// Reasons of the condition Ready while a rollout is not at its end.
    package static let openReasons = [
        ConditionReason.evaluating, ConditionReason.rollingOut, ConditionReason.rolloutPaused,
    ]
}
