import KubeCore

/// Why Interlock removed nodes of a pool by itself.
public enum ScaleDownReason: String, SchemaEnum {
    /// The GPUs were idle for the time in `retireAfterIdle`.
    case idle = "Idle"
    /// The pool's own lease has ended.
    case leaseEnded = "LeaseEnded"
    /// The provider did not make the nodes in time.
    case noCapacity = "NoCapacity"
    /// A budget with `onExhausted: ScaleToFloor` is used up, or one with `charge: Running` has closed the pool.
    case budgetExhausted = "BudgetExhausted"
}

/// Nodes that Interlock removed by itself. A scale-down lasts until Interlock admits a new change of the pool,
/// unless it has `until`.
public struct ScaleDown: SchemaObject {
    public var reason = ScaleDownReason.idle
    public var replicas = 0
    public var at: Timestamp?
    public var until: Timestamp?
    public var digest = ""
    public var message = ""
    public var policy: String?
    /// With an agent or a task, only their nodes are limited. Without both, the whole pool is.
    public var agent: String?
    public var task: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("reason", \.reason, "Why Interlock removed nodes."),
        .required("replicas", \.replicas, "Maximum size of the pool while the scale-down lasts."),
        .optional("at", \.at, "When the scale-down started."),
        .optional(
            "until", \.until,
            """
            If a budget that charges for running nodes has closed the pool: the end of its day or month. \
            Interlock then reopens the pool automatically; changing the pool does not reopen it.
            """
        ),
        .required("digest", \.digest, "Digest of the plan that Interlock made for the scale-down."),
        .required("message", \.message, "Human-readable explanation."),
        .optional("policy", \.policy, "Policy whose budget is exhausted."),
        .optional(
            "agent", \.agent,
            "Agent whose nodes are limited. If agent and task are empty, the limit applies to the whole pool."
        ),
        .optional("task", \.task, "Task whose nodes are limited, as namespace/name."),
    ]
}
