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
            "circuitBreaker", \.circuitBreaker, "Circuit breaker that pauses an agent whose tasks fail."),
        .optional(
            "escalateTo", \.escalateTo, "Destination for notifications, if the policy's own escalateTo is not set."),
    ]
}

/// When an agent with failing tasks has to pause.
public struct CircuitBreaker: SchemaObject {
    public var failures = 0
    public var window = DurationString.hours(1)
    public var cooldown = DurationString.minutes(30)

    public init() {}

    public init(failures: Int, window: DurationString, cooldown: DurationString) {
        (self.failures, self.window, self.cooldown) = (failures, window, cooldown)
    }

    public static let fields: [Field<Self>] = [
        .required(
            "failures", \.failures, "Number of failed tasks of one agent within the window that opens the breaker.",
            .minimum(1), .maximum(AgentSession.maximumKept / 2)),
        .defaulted("window", \.window, to: .hours(1), "How long a failure counts."),
        .defaulted(
            "cooldown", \.cooldown, to: .minutes(30),
            "How long Interlock admits no task of the agent after the breaker opened. Then it admits one task at a time, until one succeeds."
        ),
    ]
}
