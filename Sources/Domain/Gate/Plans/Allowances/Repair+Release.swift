import InterlockAPI
import JSON

/// `helm rollback` returns a workload together with the other objects of its release, and so also removes what the failed revision
/// has added for it.
extension DecodedChange {
    /// Whether the change is part of such a rollback, and takes nothing from a workload that goes on as it is.
    ///
    /// The agent writes Helm's records, so they are no proof that the failed revision has added the object or the key. That is why
    /// only ConfigMaps and internal Services count, whose content the agent could usually overwrite anyway.
    func accompaniesRepair(with effects: [FoundEffect]) -> Bool {
        let repaired: Set<String> = change.state.repairedWorkloads
        guard !repaired.isEmpty, change.operation != .delete || change.direct?.otherFields.isEmpty == true else {
            return false
        }
        return switch change.kind {
        case .configMap: effects.allSatisfy { repaired.isSuperset(of: $0.users) }
        case .service: effects.isEmpty && change.before?["type"] == "ClusterIP"
        default: false
        }
    }
}

extension PolicySet {
    /// The workloads that the changes return to their last ready revision, such as `Deployment web`.
    package func returnedWorkloads(among changes: [TargetChange]) -> Set<String> {
        let returns: [TargetChange] = changes.filter { $0.changesTemplate && repair(by: $0) == .revision }
        return Set(returns.map { "\($0.kind.name) \($0.target)" })
    }

    package func isRepair(_ change: TargetChange) -> Bool { repair(by: change) != nil }

    private func repair(by change: TargetChange) -> Repair? { EffectSearch(DecodedChange(change), under: self).repair }
}
