import InterlockAPI
import KubeCore

/// Nobody approves the rollback of a task, so it must not lose what the same write of an agent could not.
extension ChangeRequest {
    /// What these changes of a rollback lose, beyond the admitted plan and the work that the task has started; nil if nothing.
    ///
    /// - Parameter start: when the plan was admitted.
    /// - Parameter kept: the names of the changes that the rollback has failed to take back.
    package func lossOfRollback(
        beyond plan: PlanStatus, since start: Timestamp?, keeping kept: [String], in snapshot: Snapshot
    ) -> String? {
        // The pods that served before the task may not be back, or their Service may not select them.
        let isIncomplete: Bool = plan.changes.contains {
            kept.contains($0.name) && [.service, .deployment, .statefulSet, .daemonSet].contains($0.kind)
        }
        // The rollback takes these back too.
        let undone: [(Neighbors.Query, Set<String>)] = ([.budgets] + ServiceRoute.kinds.map(Neighbors.Query.all)).map {
            query in
            (query, Set(plan.changes.filter { $0.kind.name == query.kind.kind }.map(\.target)))
        }
        for var change in changes {
            for (query, names) in undone {
                guard case .found(let stored)? = change.state.neighbors.answers[query] else { continue }
                change.state.neighbors.answers[query] = .found(
                    stored.filter { !names.contains(EffectSearch.name(of: $0)) })
            }
            let planned: [PlannedChange] = plan.changes(to: change)
            if planned.contains(where: change.deletesAddedKeys) {
                return "its rollback deletes keys that somebody has added"
            }
            let own = OwnChanges(decoded: DecodedChange(change), request: self, context: snapshot.context)
            let search = EffectSearch(own)
            let isGranted: Bool = planned.contains { $0.grant != nil }
            let pending: [PlannedChange] = plan.changes(before: change)
            let leaving: [String] = pending.filter {
                $0.kind == .service && ($0.uid == nil || $0.updates("/spec/selector"))
            }.map(\.target)
            let needy: EmptiedService? = search.emptiedServices.first {
                if $0.extent != .stop, FoundEffect(effect: $0.effect).isCovered(by: planned.flatMap(\.effects)) {
                    return false
                }
                return $0.isRouted(since: start)
                    || (!leaving.contains($0.name) && !own.owns($0)
                        && ((isIncomplete && $0.extent == .stop) || $0.hasComeToDepend(since: start)))
            }
            if let needy, !isGranted { return "its rollback \(needy.effect.text)" }
            // A Service returns to its earlier pods only if they serve, or if the rest of the rollback gives them their labels back.
            let mustServe: Bool =
                change.kind == .service && !isGranted
                && !pending.contains { $0.updates("/spec/template/metadata/labels") }
            let found: FoundEffect? = search.found.first { found in
                if mustServe, found.effect.isOutage == true { return true }
                if found.service != nil { return false }
                let isOwn: Bool = found.isLossOfAdded(by: change) && own.mayDisconnect(found.peers, in: plan)
                guard !isOwn, !found.isCovered(by: planned.flatMap(\.effects)) else { return false }
                return switch found.effect.type {
                case .dataLost where change.kind == .configMap && change.operation == .delete:
                    !plan.objectsCreated(before: change).isSuperset(of: found.users) || found.reachesOthers
                // The data of an object that the task has created goes with it.
                case .dataLost: found.reachesOthers || change.operation != .delete
                case .workLost: found.reachesOthers || !isGranted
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

    fileprivate func objectsCreated(before change: TargetChange) -> Set<String> {
        Set(changes(before: change).filter { $0.uid == nil }.map(\.targetTitle))
    }
}

extension PlannedChange {
    fileprivate func updates(_ path: String) -> Bool { uid != nil && differences.contains { $0.path.hasPrefix(path) } }
}

extension TargetChange {
    /// A plan can omit keys, but it counts them.
    fileprivate func deletesAddedKeys(afterCreation planned: PlannedChange) -> Bool {
        let written: Int = planned.differences.count { $0.path.hasPrefix("/data/") } + (planned.omitted ?? 0)
        return operation == .delete && (removedKeys.count > written || state.hasBinaryData)
    }
}
