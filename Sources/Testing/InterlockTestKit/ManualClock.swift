import KubeCore
import Synchronization

/// A clock that moves only when a test advances it. Use it for delays and for the time of day.
public final class ManualClock: Clock, Sendable {
    public struct Instant: InstantProtocol {
        var offset: Duration

        public func advanced(by duration: Duration) -> Instant { Instant(offset: offset + duration) }
        public func duration(to other: Instant) -> Duration { other.offset - offset }
        public static func < (left: Instant, right: Instant) -> Bool { left.offset < right.offset }
    }

    private struct Sleeper {
        let id: Int
        let deadline: Instant
        let continuation: CheckedContinuation<Bool, Never>
    }

    private struct State {
        var now = Instant(offset: .zero)
        var next = 0
        var sleepers: [Sleeper] = []
        var cancelledEarly: Set<Int> = []
    }

    private let start: Timestamp
    // A mutex: many threads read the clock, each for a moment.
    private let state = Mutex(State())

    public init(start: Timestamp = Timestamp(seconds: 1_795_000_000)) {
        self.start = start
    }

    public var now: Instant { state.withLock { $0.now } }
    public var minimumResolution: Duration { .nanoseconds(1) }
    /// The time of day.
    public var time: Timestamp { start + now.offset }

    /// Moves the time forward, and wakes all sleepers whose time has come.
    public func advance(by duration: Duration) { advanceWithoutWaiting(by: duration) }

    /// Waits until the running controllers have seen all earlier writes, and then advances the clock.
    ///
    /// The compiler selects this overload in asynchronous code, so a test cannot omit the wait by accident.
    package func advance(by duration: Duration) async throws {
        try await ControllerCaches.catchUp()
        advanceWithoutWaiting(by: duration)
    }

    /// Advances the clock even if a controller's caches are behind, to simulate time that passes while it works.
    package func advanceWithoutWaiting(by duration: Duration) {
        let woken = state.withLock { state in
            state.now = state.now.advanced(by: duration)
            let due = state.sleepers.filter { $0.deadline <= state.now }
            state.sleepers.removeAll { $0.deadline <= state.now }
            return due
        }
        for sleeper in woken { sleeper.continuation.resume(returning: true) }
    }

    public func sleep(until deadline: Instant, tolerance: Duration?) async throws {
        let id = state.withLock { state in
            state.next += 1
            return state.next
        }
        defer { _ = state.withLock { $0.cancelledEarly.remove(id) } }
        let isDue = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let answer: Bool? = state.withLock { state in
                    if state.cancelledEarly.contains(id) { return false }
                    if deadline <= state.now { return true }
                    state.sleepers.append(Sleeper(id: id, deadline: deadline, continuation: continuation))
                    return nil
                }
                if let answer { continuation.resume(returning: answer) }
            }
        } onCancel: {
            let sleeper: Sleeper? = state.withLock { state in
                guard let index = state.sleepers.firstIndex(where: { $0.id == id }) else {
                    state.cancelledEarly.insert(id)
                    return nil
                }
                return state.sleepers.remove(at: index)
            }
            sleeper?.continuation.resume(returning: false)
        }
        if !isDue { throw CancellationError() }
    }
}
