import KubeCore
import Synchronization

/// Requests an immediate update of a ledger that a change is waiting for.
final class LedgerRequests: Sendable {
    // A mutex: set once, and read by many reconcilers.
    private let listener = Mutex<(@Sendable (ObjectKey, Duration) -> Void)?>(nil)

    func onRequest(_ listener: @escaping @Sendable (ObjectKey, _ delay: Duration) -> Void) {
        self.listener.withLock { $0 = listener }
    }

    func requestUpdate(of policy: String) { requestUpdate(of: ObjectKey(name: policy), after: .zero) }

    func requestUpdate(of key: ObjectKey, after delay: Duration) { listener.withLock { $0 }?(key, delay) }
}
