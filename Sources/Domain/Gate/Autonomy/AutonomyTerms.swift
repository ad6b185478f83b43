import InterlockAPI
import KubeCore
import Text

/// The limits of one policy on what an agent does by itself.
public struct AutonomyTerms: Sendable, Hashable {
    public let policy: String
    public let limits: Autonomy

    public init(policy: String, limits: Autonomy) {
        (self.policy, self.limits) = (policy, limits)
    }

    /// Whether it counts earlier runs. They have to be stored longer than their tasks.
    public var countsEarlierRuns: Bool { limits.maxTasksPerHour != nil || limits.circuitBreaker != nil }
}

/// The tasks that an agent has in progress, and its recent runs.
public struct AgentActivity: Sendable, Hashable {
    public let agent: String
    /// Admitted tasks that have not ended, without the one that asks.
    public let inProgress: Int
    /// Without the one that asks.
    public let sessions: [AgentSession]
    public let breakers: [OpenBreaker]

    /// - Parameter session: the run that asks.
    public init(of agent: AgentConfig, inProgress: Int, besides session: String) {
        (self.agent, self.inProgress) = (agent.metadata.name, inProgress)
        sessions = agent.status.sessions.filter { $0.session != session }
        breakers = agent.status.breakers
    }
}

/// Why an admitted task has to wait.
public struct AutonomyHold: Sendable, Hashable {
    public let message: String
    /// When the wait ends; nil where another task has to end first.
    public let until: Timestamp?
}

extension AutonomyTerms {
    /// Why an admitted task has to wait; nil where it can begin.
    public func hold(on activity: AgentActivity, at now: Timestamp) -> AutonomyHold? {
        let agent = "agent \(activity.agent)"
        if limits.circuitBreaker != nil, let open = activity.breakers.first(where: { $0.policy == policy && $0.isOpen })
        {
            if let end = open.until, end > now {
                return AutonomyHold(
                    message: """
                        \(agent) must wait until \(end): its tasks failed, so policy \(policy) opened its circuit breaker
                        """, until: end)
            }
            if activity.inProgress > 0 {
                return AutonomyHold(
                    message: """
                        \(agent) must wait for its other task: after failures, policy \(policy) allows one task at a time until \
                        one succeeds
                        """, until: nil)
            }
        }
        if let most = limits.maxConcurrentTasks, activity.inProgress >= most {
            return AutonomyHold(
                message: """
                    \(agent) has \(NumberText.count(activity.inProgress, "task")) in progress, and policy \(policy) allows \(most) at a time \
                    (maxConcurrentTasks)
                    """, until: nil)
        }
        guard let most = limits.maxTasksPerHour else { return nil }
        let hour = Duration.seconds(3_600)
        let recent = activity.sessions.filter { $0.policies.contains(policy) }.compactMap(\.admittedAt)
            .filter { $0 + hour > now }.sorted()
        guard recent.count >= most else { return nil }
        let end = recent[recent.count - most] + hour
        return AutonomyHold(
            message: """
                \(agent) had \(recent.count) tasks admitted within an hour, and policy \(policy) allows \(most) \
                (maxTasksPerHour); the next one can be admitted at \(end)
                """, until: end)
    }
}
