import KubeCore

/// A workload to which an admitted change has added GPUs. The entry reserves the admitted size until the workload shows it,
/// and names who pays for its pods as long as it exists.
public struct CountedWorkload: SchemaObject {
    /// The most that count at a time, and the most ended ones that are kept. All of them fit into one object.
    public static let maximumKept = 500

    public var namespace = ""
    public var kind = TargetKind.job
    public var apiVersion = ""
    public var name = ""
    public var labels: [String: String] = [:]
    public var scaler: WorkloadScaler?
    public var gpus = 0
    public var hourly = Money.zero
    /// Nil if it equals `hourly`.
    package var minHourly: Money?
    public var running = Money.zero
    /// As `namespace/name`.
    public var pool: String?
    public var gpusOnPool: Int?
    public var unknownGPUs: String?
    public var unknownPrice: String?
    public var agent: String?
    package var user: String?
    package var uid: String?
    package var ownReplicas: Int?
    package var agentReplicas: Int?
    package var isReleased: Bool?
    public var task: String?
    public var taskUID: String?
    public var change: String?
    package var reservedUntil: Timestamp?
    package var isObserved: Bool?
    package var isCreated: Bool?
    package var isWaiting: Bool?
    public var from: Timestamp?
    public var until: Timestamp?
    public var endedAt: Timestamp?
    public var unapproved: [WorkloadStep] = []
    package var ending: WorkloadEnding?
    package var shares: [AgentShare] = []
    package var hasLargerPods: Bool?
    package var formerOwner: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("namespace", \.namespace, "Namespace of the workload."),
        .required("kind", \.kind, "Kind of the workload."),
        .required("apiVersion", \.apiVersion, "API version of the workload."),
        .required("name", \.name, "Name of the workload."),
        .collection("labels", \.labels, "Its labels, by which policies match it."),
        .optional("scaler", \.scaler, "Autoscaler whose maximum a task has raised."),
        .required("gpus", \.gpus, "Maximum number of GPUs outside of pools, as admitted."),
        .required("hourly", \.hourly, "Hourly cost of these GPUs."),
        .optional("minHourly", \.minHourly, "Hourly cost at its minimum size, if that is lower."),
        .required("running", \.running, "Deprecated and always zero. status.running has the cost of its pods."),
        .optional("pool", \.pool, "GPUNodePool that pays for a part of its GPUs, as namespace/name."),
        .optional("gpusOnPool", \.gpusOnPool, "Number of these GPUs."),
        .optional("unknownGPUs", \.unknownGPUs, "Why its GPUs have become unknown."),
        .optional("unknownPrice", \.unknownPrice, "Why its price has become unknown."),
        .optional("agent", \.agent, "Agent that last scaled it up, and is charged for it."),
        .optional(
            "ownReplicas", \.ownReplicas,
            "Replicas that its owner had before an agent lowered them. No halt or budget ends those."),
        .optional("agentReplicas", \.agentReplicas, "With ownReplicas: the replicas that an agent has set last."),
        .optional("uid", \.uid, "UID of the workload, if the admission knew it."),
        .optional("released", \.isReleased, "Whether what agents had added was taken back, or taken over by a person."),
        .optional("user", \.user, "User of that agent."),
        .optional("task", \.task, "Task that last scaled it up."),
        .optional("taskUID", \.taskUID, "UID of this task."),
        .optional("change", \.change, "Change of this task. Until it is done, the admitted size counts."),
        .optional(
            "reservedUntil", \.reservedUntil,
            "For a write by an agent: until when the admitted size counts, if the API server does not store it."),
        .optional(
            "observed", \.isObserved,
            "Whether the workload has shown the admitted size. From then on, the entry reserves nothing."),
        .optional(
            "created", \.isCreated,
            "Whether an admitted change gave it its first GPUs. It then counts apart from its owner."),
        .optional("waiting", \.isWaiting, "Whether it was admitted to wait in a queue of Kueue."),
        .optional("from", \.from, "Since when this agent and this task are charged for it."),
        .optional("until", \.until, "Deadline of the workload."),
        .optional("endedAt", \.endedAt, "When that ended. The entry stays until every ledger has counted it."),
        .optional("ending", \.ending, "How a budget with onExhausted: EndWorkloads takes back what agents have added."),
        .collection(
            "shares", \.shares, "If several agents have added to it: what each has added, earliest first.", .atomicItems
        ),
        .optional(
            "largerPods", \.hasLargerPods, "Whether agents have also added GPUs that the ending does not take back."),
        .optional("formerOwner", \.formerOwner, "For an orphan: the workload that the agent deleted without it."),
        .collection(
            "unapproved", \.unapproved, "Sizes before the increases since the last approval, latest first.",
            .maximumItems(WorkloadStep.maximumKept), .atomicItems),
    ]
}

/// What one of several agents has added to a workload.
package struct AgentShare: SchemaObject {
    package var agent: String?
    package var user: String?
    package var replicas: Int = 0

    package init() {}

    package static let fields: [Field<Self>] = [
        .optional("agent", \.agent, "Agent that added it."),
        .optional("user", \.user, "User of that agent."),
        .observed("replicas", \.replicas, "Its replicas, or its part of a Job's parallelism."),
    ]
}

/// The object that sets the replicas of a workload, in the same namespace.
public struct WorkloadScaler: SchemaObject {
    public var apiVersion = ""
    public var kind = ""
    public var name = ""

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("apiVersion", \.apiVersion, "API version of the autoscaler."),
        .required("kind", \.kind, "Kind of the autoscaler."),
        .required("name", \.name, "Name of the autoscaler."),
    ]
}

/// The size of a workload before an increase that nobody approved.
public struct WorkloadStep: SchemaObject {
    public static let maximumKept = 8

    public var at: Timestamp?
    public var pods = 0
    public var gpus = 0
    public var hourly = Money.zero
    package var isMinimum: Bool?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional("at", \.at, "When Interlock admitted the increase."),
        .required("pods", \.pods, "Pods before it."),
        .required("gpus", \.gpus, "GPUs outside of pools before it."),
        .required("hourly", \.hourly, "Hourly cost of these GPUs."),
        .optional("minimum", \.isMinimum, "Whether these are the workload's minimum sizes, and not its maximum."),
    ]
}

extension SpendLedger {
    /// The ledger that lists the workloads. It has no period; the name of every other ledger has a month.
    public static let workloadsName = "interlock-workloads"
    /// The name of the whole cluster's ledgers, without the month.
    package static let clusterName: String = "interlock-all"
}
