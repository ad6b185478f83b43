import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// Whose turn an object takes in its controller's queue, and how urgent it is. Nothing here decodes an object.
///
/// A share decides only the order of work, so the annotations need no proof. Whoever forges them moves between shares of
/// their own namespace.
enum WorkShares {
    /// An agent with more tasks ready than this gets one worker. A batch of 200 still gets all.
    static let floodDepth: Int = 250

    /// Namespaces take turns, and within one the requesters with each of their agents.
    static func task(_ key: ObjectKey, in cluster: ClusterCache) -> WorkShare {
        guard let task = cluster.tasks.store[key] else { return WorkShare(group: key.namespace, urgency: .background) }
        let requester = task.document.string(at: "metadata", "annotations", InterlockKey.requestedBy) ?? ""
        // `spec.agent` is free text, and each invented name would get turns of its own.
        let agent = task.document.string(at: "spec", "agent").flatMap { name in
            cluster.agents.store[ObjectKey(namespace: key.namespace, name: name)]?.key.name
        }
        return WorkShare(group: key.namespace, member: "\(agent ?? "")/\(requester)", urgency: urgency(of: task))
    }

    /// What runs or was answered goes before new plans, and these go before plans that are only made again.
    static func urgency(of task: CachedObject<AgentTask>) -> WorkShare.Urgency {
        guard let phase = task.phase else { return .ordinary }
        if phase.isInProgress || task.holdsSomething { return .urgent }
        if !task.isObserved { return .ordinary }
        if phase.isEnd || phase == .suspended { return .background }
        if task.hasAnswers { return .urgent }
        return phase == .awaitingApproval ? .background : .ordinary
    }

    /// Namespaces take turns. Within one, edits take turns with objects that are only looked at again, as after a new price.
    static func guarded<Resource: GuardedResource>(_ key: ObjectKey, in informer: Informer<Resource>) -> WorkShare {
        guard let object = informer.store[key] else { return WorkShare(group: key.namespace) }
        return WorkShare(
            group: key.namespace, member: object.isObserved ? "" : "edits",
            urgency: object.isUnderWay ? .urgent : .ordinary)
    }
}

extension CachedObject {
    /// Whether somebody has approved or denied it, or says so.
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
    /// Whether the task has a lease or Jobs that cost money until the controller ends them.
    fileprivate var holdsSomething: Bool {
        hasEntries("endingJobs")
            || document["status"]?["lease"] != nil && document.string(at: "status", "lease", "endedAt") == nil
    }
}
