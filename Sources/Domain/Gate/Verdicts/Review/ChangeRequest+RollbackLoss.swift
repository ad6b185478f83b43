import InterlockAPI
import KubeCore

/// Nobody approves the rollback of a task, so it must not lose what the same write of an agent could not.
extension ChangeRequest {
    /// What these changes of a rollback lose, beyond the admitted plan and the work that the task has started; nil if nothing.
    ///
    /// - Parameter kept: the names of the changes that the rollback has failed to take back.
    package func lossOfRollback(beyond plan: PlanStatus, keeping kept: [String], under policies: PolicySet) -> String? {
        let keepsSwitch: Bool = plan.changes.contains {
            kept.contains($0.name) && $0.kind == .service && $0.updates("/spec/selector")
        }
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
            // A Service returns to its earlier pods only if they serve, or if the rest of the rollback gives them their labels back.
            // Otherwise it still needs the pods that the task has started.
            let mustServe: Bool =
                change.kind == .service
                ? !plan.changes(before: change).contains { $0.updates("/spec/template/metadata/labels") } : keepsSwitch
            let found: FoundEffect? = EffectSearch(decoded, under: policies).found.first { found in
                let stopsAll: Bool =
                    found.effect.isOutage == true
                    || (found.effect.type == .workLost && change.operation == .delete && change.kind != .job)
                if mustServe, stopsAll, planned.allSatisfy({ $0.grant == nil }) { return true }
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
    /// A rollback goes backward, so it has yet to take them back.
    fileprivate func changes(before change: TargetChange) -> [PlannedChange] {
        changes.prefix { $0.kind != change.kind || $0.target != change.target }
    }

    /// Named as in `FoundEffect.users`.
    fileprivate func workloadsCreated(before change: TargetChange) -> Set<String> {
        Set(changes(before: change).filter { $0.uid == nil }.map { "\($0.kind.name) \($0.target)" })
    }
}

extension PlannedChange {
    fileprivate func updates(_ path: String) -> Bool { uid != nil && differences.contains { $0.path.hasPrefix(path) } }
}

extension TargetChange {
    /// A plan can omit keys, but it counts them.
    fileprivate func deletesAddedKeys(afterCreation planned: PlannedChange) -> Bool {
        operation == .delete
            && removedKeys.count > planned.differences.count { $0.path.hasPrefix("/data/") } + (planned.omitted ?? 0)
    }
}
