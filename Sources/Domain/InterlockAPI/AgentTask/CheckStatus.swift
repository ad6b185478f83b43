import KubeCore

/// The progress of one check.
public enum CheckPhase: String, SchemaEnum {
    /// It has not begun, because the change or the query's own time range is not over.
    case pending = "Pending"
    /// The value is within the limits, but not for long enough.
    case passing = "Passing"
    /// The value is outside the limits, and there is time left.
    case failing = "Failing"
    /// There is no value.
    case unknown = "Unknown"
    case passed = "Passed"
    case failed = "Failed"

    public var isEnd: Bool { self == .passed || self == .failed }
}

/// The progress of one check.
public struct CheckStatus: SchemaObject {
    public var name = ""
    public var phase = CheckPhase.pending
    public var value: String?
    public var baseline: String?
    public var measuredAt: Timestamp?
    public var from: Timestamp?
    public var until: Timestamp?
    public var since: Timestamp?
    public var progress: Int?
    public var message: String?

    public init() {}

    public init(name: String) { self.name = name }

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the check. A policy's check is prefixed with the policy's name."),
        .required("phase", \.phase, "Progress of the check."),
        .optional("value", \.value, "Last measured value."),
        .optional("baseline", \.baseline, "Value before the change."),
        .optional("measuredAt", \.measuredAt, "Time of the last measurement, with or without a value."),
        .optional("from", \.from, "When measuring begins."),
        .optional("until", \.until, "When the check fails if it has not passed. Time without data does not count."),
        .optional("since", \.since, "Since when the value has been within the limits, outside of them, or unknown."),
        .optional(
            "progress", \.progress,
            """
            For a policy's check: the task's progress when the check started. It runs again if the task has \
            progressed since.
            """),
        .optional("message", \.message, "Why the check has this phase."),
    ]
}
