import KubeCore

/// Whether a policy is valid, the objects that it matches, and its recent denials.
public struct GuardPolicyStatus: SchemaObject {
    public var observedGeneration = 0
    public var matchedNamespaces: Int?
    public var matchedPools: Int?
    public var matchedAgents: Int?
    public var gpusCommitted: Int?
    public var hourlyCommitted: Money?
    public var budgetUsed: Int?
    public var denials: [PolicyDenial] = []
    package var writes: WriteStatistics?
    public var conditions: [Condition] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .observed("observedGeneration", \.observedGeneration, "Generation of the spec that this status describes."),
        .optional("matchedNamespaces", \.matchedNamespaces, "Number of namespaces that the policy matches."),
        .optional("matchedPools", \.matchedPools, "Number of pools that the policy's totals include."),
        .optional("matchedAgents", \.matchedAgents, "Number of AgentConfigs that the policy matches."),
        .optional(
            "gpusCommitted", \.gpusCommitted,
            "GPUs in these pools and in counted workloads, with the GPUs that admitted tasks reserve."),
        .optional("hourlyCommitted", \.hourlyCommitted, "Hourly cost of everything that the policy matches."),
        .optional(
            "budgetUsed", \.budgetUsed,
            "Percentage of budget.maxHourly that is in use, rounded down. If each scope has its own amount, the highest."
        ),
        .collection(
            "denials", \.denials,
            "Recent denials, latest first. With Warn and Audit, changes that the policy would have denied. A VerdictRecord has more.",
            .atomicItems, .maximumItems(PolicyDenial.maximumKept)),
        .optional(
            "writes", \.writes, "Direct writes by agents. Each counts under one policy. A VerdictRecord has more."),
        .collection(
            "conditions", \.conditions, "Conditions: Ready, Stalled, BudgetAlert, OutOfBounds, WorkloadsUnknown.",
            .itemsByKey(["type"])),
    ]
}
