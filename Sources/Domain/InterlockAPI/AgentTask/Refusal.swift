import KubeCore

/// A limit on how much an agent or a user may ask for.
public enum RequestLimit: String, SchemaEnum {
    /// Tasks that have not ended.
    case openTasks = "OpenTasks"
    /// New and edited tasks within a minute.
    case requestRate = "RequestRate"

    /// The value that applies where no policy sets one.
    package var builtIn: Int {
        switch self {
        case .openTasks: Self.defaultOpenTasks
        case .requestRate: Self.defaultRequestsPerMinute
        }
    }

    /// Its field in a policy's `autonomy`.
    package var field: String {
        switch self {
        case .openTasks: "maxOpenTasks"
        case .requestRate: "maxRequestsPerMinute"
        }
    }

    private static let defaultOpenTasks: Int = 500
    private static let defaultRequestsPerMinute: Int = 1_000
}

/// Why Interlock denied a task without planning it.
public struct Refusal: SchemaObject {
    public var limit: RequestLimit = .openTasks
    public var requester: String?
    public var retryAt: Timestamp?
    public var reportedAt: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("limit", \.limit, "Limit that the agent or the requester had reached."),
        .optional("requester", \.requester, "User who created the task. Empty if the user is unverified."),
        .optional("retryAt", \.retryAt, "When the rate allows the next request. Empty if a task has to end first."),
        .optional(
            "reportedAt", \.reportedAt,
            "Set if this refusal has an event and a notification. At most one per requester and hour has them."),
    ]
}

/// A request that was within the limits, and for whom it counts.
public struct CountedRequest: SchemaObject {
    public var generation: Int = 0
    public var at: Timestamp?
    public var requester: String?
    public var agent: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("generation", \.generation, "Generation of the spec that was counted."),
        .optional("at", \.at, "When the task was created, or when Interlock saw its edit."),
        .optional(
            "requester", \.requester,
            "User for whom the task counts. Tasks without a verified requester have none, and count together."),
        .optional("agent", \.agent, "Agent for which the task counts. Empty if the requester may not act as it."),
    ]
}
