import KubeCore

/// The nodes that a task adds to a pool for a limited time.
public struct ActiveLease: SchemaObject {
    public var task = ""
    public var taskUID = ""
    package var poolUID: String?
    public var change = ""
    public var agent: String?
    public var digest = ""
    public var replicas = 0
    public var over: Int?
    public var from: Timestamp?
    package var since: Timestamp?
    public var until: Timestamp?
    public var warnedAt: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("task", \.task, "Task of the lease, as namespace/name."),
        .required("taskUID", \.taskUID, "UID of the task."),
        .optional("poolUID", \.poolUID, "UID of the pool. It differs in a status that was restored from a backup."),
        .required("change", \.change, "Name of the change in the task."),
        .optional("agent", \.agent, "Agent of the task."),
        .required("digest", \.digest, "Digest of the admitted plan."),
        .required("replicas", \.replicas, "Minimum size of the pool while the lease is active."),
        .optional(
            "over", \.over,
            "Size that the pool had without the lease when Interlock admitted it. It does not belong to the lease."),
        .optional("from", \.from, "When the lease started."),
        .optional(
            "since", \.since,
            "Start of the first lease that this lease continues without approval. Omitted if it continues none."
        ),
        .optional("until", \.until, "When the lease expires."),
        .optional("warnedAt", \.warnedAt, "When Interlock recorded the event that the lease ends soon."),
    ]
}
