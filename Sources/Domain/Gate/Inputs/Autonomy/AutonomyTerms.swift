import InterlockAPI
import KubeCore
import Text

/// The limits that one policy sets on an agent's autonomy.
public struct AutonomyTerms: Sendable, Hashable {
    public let policy: String
    public let limits: Autonomy

    public init(policy: String, limits: Autonomy) {
        (self.policy, self.limits) = (policy, limits)
    }

    /// Whether a limit counts earlier runs, which then have to be stored after their tasks are deleted.
    public var countsEarlierRuns: Bool { limits.maxTasksPerHour != nil || limits.circuitBreaker?.failedTasks != nil }
}

/// The tasks that an agent has in progress, and its recent runs.
public struct AgentActivity: Sendable, Hashable {
    public let agent: String
    /// The number of admitted tasks that have not ended, excluding the task that is being checked.
    public let inProgress: Int
    /// The recent runs, excluding the one that is being checked.
    public let sessions: [AgentSession]
    public let breakers: [OpenBreaker]

    /// - Parameter session: the run that is being checked.
    public init(of agent: AgentConfig, inProgress: Int, besides session: String) {
        (self.agent, self.inProgress) = (agent.metadata.name, inProgress)
        sessions = agent.status.sessions.filter { $0.session != session }
        breakers = agent.status.breakers
    }
}

/// Why an admitted task has to wait.
public struct AutonomyHold: Sendable, Hashable {
    public let message: String
    /// When the wait ends; nil if another task has to end first.
    public let until: Timestamp?
}

extension AutonomyTerms {
    /// Why an admitted task has to wait; nil if it can begin.
    public func hold(on activity: AgentActivity, at now: Timestamp) -> AutonomyHold? {
        let agent = "agent \(activity.agent)"
        if limits.circuitBreaker?.failedTasks != nil,
            let breaker = activity.breakers.first(where: { $0.policy == policy && $0.isOpen })
        {
            if let end = breaker.until, end > now {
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
