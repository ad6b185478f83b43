import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// Assigns each object to a fair-queuing share and an urgency in its controller's queue, without decoding it.
///
/// A share affects only the order of work, so the annotations need no verification. Forging them only moves a task
/// between the shares of its own namespace. See `docs/contributing/decisions/0043`.
enum WorkShares {
    /// An agent with more tasks ready than this gets one worker. A batch of 200 still gets all.
    static let floodDepth: Int = 250

    /// Namespaces take turns, and within one the requesters with each of their agents.
    static func task(_ key: ObjectKey, in cluster: ClusterCache) -> WorkShare {
        guard let task = cluster.tasks.store[key] else { return WorkShare(group: key.namespace, urgency: .background) }
        let requester = task.document.string(at: "metadata", "annotations", InterlockKey.requestedBy) ?? ""
        // Count only existing agents: `spec.agent` is free text, and each invented name would get its own share.
        let agent = task.document.string(at: "spec", "agent").flatMap { name in
            cluster.agents.store[cluster.agentKey(name, in: key.namespace)]?.key.name
        }
        return WorkShare(group: key.namespace, member: "\(agent ?? "")/\(requester)", urgency: urgency(of: task))
    }

    /// Running and answered tasks come first, then new plans, then plans that are only being refreshed.
    static func urgency(of task: CachedObject<AgentTask>) -> WorkShare.Urgency {
        guard let phase = task.phase else { return .ordinary }
        if phase.isInProgress || task.hasLeaseOrJobs { return .urgent }
        if !task.isObserved { return .ordinary }
        if phase.isEnd || phase == .suspended { return .background }
        if task.hasAnswers { return .urgent }
        return phase == .awaitingApproval ? .background : .ordinary
    }

    /// Namespaces take turns. Within a namespace, edits take turns with objects that are only re-evaluated, for example
    /// after a price change.
    static func guarded<Resource: GuardedResource>(_ key: ObjectKey, in informer: Informer<Resource>) -> WorkShare {
        guard let object = informer.store[key] else { return WorkShare(group: key.namespace) }
        return WorkShare(
            group: key.namespace, member: object.isObserved ? "" : "edits",
            urgency: object.isUnderWay ? .urgent : .ordinary)
    }
}

extension CachedObject {
    /// Whether the object has an approval or a denial, verified or not.
    fileprivate var hasAnswers: Bool {
        guard let annotations = document["metadata"]?["annotations"]?.value.objectValue else { return false }
        return annotations.contains {
            $0.key.hasPrefix(InterlockKey.approvalPrefix) || $0.key.hasPrefix(InterlockKey.signaturePrefix)
        }
    }

    /// Whether a pool or an agent has leases or nodes to give up, is being deleted, or has an edit that is decided.
    fileprivate var isUnderWay: Bool {
        if isBeingDeleted || ["overlays", "restraints", "leaving"].contains(where: hasEntries) { return true }
        if document["status"]?["plan"] != nil { return hasAnswers }
        return !isObserved && document.string(at: "metadata", "annotations", InterlockKey.task) != nil
    }

    fileprivate func hasEntries(_ field: String) -> Bool { document["status"]?[field]?.elements?.isEmpty == false }
}

extension CachedObject<AgentTask> {
    /// Whether the task has a lease or Jobs, which incur cost until the controller ends them.
    fileprivate var hasLeaseOrJobs: Bool {
        hasEntries("endingJobs")
            || document["status"]?["lease"] != nil && document.string(at: "status", "lease", "endedAt") == nil
    }
}
