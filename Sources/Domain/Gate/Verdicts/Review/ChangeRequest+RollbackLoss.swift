import InterlockAPI
import KubeCore

/// Nobody approves the rollback of a task, so it must not lose what the same write of an agent could not.
extension ChangeRequest {
    /// What these changes of a rollback lose, beyond the admitted plan and the work that the task has started; nil if nothing.
    package func lossOfRollback(beyond plan: PlanStatus, under policies: PolicySet) -> String? {
        // The rollback takes these back too.
        let budgets: Set<String> = Set(
            plan.changes.filter { $0.kind.name == Neighbors.Query.budgets.kind.kind }.map(\.target))
        for var change in changes {
            if case .found(let stored)? = change.state.neighbors.answers[.budgets] {
                change.state.neighbors.answers[.budgets] = .found(
                    stored.filter { !budgets.contains(EffectSearch.name(of: $0)) })
            }
            let planned: [PlannedChange] = plan.changes.filter { $0.kind == change.kind && $0.target == change.target }
            if planned.contains(where: change.deletesAddedKeys) {
                return "its rollback deletes keys that somebody has added"
            }
            let decoded = DecodedChange(change)
            let found: FoundEffect? = EffectSearch(decoded, under: policies).found.first { found in
                guard !found.isLossOfAdded(by: change), !found.isCovered(by: planned.flatMap(\.effects)) else {
                    return false
                }
                return switch found.effect.type {
                case .dataLost where change.kind == .configMap && change.operation == .delete:
                    !plan.workloadsCreated(before: change).isSuperset(of: found.users) || found.reachesOthers
                // The data of an object that the task has created goes with it.
                case .dataLost: found.reachesOthers || change.operation != .delete
                case .workLost: found.reachesOthers || !planned.contains { $0.grant != nil }
                case .accessGained, .unknown: false
                }
            }
            if let found { return "its rollback \(found.effect.text)" }
        }
        return nil
    }
}

extension PlanStatus {
    /// Named as in `FoundEffect.users`. A rollback goes backward, so it has yet to delete them.
    fileprivate func workloadsCreated(before change: TargetChange) -> Set<String> {
        let earlier: [PlannedChange] = changes.prefix { $0.kind != change.kind || $0.target != change.target }
        return Set(earlier.filter { $0.uid == nil }.map { "\($0.kind.name) \($0.target)" })
    }
}

extension TargetChange {
    /// A plan can omit keys, but it counts them.
    fileprivate func deletesAddedKeys(afterCreation planned: PlannedChange) -> Bool {
        operation == .delete
            && removedKeys.count > planned.differences.count { $0.path.hasPrefix("/data/") } + (planned.omitted ?? 0)
    }
}
