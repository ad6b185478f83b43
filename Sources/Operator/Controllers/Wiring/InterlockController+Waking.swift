import InterlockAPI
import KubeCore
import KubeRuntime

/// Handles jumps of the wall clock, which the monotonic clock for delays does not follow.
extension InterlockController {
    package func reconcileAll() { controllers.enqueueAll { _ in true } }

    /// Reconciles an object now. Other kinds are ignored, because they have nothing that is due at a fixed time.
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
