import KubeCore

/// How long Interlock keeps what has ended.
public struct Retention: SchemaObject {
    public var endedTasks: DurationString?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "endedTasks", \.endedTasks,
            "Interlock deletes a matching task this long after the end of the task and of its lease, unless something still needs it. Of several policies, the longest time applies. Without any, no task is deleted."
        )
    ]
}
