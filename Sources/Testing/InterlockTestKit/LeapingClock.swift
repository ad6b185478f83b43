import KubeCore
import KubeRuntime
import Synchronization

/// A clock that runs at normal speed or faster, and can jump forward. Use it for delays and for the time of day.
public final class LeapingClock: Clock, Sendable {
    public struct Instant: InstantProtocol {
        var offset: Duration

        public func advanced(by duration: Duration) -> Instant { Instant(offset: offset + duration) }
        public func duration(to other: Instant) -> Duration { other.offset - offset }
        public static func < (left: Instant, right: Instant) -> Bool { left.offset < right.offset }
    }

    private struct State {
        var leapt = Duration.zero
        var next = 0
        var sleepers: [Int: AsyncStream<Void>.Continuation] = [:]
    }

    private let start: Timestamp
    private let factor: Int
    private let origin = ContinuousClock.now
    private let onSleep: (@Sendable (Duration) -> Void)?
    // A mutex: many threads read the clock, each for a moment.
    private let state = Mutex(State())

    /// - Parameters:
    ///   - factor: the speed; 1 is real time.
    ///   - onSleep: called before each sleep with its duration.
    public init(
        start: Timestamp = .systemNow(), factor: Int = 1, onSleep: (@Sendable (Duration) -> Void)? = nil
    ) {
        self.start = start
        self.factor = max(1, factor)
        self.onSleep = onSleep
    }

    public var now: Instant {
        let leapt = state.withLock { $0.leapt }
        return Instant(offset: (ContinuousClock.now - origin) * factor + leapt)
    }
    public var minimumResolution: Duration { .microseconds(1) }
    /// The time of day.
    public var time: Timestamp { start + now.offset }

    /// Jumps forward, and wakes all sleepers whose time has come.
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
        let sleepers = state.withLock { state in
            state.leapt += duration
            return Array(state.sleepers.values)
        }
        for sleeper in sleepers { sleeper.yield() }
    }

    public func sleep(until deadline: Instant, tolerance: Duration?) async throws {
        let (leaps, listener) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let id = state.withLock { state in
            state.next += 1
            state.sleepers[state.next] = listener
            return state.next
        }
        defer { _ = state.withLock { $0.sleepers.removeValue(forKey: id) } }
        onSleep?(now.duration(to: deadline))
        while true {
            try Task.checkCancellation()
            let left = now.duration(to: deadline)
            guard left > .zero else { return }
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { [factor] in try await Task.sleep(for: left / factor) }
                group.addTask { for await _ in leaps { return } }
                defer { group.cancelAll() }
                try await group.next()
            }
        }
    }
}
