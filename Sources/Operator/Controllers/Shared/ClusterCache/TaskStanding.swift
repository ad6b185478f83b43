import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// How one version of a task counts toward the request limits. Read without decoding the task.
///
/// The account comes from the task's status, which only the controller writes, because the spec can name any agent.
struct TaskStanding: Sendable {
    let uid: String
    let generation: Int
    /// The last request of the task that was within the limits.
    let counted: CountedRequest?
    /// The accounts for which the task is open.
    let places: [RequestAccount]
    /// Whether the task is a request that has not been checked against the limits.
    let isAsking: Bool
    /// When the task was created; nil for an edit, whose time is not recorded.
    let askedAt: Timestamp?

    init(_ task: CachedObject<AgentTask>) {
        let document = task.document
        let (phase, observed) = (task.phase, document.integer(at: "status", "observedGeneration") ?? 0)
        let generation = document.integer(at: "metadata", "generation") ?? 0
        let counted = Self.counted(in: document)
        let hasPlan = document["status"]?["plan"] != nil
        let isOpen = phase?.isEnd == false && !task.isBeingDeleted
        let hasPlace = isOpen && (counted != nil || hasPlan || phase?.isInProgress == true)
        let suspends = document["spec"]?["suspend"]?.value == true
        (uid, self.generation, self.counted) = (task.uid, Int(clamping: generation), counted)
        places =
            hasPlace
            ? counted?.accounts(in: task.key.namespace) ?? Self.earlierPlaces(task, isCurrent: observed == generation)
            : []
        let isMarked =
            document.string(at: "metadata", "annotations", RestoreKey.restoredFrom) != nil
            || document.string(at: "metadata", "labels", RestoreKey.veleroLabel) != nil
        let isRestored = phase == nil ? isMarked : observed == generation && document["status"]?["restoredAt"] != nil
        if task.hasEnded || task.isBeingDeleted || isRestored {
            isAsking = false
        } else if hasPlace {
            // Users suspend and resume tasks by editing them, and no limit may block that.
            isAsking = observed != generation && !suspends && phase != .suspended && phase?.isInProgress != true
        } else {
            isAsking = !suspends || !(hasPlan || phase == .suspended || document["status"]?["lease"] != nil)
        }
        askedAt =
            generation > 1 && observed > 0
            ? nil : document.string(at: "metadata", "creationTimestamp").flatMap(Timestamp.init(parsing:))
    }

    private static func counted(in document: PackedJSON) -> CountedRequest? {
        guard let record = document["status"]?["counted"] else { return nil }
        var counted = CountedRequest()
        counted.generation = Int(clamping: record.integer(at: "generation") ?? 0)
        counted.at = record.string(at: "at").flatMap(Timestamp.init(parsing:))
        counted.requester = record.string(at: "requester")
        counted.agent = record.string(at: "agent")
        return counted
    }

    /// A task that was planned by a release without request limits keeps its slot, without needing a status write.
    private static func earlierPlaces(_ task: CachedObject<AgentTask>, isCurrent: Bool) -> [RequestAccount] {
        let document = task.document
        let proof = document["status"]?["approvals"]?["proof"]
        let isProven = proof == nil || proof?.string(at: "requester") != nil
        // A task reaches these states only if its requester may act as its agent, so `spec.agent` can be trusted.
        let isAgents = isCurrent && (task.phase == .awaitingApproval || document["status"]?["admission"] != nil)
        return RequestAccount.all(
            in: task.key.namespace, requester: isProven ? task.namedRequester : nil,
            agent: isAgents ? document.string(at: "spec", "agent") : nil)
    }
}

extension CountedRequest {
    func accounts(in namespace: String) -> [RequestAccount] {
        RequestAccount.all(in: namespace, requester: requester, agent: agent)
    }
}

extension CachedObject<AgentTask> {
    /// The requester in the annotation, verified or not.
    var namedRequester: String? { document.string(at: "metadata", "annotations", InterlockKey.requestedBy) }
}
