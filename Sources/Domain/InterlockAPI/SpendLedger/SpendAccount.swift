import KubeCore

/// The money that one pool spent in the period, for one task or for none.
public struct SpendAccount: SchemaObject {
    public var namespace = ""
    public var pool = ""
    public var agent: String?
    /// The name without the namespace. Nil if no task added the nodes, and some time after the task ended.
    public var task: String?
    /// True for spend that was not measured, and nil otherwise.
    public var isAssumed: Bool?
    public var month = SpentAmount()
    public var day: SpentAmount?
    public var hour: SpentAmount?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("namespace", \.namespace, "Namespace of the pool."),
        .required("pool", \.pool, "Name of the pool, or kind/name of a workload."),
        .optional("agent", \.agent, "Agent that added the nodes. * means several agents."),
        .optional(
            "task", \.task, "Task that added the nodes. For several tasks, * and the common part of their names."),
        .optional(
            "assumed", \.isAssumed,
            "Whether the amounts are assumed: for nodes that may have run unobserved, or at an upper bound for a missing price. They can block increases, but never remove nodes."
        ),
        .required("month", \.month, "Amount in the period."),
        .optional("day", \.day, "Amount on the day that starts at since."),
        .optional("hour", \.hour, "Amount in the hour that starts at since."),
    ]
}

/// An exact amount: millionths, and a rest in 3600ths of a millionth.
public struct SpentAmount: SchemaObject {
    public var amount = Money.zero
    public var remainder = 0
    public var since: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("amount", \.amount, "Amount, rounded down to a millionth."),
        .observed("remainder", \.remainder, "Remainder in 3600ths of a millionth.", .minimum(0), .maximum(3599)),
        .optional("since", \.since, "Start of the period, day or hour."),
    ]
}
