/// What a person agrees to by approving a plan. A later plan is admitted only if it stays within these terms.
package struct PlanTerms: SchemaObject {
    /// The busy nodes that one change drains.
    package struct Drain: SchemaObject {
        package var change: String = ""
        package var count: Int = 0
        package var nodes: [String] = []
        package var work: [EvictedWork] = []

        package init() {}

        package static let fields: [Field<Self>] = [
            .required("change", \.change, "Name of the change."),
            .required("count", \.count, "Maximum number of busy nodes."),
            .collection(
                "nodes", \.nodes,
                "Nodes that every plan with this digest has listed. Any other node gets the full notice.", .atomicItems),
            .collection(
                "work", \.work, "Work that every plan with this digest has listed. Any other gets the full notice.",
                .atomicItems),
        ]
    }

    package var digest: String = ""
    package var intent: String = ""
    package var rules: [String] = []
    package var currency: String?
    package var hourlyBefore: Money?
    package var hourlyAfter: Money?
    package var hourlyIncrease: Money?
    package var hourlyOverlap: Money?
    package var isUnlimited: Bool?
    package var isCostUnknown: Bool?
    package var losses: [String] = []
    package var remainingPods: [String: Int] = [:]
    package var surgeGPUs: Int?
    package var drains: [Drain] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("digest", \.digest, "Digest of the plan with these terms."),
        .required(
            "intent", \.intent, "Digest of the object, the agent, the purpose, the lease and all changed values."),
        .collection("rules", \.rules, "Rules that apply, each with its decision and content.", .atomicItems),
        .optional("currency", \.currency, "Currency of the rates."),
        .optional("hourlyBefore", \.hourlyBefore, "Hourly cost of the targets before the change."),
        .optional("hourlyAfter", \.hourlyAfter, "Hourly cost of the targets after the change."),
        .optional(
            "hourlyIncrease", \.hourlyIncrease, "Most that the change adds per hour, including announced prices."),
        .optional("hourlyOverlap", \.hourlyOverlap, "Hourly cost of old nodes beside their replacements."),
        .optional("unlimited", \.isUnlimited, "True if nothing limits the total cost."),
        .optional("costUnknown", \.isCostUnknown, "True if the cost is unknown."),
        .collection(
            "losses", \.losses, "Changes that lose data or work, each with the type of its effect.", .atomicItems),
        .collection("remainingPods", \.remainingPods, "Fewest ready pods that each breached disruption budget keeps."),
        .optional("surgeGPUs", \.surgeGPUs, "GPUs by which extra pods can exceed a limit."),
        .collection("drains", \.drains, "Busy nodes that the changes drain.", .atomicItems),
    ]
}
