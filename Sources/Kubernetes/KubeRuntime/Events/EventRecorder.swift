import JSON
import KubeCore
import Logging
import Metrics
import ServiceLifecycle
import Synchronization

/// Where events are written.
public protocol EventSink: Sendable {
    func create(_ event: JSONValue, in namespace: String) async throws
    func mergePatch(_ patch: JSONValue, event name: String, in namespace: String) async throws
}

/// Writes events in the background. Recording never waits and never fails. Events that cannot be written are counted
/// and dropped.
public final class EventRecorder: Service {
    private let pending: Mutex<PendingEvents>
    /// Whether the writer should look for counts that are due.
    private let hasTicked: Atomic<Bool> = Atomic(false)
    private let wakeUps: AsyncStream<Void>
    private let continuation: AsyncStream<Void>.Continuation
    private let writer: EventWriter
    private let clock: RuntimeClock
    private let time: @Sendable () -> Timestamp
    private let dropped: Counter
    private let refresh: Duration
    private let shutdownLimit: Duration
    private let stopping = SyncState()

    /// - Parameters:
    ///   - controller: a qualified name: `interlock.dev/controller`.
    ///   - instance: which of several processes this is: the pod's name.
    ///   - capacity: events that may wait to be written.
    public init(
        sink: any EventSink, controller: String, instance: String, limits: EventAggregator.Limits = .init(),
        capacity: Int = 1000, shutdownLimit: Duration = .seconds(5), clock: any Clock<Duration> = ContinuousClock(),
        time: (@Sendable () -> Timestamp)? = nil, logger: Logger = Logger(label: "interlock.events"),
        metrics factory: any MetricsFactory = MetricsSystem.factory
    ) {
        pending = Mutex(PendingEvents(capacity: capacity))
        (wakeUps, continuation) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        self.clock = RuntimeClock(clock)
        self.time = time ?? { .systemNow() }
        self.shutdownLimit = shutdownLimit
        refresh = limits.refresh
        writer = EventWriter(
            sink: sink, controller: controller, instance: instance, aggregator: EventAggregator(limits: limits),
            clock: self.clock, logger: logger, metrics: factory)
        dropped = Counter(
            label: "event_recorder_events_total", dimensions: [("result", "dropped_queue_full")], factory: factory)
    }

    /// Queues the event for writing.
    public func record(_ event: ObservedEvent) {
        let seen = time()
        if stopping.isReached || !pending.withLock({ $0.append((event, seen)) }) { dropped.increment() }
        continuation.yield()
    }

    /// Writes events until the service group shuts down. Queued events are then still written, within the limit.
    public func run() async {
        await withGracefulShutdownHandler {
            await withTaskGroup(of: Void.self) { group in
                group.addTask { await self.write() }
                group.addTask { await self.shutdownLimitPassed() }
                group.addTask { await self.tick() }
                // The writer ends when everything is written. If another child ends first, the shutdown limit has
                // passed or this task was cancelled.
                await group.next()
                group.cancelAll()
            }
        } onGracefulShutdown: {
            self.finish()
        }
    }

    /// Has the effect of a graceful shutdown, for a recorder that runs outside of a service group.
    package func finish() {
        continuation.finish()
        stopping.reach()
    }

    private func write() async {
        for await _ in wakeUps { await writePending() }
        await writePending()
        if !Task.isCancelled { await writer.writeDue(all: true) }
    }

    private func writePending() async {
        while !Task.isCancelled {
            let entry = pending.withLock { $0.next() }
            if let entry { await writer.write(entry.event, seen: entry.seen) }
            if hasTicked.exchange(false, ordering: .relaxed) { await writer.writeDue(all: false) }
            if entry == nil { return }
        }
    }

    private func shutdownLimitPassed() async {
        guard await stopping.wait() else { return }
        do { try await clock.sleep(for: shutdownLimit) } catch { return }
    }

    /// Makes the writer check regularly for counts that are due.
    private func tick() async {
        do {
            while true {
                try await clock.sleep(for: refresh)
                hasTicked.store(true, ordering: .relaxed)
                continuation.yield()
            }
        } catch {
            return
        }
    }
}
