import JSON
import KubeCore

/// The end of what an admitted change has added to a workload.
///
/// It is kept in a ledger, because an agent can delete its task and edit the annotations of its workload.
package struct WorkloadLease: SchemaObject {
    /// The most that have not ended, and the most ended ones that are kept.
    package static let maximumKept: Int = 500

    package var namespace: String = ""
    package var kind: TargetKind = .job
    package var apiVersion: String = ""
    package var name: String = ""
    package var uid: String?
    package var agent: String?
    package var user: String?
    package var task: String?
    package var endsWithTask: Bool?
    package var grant: String?
    package var policy: String?
    package var ending: WorkloadEnding = WorkloadEnding()
    package var duration: DurationString?
    package var lastingShare: Int?
    package var size: LeasedSize?
    package var version: String?
    package var pendingUntil: Timestamp?
    package var from: Timestamp?
    package var until: Timestamp?
    package var confirmedAt: Timestamp?
    package var noticeAt: Timestamp?
    package var endedAt: Timestamp?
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
        .optional("agent", \.agent, "Agent that requested the change."),
        .optional("user", \.user, "User who requested it."),
        .optional("task", \.task, "Task that writes the workload, or that has its grant."),
        .optional(
            "endsWithTask", \.endsWithTask, "Whether the task asked for the lease, so that deleting the task ends it."),
        .optional("grant", \.grant, "ID of the grant with which the lease ends."),
        .optional("policy", \.policy, "GuardPolicy whose exhausted budget ends the workload."),
        .required("ending", \.ending, "How Interlock ends it."),
        .optional("duration", \.duration.storedText, "Length of the lease."),
        .optional("lastingShare", \.lastingShare, "Thousandths of the workload's cost that remain after the lease."),
        .optional("size", \.size, "Under a grant: the most that its pods can request."),
        .optional(
            "version", \.version, "Resource version on which the last write was allowed, until the next one is read."),
        .optional("pendingUntil", \.pendingUntil, "Until when the last admitted change may still be stored."),
        .optional("from", \.from, "When the workload first showed the change."),
        .optional("until", \.until, "When the lease ends."),
        .optional("confirmedAt", \.confirmedAt, "When the budget was last measured to be exhausted."),
        .optional("noticeAt", \.noticeAt, "When Interlock announced the end."),
        .optional("endedAt", \.endedAt, "When the lease ended. The entry is removed an hour later at most."),
        .optional("foreign", \.isForeign, "Whether somebody has taken the workload over, or had it before."),
        .optional("message", \.message, "What Interlock did at the end, or why it cannot end the workload now."),
    ]
}

/// How to take back what agents have added to a workload.
package struct WorkloadEnding: SchemaObject {
    package var patch: JSONObject = [:]
    package var isCreated: Bool?
    package var marks: [String] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .observed("patch", \.patch, "Merge patch for the spec. Empty for a pod, which is deleted."),
        .optional(
            "created", \.isCreated, "Whether the change created or resumed the workload, so that all of it stops."),
        .collection(
            "marks", \.marks,
            "Digests of the states in which agents have left the workload. In any other state, somebody has taken it over.",
            .atomicItems),
    ]
}

/// What counts toward the ceilings of a grant.
package struct LeasedSize: SchemaObject {
    package var gpus: Int = 0
    package var milliCPUs: Int = 0
    package var memoryMiB: Int = 0
    package var pods: Int = 0

    package init() {}

    package static let fields: [Field<Self>] = [
        .observed("gpus", \.gpus, "GPUs."), .observed("milliCPUs", \.milliCPUs, "Thousandths of CPUs."),
        .observed("memoryMiB", \.memoryMiB, "Memory in MiB."), .observed("pods", \.pods, "Pods."),
    ]
}

extension DurationString? {
    /// For a field in a long list of a status. The API server would refuse the cost of the rule that validates a duration.
    var storedText: String? {
        get { self?.description }
        set { self = newValue.flatMap(DurationString.init(parsing:)) }
    }
}
