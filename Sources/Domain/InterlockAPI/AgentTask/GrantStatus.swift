import KubeCore

/// An admitted grant, and what has been used of it.
package struct GrantStatus: SchemaObject {
    package enum EndReason: String, SchemaEnum {
        case expired = "Expired"
        case exhausted = "Exhausted"
        case revoked = "Revoked"
    }

    package static let maximumObjects: Int = 2_000
    package static let maximumWrites: Int = 50
    package static let maximumCosts: Int = 10

    package var id: String = ""
    package var terms: Grant = Grant()
    package var user: String = ""
    package var agent: String = ""
    package var rules: [String] = []
    package var currency: String?
    package var maxHourly: Money = .zero
    package var overrun: Money?
    package var from: Timestamp = Timestamp(seconds: 0)
    package var until: Timestamp = Timestamp(seconds: 0)
    package var through: Timestamp = Timestamp(seconds: 0)
    package var spent: Money = .zero
    package var assumed: Money = .zero
    package var unsettled: Money?
    package var emptyNodes: [EmptyNode] = []
    package var usedNodes: [String] = []
    package var waitedAt: Timestamp?
    package var hourly: Money = .zero
    package var gpus: Int = 0
    package var queued: Int?
    package var objects: [String: String] = [:]
    package var unleased: [String] = []
    package var countsNodes: Bool?
    package var workloadCount: Int = 0
    package var writeCount: Int = 0
    package var writes: [GrantedWrite] = []
    package var costs: [String: Money] = [:]
    package var takenOver: [String] = []
    package var noticeAt: Timestamp?
    package var stoppedAt: Timestamp?
    package var endReason: EndReason?
    package var revokedBy: String?
    package var delay: String?
    package var endedAt: Timestamp?
    package var report: String?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("id", \.id, "ID by which the leases of its workloads refer to it."),
        .required("terms", \.terms, "The grant as it was admitted."),
        .required("user", \.user, "The only user who can work under it."),
        .required("agent", \.agent, "Agent of that user."),
        .collection(
            "rules", \.rules, "Approval rules that it has met, with the digests of their content.", .atomicItems),
        .optional("currency", \.currency, "Currency of the amounts."),
        .observed("maxHourly", \.maxHourly, "Estimate of the most that its GPUs cost per hour."),
        .optional("overrun", \.overrun, "What its approvers have accepted that autoscaled nodes cost after its end."),
        .required("from", \.from, "When it was first admitted."),
        .required("until", \.until, "When it expires."),
        .required("through", \.through, "All cost up to this time is counted."),
        .observed("spent", \.spent, "Measured cost of its pods."),
        .observed(
            "assumed", \.assumed,
            "Cost of pods without a price, or that may have run unobserved. It blocks new work, but ends none."),
        .optional(
            "unsettled", \.unsettled,
            "Cost that is not counted yet, of pods that have just ended and of nodes that are starting."),
        .collection("emptyNodes", \.emptyNodes, "Nodes without pods that it pays for.", .atomicItems),
        .collection("usedNodes", \.usedNodes, "Autoscaled nodes on which its pods run.", .atomicItems),
        .optional("waitedAt", \.waitedAt, "When a pod last waited for a node that may have come too late for it."),
        .observed("hourly", \.hourly, "Hourly cost of its running pods."),
        .observed("gpus", \.gpus, "GPUs of its unfinished workloads, without those that wait in a queue."),
        .optional(
            "queued", \.queued, "Number of its workloads that wait in a queue, for quota or for room in the grant."),
        .collection("objects", \.objects, "Objects that were created under it, as kind/name, by their UIDs."),
        .collection(
            "unleased", \.unleased,
            "UIDs of the workloads among them that a policy has allowed, and that it does not end.", .atomicItems),
        .optional(
            "countsNodes", \.countsNodes,
            "Whether its pods pay for whole autoscaled nodes. A grant of 0.4.0 counts only their GPUs."),
        .observed("workloadCount", \.workloadCount, "Number of workloads whose creation it has allowed."),
        .observed("writeCount", \.writeCount, "Number of writes that it has allowed."),
        .collection("writes", \.writes, "The last 50 of these writes. The journal has all.", .atomicItems),
        .collection("costs", \.costs, "Measured cost of its running workloads, and of the most expensive ended ones."),
        .collection(
            "takenOver", \.takenOver, "Workloads that a person has taken over, and that it does not end.", .atomicItems),
        .optional("noticeAt", \.noticeAt, "When Interlock announced its end."),
        .optional(
            "stoppedAt", \.stoppedAt, "When it ceased to allow writes, and Interlock began to end its workloads."),
        .optional("endReason", \.endReason, "Why it stopped."),
        .optional("revokedBy", \.revokedBy, "Approver who revoked it."),
        .optional("delay", \.delay, "Why its workloads still run, if their end is overdue or postponed."),
        .optional("endedAt", \.endedAt, "When its last pod had stopped."),
        .optional("report", \.report, "What ran under it, and what that cost."),
    ]
}

/// An autoscaled node without pods. A new controller cannot see whose pods launched or left it.
package struct EmptyNode: SchemaObject {
    package var name: String = ""
    package var hourly: Money = .zero
    package var until: Timestamp = Timestamp(seconds: 0)
    package var isUnused: Bool?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the node."),
        .required("hourly", \.hourly, "The grant's share of its hourly price."),
        .required("until", \.until, "When its autoscaler should have removed it."),
        .optional("unused", \.isUnused, "True if no pod has run on it. It may be broken, and then stays."),
    ]
}

/// One write that a grant has allowed.
package struct GrantedWrite: SchemaObject {
    package var at: Timestamp?
    package var summary: String = ""

    package init() {}

    package static let fields: [Field<Self>] = [
        .optional("at", \.at, "When Interlock allowed it."),
        .required("summary", \.summary, "The verb and the object, such as Create Job train."),
    ]
}
