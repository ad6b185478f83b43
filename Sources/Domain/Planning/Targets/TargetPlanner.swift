import Gate
import InterlockAPI
import JSON
import KubeCore

/// Finds out what one change of a task would do to its target. It is pure, and reads only through its source.
package struct TargetPlanner {
    /// Only for dry runs; nothing is written with it.
    private static let leaseManager: String = "interlock-lease"

    package let source: any TargetSource

    package init(source: any TargetSource) { self.source = source }

    /// - Parameter request: who asks, without the changes.
    /// - Returns: the change, and then those of the objects that it acts on.
    package func plan(_ change: TaskChange, for request: ChangeRequest) throws -> [PlannedTarget] {
        if Self.isOfOtherKind(change) { return try planObject(change, for: request) }
        return [request.lease == nil ? try planOwn(change) : try planLease(change)]
    }

    /// Whether the task itself writes the target, because no reconciler of Interlock admits it.
    package static func isOfOtherKind(_ change: TaskChange) -> Bool {
        change.operation == .run || !change.target.kind.isOwn
    }

    package func snapshot(of change: TaskChange) throws -> GuardedSnapshot? {
        try source.object(change.target).map {
            try GuardedSnapshot(change.target, $0, fields: change.content, source.policies.workloadKinds)
        }
    }

    package func missing(_ target: ChangeTarget) -> PlannedTarget {
        .denied(UnavailableTarget.missing(target.kind.name, name: target.name, namespace: source.task.namespace))
    }

    // MARK: Pools and agents

    private func planOwn(_ change: TaskChange) throws -> PlannedTarget {
        // Try the cached version first. The dry run fails if that version is stale, so no decision rests on the cache
        // alone.
        if change.operation == .apply, let cached = try source.cluster?.cached(change.target),
            reasonToWait(for: cached, change) == nil
        {
            switch try source.dryRun(change, on: cached, forcedAs: nil) {
            case .applied(let after, _): return try tried(change, live: cached, after: after)
            case .conflict(let conflict) where conflict.isBetweenTasks:
                return .waiting(conflict.message(target: change.target.title))
            case .conflict, .rejected, .outdated: break
            }
        }
        let (title, live) = (change.target.title, try snapshot(of: change))
        if source.cluster != nil, let reason = live.flatMap({ reasonToWait(for: $0, change) }) {
            return .waiting(reason)
        }
        if change.operation == .delete {
            return live == nil ? missing(change.target) : .planned(change, live: live, after: nil)
        }
        switch try source.dryRun(change, on: live, forcedAs: nil) {
        case .applied(let after, _): return try tried(change, live: live, after: after)
        case .rejected(let message): return .denied(message)
        case .outdated: return .waiting("\(title) changed while it was read")
        case .conflict(let conflict):
            if let live, conflict.owners.allSatisfy(\.isManual) { return .waiting(Self.pendingEdit(of: title, live)) }
            let message = conflict.message(target: title)
            if conflict.isBetweenTasks, source.cluster != nil { return .waiting(message) }
            return try planDespiteConflict(change, live: live, message: message)
        }
    }

    private func reasonToWait(for live: GuardedSnapshot, _ change: TaskChange) -> String? {
        let title = change.target.title
        guard live.isObserved else { return "\(title) has not been reconciled yet" }
        // An object that is being deleted may wait for admission, and a task's Delete can provide it.
        guard change.operation != .delete else { return nil }
        if live.metadata.isBeingDeleted { return "\(title) is being deleted" }
        // An approval of this task must not approve another user's edit, too.
        return live.hasPendingEdit(besidesTask: source.task) ? Self.pendingEdit(of: title, live) : nil
    }

    private static func pendingEdit(of title: String, _ live: GuardedSnapshot) -> String {
        "\(title) has another change that is not admitted (\(live.ready?.reason ?? ConditionReason.waiting)); this task is waiting for it"
    }

    private func tried(_ change: TaskChange, live: GuardedSnapshot?, after: GuardedSnapshot) throws -> PlannedTarget {
        let refusals = try source.cluster?.providerRefusals(of: change, live: live, after: after)
        return planned(change, live: live, after: after, denials: refusals ?? [])
    }

    /// Plans a change that will be denied for a field conflict, so that all other reasons for a denial are reported,
    /// too.
    private func planDespiteConflict(_ change: TaskChange, live: GuardedSnapshot?, message: String) throws
        -> PlannedTarget
    {
        do {
            let forced = try source.dryRun(change, on: live, forcedAs: TaskFieldManager.name(of: source.task))
            guard case .applied(let after, _) = forced else { return .denied(message) }
            return planned(change, live: live, after: after, denials: [message])
        } catch is Status {
            return .denied(message)
        }
    }

    private func planned(_ change: TaskChange, live: GuardedSnapshot?, after: GuardedSnapshot, denials: [String])
        -> PlannedTarget
    {
        let unavailable = after.unavailable.map { "\(change.target.title): \($0)" }
        return .planned(change, live: live, after: after, denials: denials + unavailable)
    }

    // MARK: Leases

    /// A dry run shows whether the API server accepts the pool that the lease asks for.
    private func planLease(_ change: TaskChange) throws -> PlannedTarget {
        if let message = LeasedChange.denial(of: change) { return .denied(message) }
        let pool = try source.object(change.target).map { try GPUNodePool(change.target, $0) }
        let target = PlannedTarget.leased(change, over: pool, by: source.task)
        guard case .planned = target, let pool else { return target }
        switch try source.dryRun(change, on: GuardedSnapshot(pool), forcedAs: Self.leaseManager) {
        case .rejected(let message): return .denied(message)
        case .outdated: return .waiting("\(change.target.title) changed while it was read")
        case .applied, .conflict: return target
        }
    }
}
