import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

extension ClusterCache {
    /// The workloads whose end a person has ordered during a present halt, as `namespace/kind/name`.
    var orderedEnds: Set<String> {
        let ordering = policies.store.objects.filter {
            $0.document["metadata"]?["annotations"]?[InterlockKey.endWorkloads] != nil
        }
        return Set(ordering.compactMap(\.value).flatMap(EndOrder.workloads))
    }

    /// The names of the enforced policies whose halt is on.
    var haltedPolicies: Set<String> {
        Set(
            policies.store.objects.filter { $0.document["spec"]?["halt"]?.value == true }
                .filter { ($0.document.string(at: "spec", "enforcement") ?? "Enforce") == "Enforce" }.map(\.key.name))
    }
}

extension Change<GuardPolicy> {
    var changesEndOrder: Bool {
        guard case .updated(let old, let new) = self else { return true }
        let orders: [String?] = [old, new].map {
            $0.document.string(at: "metadata", "annotations", InterlockKey.endWorkloads)
        }
        return orders[0] != orders[1]
    }
}
