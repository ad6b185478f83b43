import KubeCore

/// A Job that a task ran.
public struct JobResult: SchemaObject {
    public var name = ""
    public var exitCode: Int?
    public var message: String?
    public var reason: String?
    public var startedAt: Timestamp?
    public var ranFrom: Timestamp?
    public var endedAt: Timestamp?
    public var cost: Money?
    public var currency: String?

    public init() {}

    public init(name: String) { self.name = name }

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the Job."),
        .optional("exitCode", \.exitCode, "Exit code of the container that ended last."),
        .optional("message", \.message, "Termination message of this container, or its last lines."),
        .optional("reason", \.reason, "Why the Job's pod is not running or was killed, such as a quota or OOMKilled."),
        .optional("startedAt", \.startedAt, "When the Job started."),
        .optional("ranFrom", \.ranFrom, "When its container started. Empty if no pod was seen running."),
        .optional("endedAt", \.endedAt, "When the Job ended."),
        .optional("cost", \.cost, "Cost of the Job's GPUs while it ran, at the prices of its pool or its selectors."),
        .optional("currency", \.currency, "Currency of the cost."),
    ]
}
