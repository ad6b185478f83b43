import InterlockAPI
import KubeCore
import KubeRuntime
import Synchronization

/// The tasks whose changes this process is writing, as just confirmed by the API server.
///
/// A pool or an agent that finds such a change in its spec does not need to read the task again. See
/// `docs/contributing/decisions/0043`.
final class ConfirmedTasks: Sendable {
    // A mutex: the reconcilers of tasks write it, and those of their targets read it.
    private let tasks = Mutex<[ObjectKey: (task: AgentTask, at: Timestamp)]>([:])

    /// - Parameter time: not later than the request that confirmed this version.
    func record(_ task: AgentTask, confirmedAt time: Timestamp) {
        tasks.withLock { tasks in
            for (key, entry) in tasks where entry.at + .answerTTL <= time { tasks[key] = nil }
            tasks[task.key] = (task, time)
        }
    }

    /// Call it before the task's status is written.
    func forget(_ key: ObjectKey) { tasks.withLock { $0[key] = nil } }

    /// Nil if the confirmation has expired, or if the cache shows that the task has changed since.
    func task(_ key: ObjectKey, in cluster: ClusterCache, at now: Timestamp) -> AgentTask? {
        guard let (task, time) = tasks.withLock({ $0[key] }), time.isFresh(at: now),
            let cached = cluster.tasks.store[key], cached.uid == task.metadata.uid,
            let shown = UInt64(cached.resourceVersion), let confirmed = UInt64(task.metadata.resourceVersion),
            shown <= confirmed
        else { return nil }
        return task
    }
}
