import DequeModule
import Metrics
import Synchronization

/// A deduplicating queue of keys, between change handlers and workers.
///
/// Two workers never have the same key at the same time. Adding never waits. Safe to use from any thread.
public final class WorkQueue<Key: Hashable & Sendable>: Sendable {
    private struct Waiter {
        let id: UInt64
        let continuation: CheckedContinuation<WorkItem<Key>?, Never>
    }

    private struct State {
        var machine: WorkQueueMachine<Key>
        var waiters: Deque<Waiter> = []
        var nextWaiter: UInt64 = 0
        /// Waiters whose task was cancelled before they could wait.
        var cancelledEarly: Set<UInt64> = []
        var drainers: [CheckedContinuation<Void, Never>] = []
        var alarm: (instant: Int64, task: Task<Void, Never>)?
    }

    /// A waiter and what it gets.
    private typealias Delivery = (continuation: CheckedContinuation<WorkItem<Key>?, Never>, item: WorkItem<Key>?)

    private let share: (@Sendable (Key) -> WorkShare)?
    private let clock: RuntimeClock
    private let metrics: WorkQueueMetrics
    // A mutex and not an actor: adding is called from synchronous change handlers and takes well under a microsecond.
    private let state: Mutex<State>

    /// `name` is the `name` and `controller` label of the `workqueue_…` metrics.
    public convenience init(
        name: String, backoff: Backoff = .workQueue, clock: any Clock<Duration> = ContinuousClock(),
        metrics factory: any MetricsFactory = MetricsSystem.factory
    ) {
        self.init(name: name, backoff: backoff, limits: WorkShareLimits(), clock: clock, metrics: factory, share: nil)
    }

    /// A queue that takes turns between shares.
    ///
    /// - Parameter share: asked each time that a key is added, so it must be quick. With nil, all keys have one share.
    public init(
        name: String, backoff: Backoff = .workQueue, limits: WorkShareLimits,
        clock: any Clock<Duration> = ContinuousClock(), metrics factory: any MetricsFactory = MetricsSystem.factory,
        share: (@Sendable (Key) -> WorkShare)?
    ) {
        self.share = share
        self.clock = RuntimeClock(clock)
        metrics = WorkQueueMetrics(name: name, factory: factory)
        state = Mutex(State(machine: WorkQueueMachine(backoff: backoff, limits: limits)))
        metrics.publish(from: self, factory: factory)
    }

    deinit {
        state.withLock { $0.alarm?.task.cancel() }
    }

    /// Keys that are ready and not yet taken.
    public var depth: Int { state.withLock { $0.machine.depth } }
    /// Keys that are being worked on.
    public var processingCount: Int { state.withLock { $0.machine.processingCount } }

    /// Adds `key`. Of several priorities the highest counts.
    public func add(_ key: Key, priority: WorkPriority = .normal) {
        add(CollectionOfOne(key), priority: priority)
    }

    /// Adds all `keys` at once, which costs less than one after the other.
    public func add(_ keys: some Sequence<Key>, priority: WorkPriority = .normal) {
        // Outside the lock, because `share` may take others.
        let shared = keys.map { (key: $0, share: share?($0) ?? WorkShare()) }
        update { machine, now in
            var count: Int64 = 0
            for (key, share) in shared where machine.add(key, of: share, priority: priority, now: now) { count += 1 }
            if count > 0 { metrics.adds.increment(by: count) }
        }
    }

    /// Adds `key` after `delay`. Of several times the earliest counts, until work on the key is settled.
    public func add(_ key: Key, after delay: Duration, priority: WorkPriority = .normal) {
        if delay > .zero { metrics.retries.increment() }
        let share = share?(key) ?? WorkShare()
        update { machine, now in machine.add(key, of: share, after: delay.nanoseconds, priority: priority, now: now) }
    }

    /// Counts a failure of `key` and adds it after its back-off, which is returned.
    @discardableResult
    public func retry(_ key: Key) -> Duration {
        metrics.retries.increment()
        return .nanoseconds(update { machine, now in machine.retry(key, unit: .random(in: 0..<1), now: now) })
    }

    /// Resets the back-off of `key`.
    public func forget(_ key: Key) {
        update { machine, _ in machine.forget(key) }
    }

    /// The number of consecutive failures of `key`.
    public func failures(of key: Key) -> Int { state.withLock { $0.machine.failures(of: key) } }

    /// Waits for the next key; `nil` once the queue is shut down or the task is cancelled.
    ///
    /// Return every key with `done`.
    public func get() async -> Key? {
        await take()?.key
    }

    /// Ends the work on `key`, whatever its result.
    public func done(_ key: Key) {
        let duration = update { machine, now in machine.done(key, now: now).map { now &- $0 } }
        if let duration { metrics.workDuration.recordNanoseconds(duration) }
    }

    /// Waits for the next item; `nil` once the queue is shut down or the task is cancelled.
    ///
    /// Return every item with `finish`.
    public func take() async -> WorkItem<Key>? {
        if Task.isCancelled { return nil }
        let now = clock.nanoseconds
        let next = state.withLock { $0.machine.next(now: now) }
        switch next {
        case .item(let item):
            metrics.queueDuration.recordNanoseconds(item.queued)
            return item
        case .closed:
            return nil
        case .nothing:
            return await wait()
        }
    }

