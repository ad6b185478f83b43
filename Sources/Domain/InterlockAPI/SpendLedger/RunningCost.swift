/// What the pods of one account cost per hour outside of pools, at the time of the ledger's last count.
package struct RunningCost: SchemaObject {
    package static let maximumKept: Int = 500

    package var namespace: String = ""
    package var workload: String = ""
    package var agent: String?
    package var task: String?
    package var gpus: Int = 0
    package var hourly: Money = .zero

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("namespace", \.namespace, "Namespace of the pods."),
        .required("workload", \.workload, "Their top owner, as kind/name. The name * stands for several."),
        .optional("agent", \.agent, "Agent that is charged for them."),
        .optional("task", \.task, "Task that is charged for them."),
        .required("gpus", \.gpus, "GPUs that they hold."),
        .required("hourly", \.hourly, "Their share of the hourly cost of their nodes."),
    ]
}
