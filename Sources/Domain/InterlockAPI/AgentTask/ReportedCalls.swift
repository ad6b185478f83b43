import KubeCore

/// The calls of models and tools for a task that its agent reported to one process of the controller.
public struct ReportedCalls: SchemaObject {
    public var models = 0
    public var tools = 0
    public var inputTokens = 0
    public var outputTokens = 0
    public var costs: [ReportedCost] = []
    public var withoutPrice: [String] = []
    package var lastSpans: [String] = []
    public var earlierTask: String?
    public var agent: String?
    public var currency: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .observed("models", \.models, "Number of model calls."),
        .observed("tools", \.tools, "Number of tool calls."),
        .observed("inputTokens", \.inputTokens, "Input tokens of the model calls."),
        .observed("outputTokens", \.outputTokens, "Output tokens of the model calls."),
        .collection("costs", \.costs, "Cost of the model calls.", .atomicItems),
        .collection("withoutPrice", \.withoutPrice, "Models for which no PriceBook has a price.", .setItems),
        .collection(
            "lastSpans", \.lastSpans,
            "IDs of the latest spans, so that one that is sent again after a restart counts once.",
            .atomicItems),
        .optional(
            "earlierTask", \.earlierTask,
            "Earlier task of the same trace. It has the calls until this task was created."),
        .optional("agent", \.agent, "Agent whose budgets count the cost. The requester is verified to act as it."),
        .optional("currency", \.currency, "Currency of the costs."),
    ]
}

/// The cost of some model calls. Budgets count it at `at`.
public struct ReportedCost: SchemaObject {
    public var at: Timestamp?
    public var amount = Money.zero

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional("at", \.at, "When the budgets count the amount."),
        .required("amount", \.amount, "Amount."),
    ]
}
