import InterlockAPI
import KubeCore

/// Whether the task itself shows that it may be deleted, and from when.
package enum TaskRemoval: Sendable, Hashable {
    case due(Timestamp)
    /// Until the task changes.
    case kept(Reason)

    package enum Reason: Sendable, Hashable {
        case open
        /// Deleting the task would remove the nodes of its lease.
        case lease
        /// Interlock still has to end a Job or the sandbox.
        case cleanUp
        case breakGlassReview
        /// A human needs the previous values in its status to finish the rollback.
        case unfinishedRollback
        /// A schedule, a GitOps tool or the bridge to Kueue would create it again, and it would run again.
        case managed
    }

    /// - Parameter time: how long a policy keeps ended tasks.
    package init(of task: AgentTask, keptFor time: DurationString) {
        let status = task.status
        guard status.phase?.isEnd == true, status.observedGeneration == task.metadata.generation,
            let ended = status.session?.lastProgressAt
        else {
            self = .kept(.open)
            return
        }
        if let reason = Self.reason(toKeep: task) {
            self = .kept(reason)
            return
        }
        // The ledger does not list a grant of 0.4.0, which bounds its agent until its time is over.
        let later =
            [status.lease?.endedAt, status.grant?.endReason == .exhausted ? status.grant?.until : nil]
            + status.breakGlass.map(\.reviewed?.at)
        let due = later.compactMap(\.self).reduce(ended, max) + time.duration
        self = .due(Self.uses(of: task).reduce(due, max))
    }

    private static func reason(toKeep task: AgentTask) -> Reason? {
        let status = task.status
        if let lease = status.lease, lease.endedAt == nil { return .lease }
        if let grant = status.grant, grant.endedAt == nil { return .lease }
        if !status.endingJobs.isEmpty || status.sandbox.map({ $0.endedAt == nil }) == true { return .cleanUp }
        if status.breakGlass.contains(where: { $0.reviewed == nil }) { return .breakGlassReview }
        if status.phase == .failed, status.rollback != nil { return .unfinishedRollback }
        return isManaged(task) ? .managed : nil
    }

    /// The times until which the task is still needed: to rebuild request rates after a restart, and to answer a
    /// repeated request.
    private static func uses(of task: AgentTask) -> [Timestamp] {
        let metadata = task.metadata
        let created = metadata.creationTimestamp.flatMap(Timestamp.init(parsing:))
        var ends = [task.status.counted?.at.map { $0 + .seconds(RequestTally.window) }]
        if metadata.labels[TaskOrigin.contentLabel] != nil {
            ends.append(created.map { $0 + TaskOrigin.repetitionTime })
        }
        if metadata.annotations[TaskOrigin.keyAnnotation] != nil {
            ends.append(created.map { $0 + TaskOrigin.keyTime })
        }
        return ends.compactMap(\.self)
    }

    private static func isManaged(_ task: AgentTask) -> Bool {
        let metadata = task.metadata
        return !metadata.ownerReferences.isEmpty
            || managerKeys.contains { metadata.labels[$0] != nil || metadata.annotations[$0] != nil }
            || task.spec.context.contains { $0.uri?.hasPrefix(TaskOrigin.kueueScheme) == true }
    }

    /// The labels and annotations by which tools recognize the objects that they keep in a cluster.
    private static let managerKeys: [String] = [
        // Helm sets the first, and Argo CD before version 3 the second.
        "app.kubernetes.io/managed-by", "app.kubernetes.io/instance",
        "argocd.argoproj.io/tracking-id", "argocd.argoproj.io/instance",
        "kustomize.toolkit.fluxcd.io/name", "helm.toolkit.fluxcd.io/name",
        "config.k8s.io/owning-inventory", "applyset.kubernetes.io/part-of",
        "kapp.k14s.io/app", "objectset.rio.cattle.io/hash",
    ]
}
