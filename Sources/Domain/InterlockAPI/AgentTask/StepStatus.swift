import KubeCore

/// The progress of one change.
public enum StepPhase: String, SchemaEnum {
    case pending = "Pending"
    case applying = "Applying"
    case waiting = "Waiting"
    case done = "Done"
    case failed = "Failed"
    case skipped = "Skipped"
}

/// The progress of one change.
public struct StepStatus: SchemaObject {
    public var name = ""
    public var phase = StepPhase.pending
    public var attempts = 0
    public var startedAt: Timestamp?
    public var message: String?
    public var job: JobResult?
    package var attempt: WriteAttempt?

    public init() {}

    public init(name: String) {
        self.name = name
    }

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the change."),
        .required("phase", \.phase, "Progress of the change."),
        .required("attempts", \.attempts, "Number of attempts."),
        .optional("startedAt", \.startedAt, "When the first attempt started. The timeout counts from here."),
        .optional("message", \.message, "Why the change waits or failed."),
        .optional("job", \.job, "Job of a change with the operation Run."),
        .optional(
            "attempt", \.attempt, "For a direct write: the attempt that holds the approval until its outcome is known."),
    ]
}
