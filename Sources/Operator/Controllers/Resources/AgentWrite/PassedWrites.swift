import Gate
import KubeCore
import Synchronization

/// The writes that have just passed. The API server admits a request again after a conflict with another write, and that must
/// use neither a second approval nor more of a rate.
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
