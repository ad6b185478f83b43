import InterlockAPI
import KubeCore
import Providers
import Synchronization

/// Stores all changes that arrive during one write of a task's status with the next write.
///
/// Helm sends up to 50 writes of one task at once. With a status write for each, most would conflict, and then time out.
final class TaskUpdates: Sendable {
    /// The task before one change, and its status after it; nil if it is gone or unchanged.
    typealias Update = (task: AgentTask, status: AgentTaskStatus)?

    private struct Waiter {
        let change: @Sendable (inout AgentTask) -> Void
        let continuation: CheckedContinuation<Update, any Error>
    }

    // A mutex: reviews are answered at the same time. A task has an entry while one of its writes is under way.
    private let waiters: Mutex<[ObjectKey: [Waiter]]> = Mutex([:])

    /// - Parameter change: gets the newest version, and is called again after a conflict.
    func update(
        _ key: ObjectKey, in context: ControllerContext, _ change: @escaping @Sendable (inout AgentTask) -> Void
    )
        async throws -> Update
    {
        try await withCheckedThrowingContinuation { continuation in
            waiters.withLock { waiters in
                if waiters[key] == nil { Task { await drain(key, in: context) } }
                waiters[key, default: []].append(Waiter(change: change, continuation: continuation))
            }
        }
    }

    private func drain(_ key: ObjectKey, in context: ControllerContext) async {
        while let batch = nextBatch(of: key) {
            do {
                let updates: [Update] = try await write(batch, to: key, in: context)
                for (waiter, update) in zip(batch, updates) { waiter.continuation.resume(returning: update) }
            } catch {
                for waiter in batch { waiter.continuation.resume(throwing: error) }
            }
        }
    }

    private func nextBatch(of key: ObjectKey) -> [Waiter]? {
        waiters.withLock { waiters in
            guard let batch = waiters.removeValue(forKey: key), !batch.isEmpty else { return nil }
            waiters[key] = []
            return batch
        }
    }

    private func write(_ batch: [Waiter], to key: ObjectKey, in context: ControllerContext) async throws -> [Update] {
        for _ in 0..<5 {
            guard let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key)) else {
                return batch.map { _ in nil }
            }
            let stored = try AgentTask(json: json)
            var task: AgentTask = stored
            let updates: [Update] = batch.map { waiter in
                let before: AgentTask = task
                waiter.change(&task)
                return task.status == before.status ? nil : (before, task.status)
            }
            if try await context.write(task.status, of: stored) != .outdated { return updates }
        }
        throw ControllerError.outdatedRead("AgentTask \(key)")
    }
}
