/// What one pool spent on each day of the period, for one agent or for none. It is for charts; no decision reads it.
public struct DailySpend: SchemaObject {
    /// Pools and agents that begin to spend after so many others are only in the totals.
    public static let maximumKept: Int = 200

    public var namespace: String = ""
    public var pool: String = ""
    public var agent: String?
    /// From the first day of the period until the last one with costs.
    public var amounts: [Money] = []
    public var remainders: [Int] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("namespace", \.namespace, "Namespace of the pool."),
        .required("pool", \.pool, "Name of the pool, or kind/name of a workload."),
        .optional("agent", \.agent, "Agent that added the nodes."),
        .collection(
            "amounts", \.amounts, "Amount on each day from the first of the period, rounded down to a millionth.",
            .maximumItems(32), .atomicItems),
        .collection(
            "remainders", \.remainders, "Remainder of each amount in 3600ths of a millionth.", .maximumItems(32),
            .atomicItems),
    ]
}
