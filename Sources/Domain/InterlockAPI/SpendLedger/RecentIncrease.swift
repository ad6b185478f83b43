import KubeCore

/// An increase of one target's cost that nobody approved. The increases of a requester add up.
package struct RecentIncrease: SchemaObject {
    package static let maximumKept: Int = 512

    package var requester: String?
    package var agent: String?
    package var namespace: String = ""
    package var kind: TargetKind = .gpuNodePool
    package var name: String?
    package var at: Timestamp?
    package var hourly: Money = .zero
    package var total: Money?
    package var pods: Int = 0
    package var hourlyBefore: Money = .zero
    package var minHourlyBefore: Money = .zero

    package init() {}

    package static let fields: [Field<Self>] = [
        .optional("requester", \.requester, "User who requested it."),
        .optional("agent", \.agent, "Agent that requested it."),
        .required("namespace", \.namespace, "Namespace of the target and the agent."),
        .required("kind", \.kind, "Kind of the target."),
        .optional("name", \.name, "Name of the target. An entry without a name combines several targets."),
        .optional("at", \.at, "When Interlock admitted it."),
        .required("hourly", \.hourly, "Hourly cost that it added."),
        .optional(
            "total", \.total, "For upTo.dailyTotal, instead of the hourly cost: the most that it costs until its end."),
        .required("pods", \.pods, "Pods that it added outside of pools."),
        .required("hourlyBefore", \.hourlyBefore, "Maximum hourly cost of the target before it."),
        .required("minHourlyBefore", \.minHourlyBefore, "Minimum hourly cost of the target before it."),
    ]
}
