import KubeCore
import Synchronization

/// The direct writes that the webhook has let through, until it is known whether the API server stored them.
///
/// It is kept in memory. After a change of leader, a rate stays used up, and the task of an approval has what the new
/// leader needs to find the outcome. See `docs/contributing/decisions/0045`.
final class PendingWrites: Sendable {
    // A mutex: reviews are answered at the same time.
    private let open: Mutex<[PendingWrite]> = Mutex([])
    private let arrivals = AsyncStream.makeStream(of: PendingWrite.self)

    /// - Returns: the earlier attempts on the same target.
    func add(_ write: PendingWrite) -> [PendingWrite] {
        defer { arrivals.continuation.yield(write) }
        return open.withLock { open in
            defer { open.append(write) }
            return open.filter { $0.target == write.target }
        }
    }

    /// - Parameter target: as `PendingWrite.target` has it.
    func writes(to target: String) -> [PendingWrite] { open.withLock { $0.filter { $0.target == target } } }

    func isWatching(_ task: ObjectKey) -> Bool { open.withLock { $0.contains { $0.task == task } } }

    var isEmpty: Bool { open.withLock { $0.isEmpty } }

    /// Records the open writes as unconfirmed, because the term in which they passed is over.
    func stopWatching() async { for write in open.withLock({ $0 }) { await write.stopWatching() } }

    /// Watches each write until it is settled, or the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            for await write in arrivals.stream {
                group.addTask {
                    await write.watch()
                    self.open.withLock { $0.removeAll { $0 === write } }
                }
            }
        }
    }
}
