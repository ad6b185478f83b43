import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

extension ClusterCache {
    /// The names of the enforced policies whose halt is on.
    var haltedPolicies: Set<String> {
        Set(
            policies.store.objects.filter { $0.document["spec"]?["halt"]?.value == true }
                .filter { ($0.document.string(at: "spec", "enforcement") ?? "Enforce") == "Enforce" }.map(\.key.name))
    }
}
