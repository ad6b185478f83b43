import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

extension TargetAccess {
    /// Finds out what a change would do, with a server-side dry run.
    func plan(_ change: TaskChange) async throws -> PlannedTarget {
        // Try the cached version first. The dry run fails if that version is stale, so no decision rests on the cache
        // alone.
        if change.operation == .apply, let cached = cached(change.target), cached.isObserved,
            !cached.metadata.isBeingDeleted, !cached.hasPendingEdit(besidesTask: task)
        {
            switch try await dryRun(change, on: cached, plan: nil) {
            case .applied(let after, _): return try await tried(change, live: cached, after: after)
            case .conflict(let conflict) where conflict.isBetweenTasks:
                return .waiting(conflict.message(target: change.target.title))
            case .conflict, .rejected, .outdated: break
            }
        }
        return try await plan(change, on: try await live(change.target, fields: nil))
    }

    private func plan(_ change: TaskChange, on live: GuardedSnapshot?) async throws -> PlannedTarget {
        let title = change.target.title
        if let live {
            guard live.isObserved else { return .waiting("\(title) has not been reconciled yet") }
            // An object that is being deleted may wait for admission, and a task's Delete can provide it.
            guard !live.metadata.isBeingDeleted || change.operation == .delete else {
                return .waiting("\(title) is being deleted")
            }
            // An approval of this task must not approve another user's edit, too.
            if change.operation == .apply, live.hasPendingEdit(besidesTask: task) {
                return .waiting(Self.pendingEdit(of: title, live))
            }
        }
        switch change.operation {
        case .run: return .denied("\(title) is not a Job; operation Run applies only to Jobs")
        case .delete:
            guard live != nil else { return .denied(missing(change.target)) }
            return .planned(change, live: live, after: nil)
        case .apply:
            switch try await dryRun(change, on: live, plan: nil) {
            case .applied(let after, _): return try await tried(change, live: live, after: after)
            case .rejected(let message): return .denied(message)
            case .outdated: return .waiting("\(title) changed while it was read")
            case .conflict(let conflict):
                if let live, conflict.owners.allSatisfy(\.isManual) {
                    return .waiting(Self.pendingEdit(of: title, live))
                }
                let message = conflict.message(target: title)
                if conflict.isBetweenTasks { return .waiting(message) }
                return try await planDespiteConflict(change, live: live, message: message)
            }
        }
    }

    private func tried(_ change: TaskChange, live: GuardedSnapshot?, after: GuardedSnapshot) async throws
        -> PlannedTarget
    {
        planned(
            change, live: live, after: after, denials: try await providerRefusals(of: change, live: live, after: after))
    }

    private func providerRefusals(of change: TaskChange, live: GuardedSnapshot?, after: GuardedSnapshot) async throws
        -> [String]
    {
        guard change.target.kind == .gpuNodePool else { return [] }
        let spec = try GPUNodePoolSpec(json: after.spec)
        guard spec.hasMachines else { return [] }
        let pool = try await pool(change.target, seenAs: live) ?? GPUNodePool(metadata: after.metadata, spec: spec)
        return try await ProviderTrial(context: context).refusals(of: spec, for: pool).map {
            "\(change.target.title): \($0)"
        }
    }

    private static func pendingEdit(of title: String, _ live: GuardedSnapshot) -> String {
        "\(title) has another change that is not admitted (\(live.ready?.reason ?? ConditionReason.waiting)); this task is waiting for it"
    }

    /// Plans a change that will be denied for a field conflict, so that all other reasons for a denial are reported,
    /// too.
    private func planDespiteConflict(
        _ change: TaskChange, live: GuardedSnapshot?, message: String
    ) async throws -> PlannedTarget {
        do {
            guard case .applied(let after, _) = try await dryRun(change, on: live, plan: nil, isForced: true) else {
                return .denied(message)
            }
            return planned(change, live: live, after: after, denials: [message])
        } catch is Status {
            return .denied(message)
        }
    }

    private func planned(
        _ change: TaskChange, live: GuardedSnapshot?, after: GuardedSnapshot, denials: [String] = []
    ) -> PlannedTarget {
        let unavailable = after.unavailable.map { "\(change.target.title): \($0)" }
        return .planned(change, live: live, after: after, denials: denials + unavailable)
    }
}
