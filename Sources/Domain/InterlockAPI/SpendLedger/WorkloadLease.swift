import JSON
import KubeCore

/// The end of what an admitted change has added to a workload.
///
/// It is kept in a ledger, because an agent can delete its task and edit the annotations of its workload.
package struct WorkloadLease: SchemaObject {
    /// The most that have not ended.
    package static let maximumKept: Int = 500
    package static let maximumEarlierUIDs: Int = 16

    package var namespace: String = ""
    package var kind: TargetKind = .job
    package var apiVersion: String = ""
    package var name: String = ""
    package var uid: String?
    package var earlierUIDs: [String] = []
    package var agent: String?
    package var user: String?
    package var task: String?
    package var endsWithTask: Bool?
    package var grant: String?
    package var writer: String?
    package var isUnwritten: Bool?
    package var formerOwner: String?
    package var isQueued: Bool?
    package var isHeld: Bool?
    package var policy: String?
    package var ending: WorkloadEnding = WorkloadEnding()
    package var duration: DurationString?
    package var lastingShare: Int?
    package var size: LeasedSize?
    package var nodes: LeasedNodes?
    package var version: String?
    package var pendingUntil: Timestamp?
    package var from: Timestamp?
    package var until: Timestamp?
    package var confirmedAt: Timestamp?
    package var noticeAt: Timestamp?
    package var postponedUntil: Timestamp?
    package var dueAt: Timestamp?
    package var cause: String?
    package var isRevoked: Bool?
    package var stoppedAt: Timestamp?
    package var stops: Int?
    package var overdueAt: Timestamp?
    package var endedAt: Timestamp?
    package var isResumed: Bool?
    package var graceSeconds: Int?
    package var hourly: Money?
    package var currency: String?
    package var isForeign: Bool?
    package var message: String?

    package init() {}

    package var target: ChangeTarget { ChangeTarget(apiVersion: apiVersion, kind: kind.name, name: name) }

    /// `Deployment chat`.
    package var title: String { "\(kind.name) \(name)" }

    package static let fields: [Field<Self>] = [
        .required("namespace", \.namespace, "Namespace of the workload."),
        .required("kind", \.kind, "Kind of the workload."),
        .required("apiVersion", \.apiVersion, "API version of the workload."),
        .required("name", \.name, "Name of the workload."),
        .optional("uid", \.uid, "UID of the workload. Omitted until a workload that a task creates has been read."),
        .collection(
            "earlierUIDs", \.earlierUIDs, "UIDs of earlier attempts to create the workload, until it has been read.",
            .atomicItems),
        .optional("agent", \.agent, "Agent that requested the change."),
        .optional("user", \.user, "User who requested it."),
        .optional("task", \.task, "Task that writes the workload, or that has its grant."),
        .optional(
            "endsWithTask", \.endsWithTask, "Whether the task asked for the lease, so that deleting the task ends it."),
        .optional("grant", \.grant, "ID of the grant with which the lease ends."),
        .optional("writer", \.writer, "Under a grant: the task that writes the workload."),
        .optional(
            "unwritten", \.isUnwritten,
            "Whether its task has yet to change the existing workload, so that the end has nothing to take back."),
        .optional("queued", \.isQueued, "Under a grant: whether Kueue decides when the workload starts."),
        .optional(
            "held", \.isHeld, "Whether Interlock keeps it inactive in its queue until the grant has room for it."),
        .optional("policy", \.policy, "GuardPolicy whose exhausted budget ends the workload."),
        .required("ending", \.ending, "How Interlock ends it."),
        .optional("duration", \.duration.storedText, "Length of the lease."),
        .optional("lastingShare", \.lastingShare, "Thousandths of the workload's cost that remain after the lease."),
        .optional("nodes", \.nodes, "Under a grant: the estimate of the nodes that its pods need."),
        .optional("size", \.size, "Under a grant: the most that its pods can request."),
        .optional(
            "version", \.version, "Resource version on which the last write was allowed, until the next one is read."),
        .optional("pendingUntil", \.pendingUntil, "Until when the last admitted change may still be stored."),
        .optional("from", \.from, "When the workload first showed the change."),
        .optional("until", \.until, "When the lease ends."),
        .optional("confirmedAt", \.confirmedAt, "When the budget was last measured to be exhausted."),
        .optional("noticeAt", \.noticeAt, "When Interlock announced the end."),
        .optional("postponedUntil", \.postponedUntil, "End of the notice for an end that 0.4.0 had left blocked."),
        .optional("dueAt", \.dueAt, "When the notice was over."),
        .optional("cause", \.cause, "Why the end is due."),
        .optional("revoked", \.isRevoked, "Whether a person has ordered the end, so that no halt holds it."),
        .optional(
            "stoppedAt", \.stoppedAt,
            "When Interlock last stopped it. While this is set, pods that come back are stopped again."),
        .optional("stops", \.stops, "How often Interlock has stopped it in a row."),
        .optional("overdueAt", \.overdueAt, "Since when the end is overdue. The message says why."),
        .optional("endedAt", \.endedAt, "When its pods were gone, or somebody took it over."),
        .optional(
            "resumed", \.isResumed, "Whether an admitted change has resumed it, and it has yet to return to its queue."),
        .optional(
            "hourly", \.hourly, "Measured hourly cost of the pods that the end takes back. Omitted if it is unknown."),
        .optional("graceSeconds", \.graceSeconds, "Under a grant: the termination grace period of its pods."),
        .optional(
            "formerOwner", \.formerOwner,
            "Controller or autoscaler from which it has inherited its end. If it has that one again, the entry is dropped."
        ),
        .optional("currency", \.currency, "Currency of that cost."),
        .optional("foreign", \.isForeign, "Whether somebody has taken the workload over, or had it before."),
        .optional("message", \.message, "What Interlock did at the end, or why it cannot end the workload now."),
    ]
}

