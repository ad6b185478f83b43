import KubeCore
import Logging
import Metrics
import ServiceLifecycle
import Synchronization

/// Workers that reconcile the keys of a queue. They start when the caches that the reconciler reads are complete.
///
/// On graceful shutdown, workers take no more keys. Running reconciles may finish within the limit; then they are
/// cancelled.
public final class Controller: Service {
    public struct Configuration: Sendable {
        /// How many keys are reconciled at the same time.
        public var workers: Int
        public var backoff: Backoff
        /// How long running reconciles may continue after shutdown is requested.
        public var shutdownLimit: Duration
        /// A longer reconcile is cancelled, counted and retried with back-off; nil sets no limit. The cancellation can
        /// come an eighth of this time late.
        public var reconcileLimit: Duration?
        /// Names the trace of an object for its log lines.
        public var traceID: (@Sendable (ObjectKey) -> String?)?
        /// Says whose work an object is, and how urgent, so that the queue takes turns. It must be quick.
        public var share: (@Sendable (ObjectKey) -> WorkShare)?
        /// Further workers, only for shares that have nothing in work. A newcomer then waits for no slow reconcile.
        public var spareWorkers: Int = 0
        /// A share with more ready keys than this has one in work at a time.
        public var floodDepth: Int = .max

        var allWorkers: Int { workers + max(spareWorkers, 0) }

        public init(
            workers: Int = 4, backoff: Backoff = .workQueue, shutdownLimit: Duration = .seconds(20),
            reconcileLimit: Duration? = .seconds(300)
        ) {
            self.workers = max(workers, 1)
            self.backoff = backoff
            self.shutdownLimit = shutdownLimit
            self.reconcileLimit = reconcileLimit
        }
    }

    public let name: String
    let configuration: Configuration
    let reconciler: any Reconciler
    let queue: WorkQueue<ObjectKey>
    let clock: RuntimeClock
    let logger: Logger
    let metrics: ControllerMetrics
    let reconcileLimit: Int64?
    private let informers: [any Syncing]
    private let started = SyncState()
    private let stopping = SyncState()

    /// - Parameter informers: the caches that the reconciler reads; nothing is reconciled before all are complete.
    public init(
        name: String, reconciler: any Reconciler, informers: [any Syncing],
        configuration: Configuration = Configuration(),
        clock: any Clock<Duration> = ContinuousClock(), logger: Logger = Logger(label: "interlock.controller"),
        metrics factory: any MetricsFactory = MetricsSystem.factory
    ) {
        self.name = name
        self.configuration = configuration
        self.reconciler = reconciler
        self.informers = informers
        self.clock = RuntimeClock(clock)
        reconcileLimit = configuration.reconcileLimit?.nanoseconds
        var logger = logger
        logger[metadataKey: "controller"] = .string(name)
        self.logger = logger
        let limits = WorkShareLimits(busyKeys: configuration.workers, floodDepth: configuration.floodDepth)
        queue = WorkQueue(
            name: name, backoff: configuration.backoff, limits: limits, clock: clock, metrics: factory,
            share: configuration.share)
        metrics = ControllerMetrics(controller: name, workers: configuration.allWorkers, factory: factory)
        metrics.publish(from: queue, factory: factory)
    }

    /// Whether the workers run.
    public var isRunning: Bool { started.isReached && !stopping.isReached }

    /// Reconciles `key` as soon as a worker is free.
    public func enqueue(_ key: ObjectKey, priority: WorkPriority = .normal) {
        queue.add(key, priority: priority)
    }

    /// Reconciles `key` after `delay`. Of several requested times the earliest counts.
    ///
    /// A successful reconcile that begins earlier cancels this request: its own outcome decides when to requeue.
    public func enqueue(_ key: ObjectKey, after delay: Duration) {
        queue.add(key, after: delay)
    }

    /// Reconciles every object of the cache, and again whenever it changes.
    public func watch<Object>(_ informer: Informer<Object>) {
        watch(informer) { [$0.key] }
    }

    /// Reconciles the keys that a change in another cache affects. `keys` must be quick: it blocks the informer.
    ///
    /// Objects of the first list get low priority, so that they do not delay new changes.
    public func watch<Object>(
        _ informer: Informer<Object>, mappedTo keys: @escaping @Sendable (Change<Object>) -> [ObjectKey]
    ) {
        let isReplaying = Flag()
        informer.onChange { [queue, weak informer] change in
            var isFirst = isReplaying.isSet
            if case .added = change, informer?.hasSynced == false { isFirst = true }
            let keys = keys(change)
            if keys.isEmpty { return }
            queue.add(keys, priority: isFirst ? .low : .normal)
        }
        isReplaying.clear()
    }

    /// Runs until the service group shuts down or the task is cancelled.
    public func run() async {
        await withGracefulShutdownHandler {
            await runWorkers()
        } onGracefulShutdown: { [self] in
            stop()
        }
    }

    private func stop() {
        queue.shutDown()
        stopping.reach()
    }

    private func runWorkers() async {
        guard await informersSynced() else { return stop() }
        logger.info("started", metadata: ["workers": "\(configuration.workers)"])
        started.reach()
        let workers = (0..<configuration.allWorkers).map { _ in Worker() }
        await withTaskGroup(of: Bool.self) { group in
            for worker in workers {
                group.addTask {
                    await worker.run { await self.work(worker) }
                    return true
                }
            }
            group.addTask {
                await self.shutdownLimitPassed()
                return false
            }
            group.addTask {
                await self.watch(over: workers)
                return false
            }
            var working = workers.count
            for await isWorker in group {
                working -= isWorker ? 1 : 0
                // If another child task ends, the shutdown limit has passed or this task was cancelled.
                if !isWorker || working == 0 { group.cancelAll() }
            }
        }
        stop()
        logger.info("stopped")
    }

    /// Waits for the caches; `false` if shutdown is requested first.
    private func informersSynced() async -> Bool {
        await withTaskGroup(of: Bool.self) { group in
            group.addTask {
                for informer in self.informers where await !informer.waitUntilSynced() { return false }
                return true
            }
            group.addTask {
                _ = await self.stopping.wait()
                return false
            }
            let result = await group.next() ?? false
            group.cancelAll()
            return result
        }
    }

    private func shutdownLimitPassed() async {
        guard await stopping.wait() else { return }
        do { try await clock.sleep(for: configuration.shutdownLimit) } catch { return }
        logger.warning("reconciles that are still running are cancelled")
    }

    /// Cancels reconciles that take too long. One timer serves all workers, so that a reconcile never sets one.
    private func watch(over workers: [Worker]) async {
        guard let reconcileLimit else {
            _ = await SyncState().wait()
            return
        }
        while true {
            let pause = max(reconcileLimit / 8, 1_000_000)
            do { try await clock.sleep(for: .nanoseconds(pause)) } catch { return }
            let now = clock.nanoseconds
            for worker in workers { worker.cancelIfOverdue(now: now) }
        }
    }
}

private final class Flag: Sendable {
    private let value = Atomic<Bool>(true)

    var isSet: Bool { value.load(ordering: .relaxed) }
    func clear() { value.store(false, ordering: .relaxed) }
}
