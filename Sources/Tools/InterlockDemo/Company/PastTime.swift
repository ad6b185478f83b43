import KubeCore
import KubeRuntime
import Synchronization

/// A time of day that begins in the past, and runs at normal speed between jumps. It ends up as the system's time.
final class PastTime: Sendable {
    // A mutex: the API server and the controller read the time on many threads.
    private let lag: Mutex<Duration>

    init(start: Timestamp) {
        lag = Mutex(max(.zero, Timestamp.systemNow() - start))
    }

    var now: Timestamp { lag.withLock { Timestamp.systemNow() + (.zero - $0) } }

    /// Never back, and never into the future.
    func jump(to time: Timestamp) {
        lag.withLock { $0 = max(.zero, min($0, Timestamp.systemNow() - time)) }
    }
}