/// How to take back what agents have added to a workload.
package struct WorkloadEnding: SchemaObject {
    package var patch: JSONObject = [:]
    package var isCreated: Bool?
    package var isNew: Bool?
    package var marks: [String] = []
    package var sizes: [String: Int] = [:]
    package var knownAt: Timestamp?
    package var resumedAt: Timestamp?
    package var isDisguised: Bool?

    package init() {}

    package static let fields: [Field<Self>] = [
        .observed("patch", \.patch, "Merge patch for the spec. Empty for a pod, which is deleted."),
        .optional(
            "created", \.isCreated, "Whether the change created or resumed the workload, so that all of it stops."),
        .optional(
            "new", \.isNew,
            "True if the change created the workload, and false if it resumed the workload outside of a grant."),
        .collection(
            "marks", \.marks, "Digests of the containers that agents and controllers have given it.", .atomicItems),
        .collection("sizes", \.sizes, "Its last known sizes, by their paths in the spec."),
        .optional("knownAt", \.knownAt, "Only a write after this time can be a takeover."),
        .optional("resumedAt", \.resumedAt, "When an agent resumed the workload of somebody else."),
        .optional(
            "disguised", \.isDisguised,
            "Whether an agent has written it as another field manager, so that only the annotation interlock.dev/keep takes it over."
        ),
    ]
}

/// What counts toward the ceilings of a grant.
package struct LeasedSize: SchemaObject {
    package var gpus: Int = 0
    package var milliCPUs: Int = 0
    package var memoryMiB: Int = 0
    package var pods: Int = 0
    package var oldPodMilliGPUs: Int?

    package init() {}

    package static let fields: [Field<Self>] = [
        .observed("gpus", \.gpus, "GPUs."), .observed("milliCPUs", \.milliCPUs, "Thousandths of CPUs."),
        .observed("memoryMiB", \.memoryMiB, "Memory in MiB."), .observed("pods", \.pods, "Pods."),
        .optional(
            "oldPodMilliGPUs", \.oldPodMilliGPUs, "During a rollout: the GPUs of its largest old pod, in thousandths."),
    ]
}

/// What a workload takes of nodes that the workloads of a grant can share.
package struct LeasedNodes: SchemaObject {
    package var selection: String = ""
    package var hourly: Money = .zero
    package var nodeHourly: Money = .zero
    package var overrun: Money = .zero

    package init() {}

    package static let fields: [Field<Self>] = [
        .observed("selection", \.selection, "Digest of the nodes that its pods select."),
        .observed("hourly", \.hourly, "Hourly cost if other pods fill its nodes."),
        .observed("nodeHourly", \.nodeHourly, "Hourly cost of one node, or zero if its pods launch none."),
        .observed("overrun", \.overrun, "What its nodes can cost after its end."),
    ]
}

extension DurationString? {
    /// For a field in a long list of a status. The API server would refuse the cost of the rule that validates a duration.
    var storedText: String? {
        get { self?.description }
        set { self = newValue.flatMap(DurationString.init(parsing:)) }
    }
}
