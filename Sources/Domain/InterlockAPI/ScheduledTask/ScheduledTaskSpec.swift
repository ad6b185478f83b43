import KubeCore

/// What happens if a task is due while an earlier one has not ended.
public enum ConcurrencyPolicy: String, SchemaEnum {
    /// Both run.
    case allow = "Allow"
    /// The new one waits for the end of the earlier one.
    case forbid = "Forbid"
    /// The earlier one is deleted.
    case replace = "Replace"
}

/// When to create tasks, and which. The fields are those of a CronJob.
public struct ScheduledTaskSpec: SchemaObject {
    public var schedule = ""
    public var timeZone: String?
    public var startingDeadlineSeconds: Int?
    public var concurrencyPolicy = ConcurrencyPolicy.forbid
    public var suspend = false
    public var taskTemplate = TaskTemplate()
    public var successfulTasksHistoryLimit = 3
    public var failedTasksHistoryLimit = 3

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "schedule", \.schedule, "Cron schedule: minute, hour, day of month, month, day of week.",
            .minimumLength(1), .maximumLength(128), .rule(ScheduleSyntax.knownNickname), .rule(ScheduleSyntax.noZone),
            .rule(ScheduleSyntax.plainBlanks), .rule(ScheduleSyntax.fiveFields)),
        .optional(
            "timeZone", \.timeZone, "IANA time zone of the schedule, such as Europe/Berlin. Default: UTC.",
            .minimumLength(1), .maximumLength(64), .rule(ScheduleSyntax.timeZone)),
        .optional(
            "startingDeadlineSeconds", \.startingDeadlineSeconds,
            """
            A task that could not be created on time is skipped after this many seconds. If unset, the latest \
            one is always created.
            """,
            .minimum(10)),
        .defaulted(
            "concurrencyPolicy", \.concurrencyPolicy, to: .forbid,
            "What happens if a task is due while an earlier one has not ended. Forbid waits for its end, Allow creates the new one, and Replace deletes the earlier one, unless it is being applied."
        ),
        .defaulted("suspend", \.suspend, to: false, "While true, no task is created."),
        .required("taskTemplate", \.taskTemplate, "AgentTask that is created each time."),
        .defaulted(
            "successfulTasksHistoryLimit", \.successfulTasksHistoryLimit, to: 3,
            "Number of successful tasks that are kept.",
            .minimum(0), .maximum(100)),
        .defaulted(
            "failedTasksHistoryLimit", \.failedTasksHistoryLimit, to: 3,
            "Number of other finished tasks that are kept.",
            .minimum(0), .maximum(100)),
    ]
}

/// The tasks of a schedule.
public struct TaskTemplate: SchemaObject {
    public var metadata = TemplateMetadata()
    public var spec = AgentTaskSpec()

    public init() {}

    public static let fields: [Field<Self>] = [
        .observed("metadata", \.metadata, "Labels and annotations of each task."),
        .required("spec", \.spec, "Spec of each task."),
    ]
}

/// The labels and annotations of a schedule's tasks.
public struct TemplateMetadata: SchemaObject {
    public var labels: [String: String] = [:]
    public var annotations: [String: String] = [:]

    public init() {}

    public static let fields: [Field<Self>] = [
        .collection(
            "labels", \.labels, "Labels of each task.", .maximumProperties(64), .eachValue([.maximumLength(63)])),
        .collection(
            "annotations", \.annotations, "Annotations of each task.", .maximumProperties(64),
            .eachValue([.maximumLength(4096)])),
    ]
}
