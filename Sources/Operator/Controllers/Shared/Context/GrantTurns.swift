import Synchronization

/// Lets the writes under the grants of one namespace, and the measuring of those grants, take turns.
///
/// Each of them writes the grant's status with its resource version, which is what makes them safe. The turns only keep a
/// hundred parallel writes from failing on each other.
final class GrantTurns: Sendable {
    private let locks: Mutex<[String: AsyncLock]> = Mutex([:])

    func lock(of namespace: String) -> AsyncLock {
        locks.withLock { locks in
            let lock: AsyncLock = locks[namespace] ?? AsyncLock()
            locks[namespace] = lock
            return lock
        }
    }
}
