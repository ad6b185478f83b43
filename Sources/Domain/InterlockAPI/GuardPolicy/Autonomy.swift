import KubeCore

/// Limits for the tasks of one agent.
public struct Autonomy: SchemaObject {
    public var maxConcurrentTasks: Int?
    public var maxTasksPerHour: Int?
    public var maxOpenTasks: Int?
    public var maxRequestsPerMinute: Int?
    public var stuckAfter: DurationString?
    public var circuitBreaker: CircuitBreaker?
    public var escalateTo: Escalation?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "maxConcurrentTasks", \.maxConcurrentTasks,
            "Maximum number of tasks of one agent that Interlock applies at the same time. Other tasks wait.",
            .minimum(1)),
        .optional(
            "maxTasksPerHour", \.maxTasksPerHour,
            "Maximum number of tasks of one agent that Interlock admits within an hour. Other tasks wait.", .minimum(1),
            .maximum(AgentSession.maximumKept / 2)),
        .optional(
            "maxOpenTasks", \.maxOpenTasks,
            """
            Maximum number of open tasks per agent and per requester in a namespace. Interlock refuses further \
            tasks without a plan. Without a policy, the limit is \(RequestLimit.openTasks.builtIn).
            """,
            .minimum(1)),
        .optional(
            "maxRequestsPerMinute", \.maxRequestsPerMinute,
            """
            Maximum number of new and edited tasks per minute, per agent and per requester in a namespace. \
            Interlock refuses further tasks without a plan. Without a policy, the limit is \
            \(RequestLimit.requestRate.builtIn).
            """,
            .minimum(1)),
        .optional(
            "stuckAfter", \.stuckAfter,
            "A change fails if its target is not ready after this time. A longer timeout in the task does not extend it."
        ),
        .optional(
            "circuitBreaker", \.circuitBreaker,
            "Circuit breaker that restricts an agent whose tasks fail, or whose writes are followed by regressions."),
        .optional(
            "escalateTo", \.escalateTo, "Destination for notifications, if the policy's own escalateTo is not set."),
    ]
}

/// When an agent with failing tasks or regressions is restricted.
public struct CircuitBreaker: SchemaObject {
    /// Zero if the breaker does not count failed tasks.
    public var failures = 0
    package var regressions: Int?
    public var window = DurationString.hours(1)
    public var cooldown = DurationString.minutes(30)

    public init() {}

    public init(failures: Int, window: DurationString, cooldown: DurationString) {
        (self.failures, self.window, self.cooldown) = (failures, window, cooldown)
    }

    /// Nil if the breaker counts only regressions.
    package var failedTasks: Int? {
        get { failures == 0 && regressions != nil ? nil : failures }
        set { failures = newValue ?? 0 }
    }

    public static let fields: [Field<Self>] = [
        .optional(
            "failures", \.failedTasks,
            "Number of failed tasks of one agent within the window that opens the breaker. During the cooldown, Interlock admits no task of the agent. Then it admits one task at a time, until one succeeds.",
            .minimum(1), .maximum(AgentSession.maximumKept / 2)),
        .optional(
            "regressions", \.regressions,
            "Number of regressions after one agent's direct writes within the window that opens the breaker. During the cooldown, its changes to objects other than pools and agents require approval, unless they revert its own.",
            .minimum(1), .maximum(Regression.maximumKept)),
        .defaulted("window", \.window, to: .hours(1), "How long a failure or a regression counts."),
        .defaulted("cooldown", \.cooldown, to: .minutes(30), "How long the breaker stays open."),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule("has(self.failures) || has(self.regressions)", message: "set failures, regressions or both")
    ]
}
