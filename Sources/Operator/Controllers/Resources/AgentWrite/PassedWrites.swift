import Gate
import KubeCore
import Synchronization

/// The writes that were just allowed. After a conflict with another write, the API server sends a request through
/// admission again, and that must not consume a second approval or more of a rate limit.
final class PassedWrites: Sendable {
    // A mutex: reviews are answered at the same time.
    private let ends: Mutex<[String: Timestamp]> = Mutex([:])

    func add(_ key: String, at now: Timestamp) {
        ends.withLock { ends in
            if ends.count.isMultiple(of: 64) { ends = ends.filter { $0.value > now } }
            ends[key] = now + WorkloadList.writeTime
        }
    }

    func contains(_ key: String, at now: Timestamp) -> Bool { ends.withLock { $0[key].map { $0 > now } ?? false } }
}
