import Synchronization

/// A lock for each namespace.
final class NamespaceTurns: Sendable {
    private let locks: Mutex<[String: AsyncLock]> = Mutex([:])

    func lock(of namespace: String) -> AsyncLock {
        locks.withLock { locks in
            let lock: AsyncLock = locks[namespace] ?? AsyncLock()
            locks[namespace] = lock
            return lock
        }
    }
}
