import KubeCore

/// Why a task was denied or planned again, and how often in a row.
public struct RepeatedProblem: SchemaObject {
    /// A task with the same problem this many times in a row is Stalled.
    public static let limit = 3

    public var message = ""
    public var count = 0
    public var until: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("message", \.message, "What stopped the task."),
        .required("count", \.count, "Number of consecutive occurrences."),
        .optional("until", \.until, "When the stalled task fails, based on stuckAfter in the policies."),
    ]
}
