import KubeCore

/// The committed cost of a ledger by pool and agent. It is for reports; no decision reads it.
public struct ForecastBreakdown: SchemaObject {
    package static let maximumParts: Int = 1_502
    package static let maximumUnpricedPools: Int = 100

    /// They add up exactly to the ledger's `forecast` minus its `spent`.
    public var parts: [ForecastPart] = []
    /// Each as `namespace/name`.
    public var unpricedPools: [String] = []

    /// An empty breakdown: nothing is committed.
    public init() {}

    public static let fields: [Field<Self>] = [
        .collection(
            "parts", \.parts, "Committed cost of each pool and agent. The amounts add up to status.committed.",
            .maximumItems(ForecastBreakdown.maximumParts), .atomicItems),
        .collection(
            "unpricedPools", \.unpricedPools,
            "Pools that the forecast excludes because they have no price, as namespace/name.",
            .maximumItems(ForecastBreakdown.maximumUnpricedPools), .atomicItems),
    ]
}

/// What one pool is expected to cost in the rest of the period, for one agent or for none.
public struct ForecastPart: SchemaObject {
    public var namespace: String = ""
    public var pool: String = ""
    public var agent: String?
    public var amount: Money = .zero

    /// A part without a name or an amount.
    public init() {}

    public static let fields: [Field<Self>] = [
        .required("namespace", \.namespace, "Namespace of the pool. Empty for several namespaces."),
        .required("pool", \.pool, "Name of the pool, or kind/name of a workload. Empty for several pools."),
        .optional("agent", \.agent, "Agent that added the nodes. * means several agents."),
        .required("amount", \.amount, "Expected cost from status.through until the end of the period."),
    ]
}
