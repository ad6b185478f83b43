import InterlockAPI
import KubeCore
import KubeRuntime

extension Controllers {
    /// Reconciles pools when their idleness criteria may have changed. The regular checks run on a timer.
    func connectIdleness(_ cluster: ClusterCache) {
        idleness.watch(cluster.pools)
        idleness.watch(cluster.policies) { change in change.changesSpec ? cluster.pools.store.objects.map(\.key) : [] }
        idleness.watch(cluster.namespaces) { change in
            change.changesLabels ? cluster.pools.store.objects(in: change.key.name).map(\.key) : []
        }
    }
}
