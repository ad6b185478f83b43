/// When and how fast Karpenter may replace nodes.
public struct KarpenterDisruption: SchemaObject {
    public var consolidationPolicy: ConsolidationPolicy?
    public var consolidateAfter: String?
    public var budgets: [DisruptionBudget] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "consolidationPolicy", \.consolidationPolicy,
            "Nodes that Karpenter may remove to reduce cost. Default for a new NodePool: WhenEmpty."),
        .optional(
            "consolidateAfter", \.consolidateAfter,
            "How long Karpenter waits before it removes such a node: a time such as 10m, or Never.", .maximumLength(32)),
        .collection(
            "budgets", \.budgets, "Limits on the number of nodes that Karpenter disrupts concurrently.",
            .maximumItems(50),
            .atomicItems),
    ]
}

/// The nodes that Karpenter may remove to reduce cost.
public enum ConsolidationPolicy: String, SchemaEnum {
    case whenEmpty = "WhenEmpty"
    case whenEmptyOrUnderutilized = "WhenEmptyOrUnderutilized"
}

/// A limit for the nodes that Karpenter disrupts at the same time.
public struct DisruptionBudget: SchemaObject {
    public var nodes = "10%"
    public var reasons: [String] = []
    public var schedule: String?
    public var duration: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "nodes", \.nodes, "Maximum number or percentage of nodes.", .pattern("^((100|[0-9]{1,2})%|[0-9]{1,6})$"),
            .maximumLength(6)),
        .collection(
            "reasons", \.reasons,
            "Reasons to which the limit applies: Underutilized, Empty, Drifted. If empty, all reasons.",
            .maximumItems(3),
            .setItems, .eachItem([.maximumLength(16)])),
        .optional(
            "schedule", \.schedule, "When the limit starts to apply, as a cron expression in UTC. Default: always.",
            .maximumLength(128)),
        .optional("duration", \.duration, "How long the limit applies after each start.", .maximumLength(32)),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule("has(self.schedule) == has(self.duration)", message: "set both schedule and duration, or neither")
    ]
}
