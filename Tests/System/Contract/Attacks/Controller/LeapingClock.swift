import InterlockTestKit
import KubeCore
import KubeRuntime
import Synchronization

/// The clock of a controller, which runs normally and can be advanced.
///
/// Running sleeps do not become shorter, so a test must touch the objects that the controller should check again.
final class LeapingClock: Clock, Sendable {
    typealias Instant = ContinuousClock.Instant

    // A mutex: all reconcilers read it.
    private let ahead = Mutex(Duration.zero)

    var now: Instant { ContinuousClock.now + ahead.withLock { $0 } }
    var minimumResolution: Duration { .nanoseconds(1) }
    /// The time of day.
    var time: Timestamp { .systemNow() + ahead.withLock { $0 } }

    /// Waits until the running controller has seen all earlier writes, and then moves the clock.
    func leap(by duration: Duration) async throws {
        try await ControllerCaches.catchUp()
        ahead.withLock { $0 += duration }
    }

    func sleep(until deadline: Instant, tolerance: Duration?) async throws {
        try await ContinuousClock().sleep(for: now.duration(to: deadline), tolerance: tolerance)
    }
}
