import KubeCore
import Synchronization

/// Briefly remembers that Prometheus is not responding. Otherwise every check would wait for its own timeout, and delay
/// other tasks.
final class PrometheusOutage: Sendable {
    static let pause = Duration.seconds(30)

    private struct Outage {
        var reason: String
        var until: Timestamp
    }

    // A mutex: many tasks are checked at the same time.
    private let current = Mutex<Outage?>(nil)

    /// Why no query is sent now; nil if one may be sent.
    func reason(at now: Timestamp) -> String? {
        current.withLock { $0.flatMap { now < $0.until ? $0.reason : nil } }
    }

    func begin(_ reason: String, at now: Timestamp) {
        current.withLock { $0 = Outage(reason: reason, until: now + Self.pause) }
    }
}
