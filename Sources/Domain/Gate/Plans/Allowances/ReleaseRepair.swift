import InterlockAPI
import JSON

/// A `helm rollback` that returns a workload to its last ready revision. It also removes what the failed revision has added.
///
/// The agent writes Helm's records, so they prove nothing. That is why only ConfigMaps and internal Services can go without a
/// person: the agent could usually overwrite their content anyway.
package struct ReleaseRepair {
    /// The lists in which the workloads of the release can be.
    package static var queries: [(kind: TargetKind, query: Neighbors.Query)] {
        workloadKinds.map { ($0, Neighbors.Query.all($0)) }
    }

    private static let workloadKinds: [TargetKind] = Neighbors.podOwners + [.cronJob]

    private let changes: [TargetChange]
    private let policies: PolicySet

    /// Nil unless one of the changes is such a return.
    package init?(_ changes: [TargetChange], under policies: PolicySet) {
        guard changes.contains(where: { $0.changesTemplate && policies.repair(by: $0) == .revision }) else {
            return nil
        }
        (self.changes, self.policies) = (changes, policies)
    }

    /// Whether only workloads of the release use the ConfigMap, and none needs what the change removes once the rollback is done.
    ///
    /// - Parameter workloads: those of the release, as they are now.
    package func spares(_ workloads: [TargetKind: [JSONValue]], by change: TargetChange) -> Bool {
        var specs: [String: JSONValue] = [:]
        for (kind, objects) in workloads {
            for object in objects { specs["\(kind.name) \(EffectSearch.name(of: object))"] = object["spec"] }
        }
        for other in changes where other.through == nil && Self.workloadKinds.contains(other.kind) {
            specs["\(other.kind.name) \(other.target)"] = other.after ?? .null
        }
        let users: [String] = EffectSearch(DecodedChange(change), under: policies).found.flatMap(\.users)
        return users.allSatisfy { specs[$0] != nil } && !specs.values.contains(where: change.removesContent(neededBy:))
    }
}

extension DecodedChange {
    /// Whether it removes only what the plan of a `ReleaseRepair` has found removable.
    func accompaniesRepair(with effects: [FoundEffect]) -> Bool {
        guard let keys = change.state.removableKeys,
            change.operation != .delete || change.direct?.otherFields.isEmpty == true
        else { return false }
        return switch change.kind {
        case .configMap: keys.isSuperset(of: change.removedKeys)
        case .service: effects.isEmpty && change.before?["type"] == "ClusterIP"
        default: false
        }
    }
}

extension PolicySet {
    package func isRepair(_ change: TargetChange) -> Bool { repair(by: change) != nil }

    fileprivate func repair(by change: TargetChange) -> Repair? {
        EffectSearch(DecodedChange(change), under: self).repair
    }
}
