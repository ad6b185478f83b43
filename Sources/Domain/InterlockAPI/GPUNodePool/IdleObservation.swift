import KubeCore

/// How long the GPUs of a pool have been idle.
public struct IdleObservation: SchemaObject {
    public var since: Timestamp?
    public var observedAt: Timestamp?
    public var percent: Int?
    public var message: String?
    public var retiring: [String] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "since", \.since,
            "Since when the GPUs have been idle. Empty if they are busy or their utilization is unknown."),
        .optional("observedAt", \.observedAt, "When Interlock last checked the utilization."),
        .optional("percent", \.percent, "Utilization at that time, of the busiest node if the query names nodes."),
        .optional("message", \.message, "Result of the last check."),
        .collection(
            "retiring", \.retiring,
            "UIDs of the idle nodes that Interlock removes from an autoscaled pool, whose size does not change.",
            .atomicItems),
    ]
}
