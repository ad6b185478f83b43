import InterlockAPI
import KubeCore
import KubeRuntime

/// For a time of day that has jumped, while the clock for delays has not.
extension InterlockController {
    package func reconcileAll() { controllers.enqueueAll { _ in true } }

    /// Other kinds than these have nothing that is due at a certain time.
    package func reconcile(_ kind: ResourceKind, _ key: ObjectKey) {
        let byKind = [
            AgentTask.kind: controllers.tasks, GPUNodePool.kind: controllers.pools,
            AgentConfig.kind: controllers.agents, ScheduledTask.kind: controllers.schedules,
        ]
        byKind[kind]?.enqueue(key)
    }

    package func countSpend() {
        for key in cluster.policies.store.keys + [LedgerOwner.clusterKey] { controllers.ledgers.enqueue(key) }
    }
}