    /// Ends the work on an item. Returns the time, and the back-off after which a failed key is requeued.
    @discardableResult
    public func finish(_ item: WorkItem<Key>, _ end: WorkEnd) -> (ended: Int64, backoff: Duration) {
        var unit = 0.0
        switch end {
        case .retry:
            unit = .random(in: 0..<1)
            metrics.retries.increment()
        case .settled(let again):
            if again ?? 0 > 0 { metrics.retries.increment() }
        case .open:
            break
        }
        var ended: Int64 = 0
        let delay = update { machine, now in
            ended = now
            return machine.finish(item, end, unit: unit, now: now)
        }
        metrics.workDuration.recordNanoseconds(ended &- item.started)
        return (ended, .nanoseconds(delay))
    }

    /// Ends the work on an item, and adds its key again when `delay` has passed since that work began. Returns the time.
    func finish(_ item: WorkItem<Key>, againAfterStart delay: Duration) -> Int64 {
        if delay > .zero { metrics.retries.increment() }
        let ended: Int64 = update { machine, now in
            machine.finish(item, .settled(again: max(0, delay.nanoseconds) - max(0, now &- item.started)), now: now)
            return now
        }
        metrics.workDuration.recordNanoseconds(ended &- item.started)
        return ended
    }

    /// Accepts and returns no more keys; every `get` returns nil.
    public func shutDown() {
        update { machine, _ in machine.close() }
    }

    /// Returns when no key is being worked on. Call `shutDown()` first, or that may never happen.
    public func drained() async {
        await withCheckedContinuation { continuation in
            state.withLock { $0.drainers.append(continuation) }
            update { _, _ in }
        }
    }

    /// The values for metrics.
    func reading() -> WorkQueueReading {
        let now = clock.nanoseconds
        return state.withLock { state in
            let (total, longest) = state.machine.unfinishedWork(now: now)
            return WorkQueueReading(
                normalDepth: state.machine.depth(.normal), lowDepth: state.machine.depth(.low),
                unfinished: total, longest: longest)
        }
    }
}

extension WorkQueue {
    private func wait() async -> WorkItem<Key>? {
        let id = state.withLock { state in
            defer { state.nextWaiter &+= 1 }
            return state.nextWaiter
        }
        defer { _ = state.withLock { $0.cancelledEarly.remove(id) } }
        return await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let isCancelled = state.withLock { state in
                    if state.cancelledEarly.contains(id) { return true }
                    state.waiters.append(Waiter(id: id, continuation: continuation))
                    return false
                }
                if isCancelled { continuation.resume(returning: nil) } else { update { _, _ in } }
            }
        } onCancel: {
            let waiter: Waiter? = state.withLock { state in
                if let index = state.waiters.firstIndex(where: { $0.id == id }) {
                    return state.waiters.remove(at: index)
                }
                state.cancelledEarly.insert(id)
                return nil
            }
            waiter?.continuation.resume(returning: nil)
        }
    }

    /// Changes the machine, gives ready items to waiting workers, and sets the alarm for delayed keys.
    @discardableResult
    private func update<Result>(_ change: (inout WorkQueueMachine<Key>, Int64) -> Result) -> Result {
        let now = clock.nanoseconds
        var deliveries: [Delivery] = []
        var drained: [CheckedContinuation<Void, Never>] = []
        let result = state.withLock { state in
            let result = change(&state.machine, now)
            if !state.waiters.isEmpty { dispatch(&state, now: now, to: &deliveries) }
            if !state.drainers.isEmpty, state.machine.processingCount == 0 { swap(&drained, &state.drainers) }
            return result
        }
        for (continuation, item) in deliveries {
            if let item { metrics.queueDuration.recordNanoseconds(item.queued) }
            continuation.resume(returning: item)
        }
        for continuation in drained { continuation.resume() }
        return result
    }

    private func dispatch(_ state: inout State, now: Int64, to deliveries: inout [Delivery]) {
        while let waiter = state.waiters.first {
            switch state.machine.next(now: now) {
            case .item(let item):
                deliveries.append((waiter.continuation, item))
            case .closed:
                deliveries.append((waiter.continuation, nil))
            case .nothing(let instant):
                setAlarm(&state, at: instant)
                return
            }
            state.waiters.removeFirst()
        }
    }

    /// One alarm serves all keys. An early wake-up costs less than a new alarm for each change.
    private func setAlarm(_ state: inout State, at instant: Int64?) {
        guard let instant, state.alarm.map({ instant < $0.instant }) ?? true else { return }
        state.alarm?.task.cancel()
        // An unstructured task, because the queue has none. It ends with the alarm, an earlier alarm, or the queue.
        let task = Task { [clock, weak self] in
            do { try await clock.sleep(untilNanoseconds: instant) } catch { return }
            self?.ring(instant)
        }
        state.alarm = (instant, task)
    }

    private func ring(_ instant: Int64) {
        state.withLock { if $0.alarm?.instant == instant { $0.alarm = nil } }
        update { _, _ in }
    }
}
