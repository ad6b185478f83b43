import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension Controllers {
    /// Re-examines finished tasks when something that policies match on changes, but only if some policy has a
    /// retention.
    func connectRetention(_ cluster: ClusterCache) {
        retention.watch(cluster.tasks) { change in
            cluster.policySetNow.deletesEndedTasks && change.object.hasEnded ? [change.key] : []
        }
        retention.watch(cluster.policies) { $0.changesSpec ? cluster.tasksForRetention() : [] }
        retention.watch(cluster.namespaces) { $0.changesLabels ? cluster.tasksForRetention(in: $0.key.name) : [] }
        retention.watch(cluster.agents) { change in
            cluster.policySetNow.deletesEndedTasks && Self.changesEligibility(change)
                ? cluster.tasksForRetention(in: change.key.namespace) : []
        }
    }
}

extension ClusterCache {
    /// The ended tasks, if any policy deletes some. Decodes none.
    ///
    /// - Parameter namespace: nil for all.
    func tasksForRetention(in namespace: String? = nil) -> [ObjectKey] {
        guard policySetNow.deletesEndedTasks else { return [] }
        return (namespace.map { tasks.store.objects(in: $0) } ?? tasks.store.objects).filter(\.hasEnded).map(\.key)
    }
}
