import KubeCore

/// How long Interlock keeps what has ended.
public struct Retention: SchemaObject {
    public var endedTasks: DurationString?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "endedTasks", \.endedTasks,
            """
            Interlock deletes a matching task this long after the task and its lease have ended, unless it is \
            still needed. If several policies set this, the longest time applies. If none does, no task is \
            deleted.
            """
        )
    ]
}
