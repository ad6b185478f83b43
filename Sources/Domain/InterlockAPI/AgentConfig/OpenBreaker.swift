import KubeCore

/// The circuit breaker of one policy, opened by failed tasks of an agent, or by regressions after its writes.
public struct OpenBreaker: SchemaObject {
    public var policy = ""
    public var openedAt: Timestamp?
    public var until: Timestamp?
    public var closedAt: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("policy", \.policy, "Policy that defines the circuit breaker."),
        .optional("openedAt", \.openedAt, "When the last failure opened the breaker."),
        .optional(
            "until", \.until,
            "End of the cooldown. After failed tasks, Interlock then admits one task at a time."),
        .optional("closedAt", \.closedAt, "When a task succeeded again. Earlier failures no longer count."),
    ]
}
