import JSON
import KubeCore
import Logging
import Metrics
import ServiceLifecycle
import Synchronization

/// A cache of one collection that follows the API server and reports changes.
///
/// Objects are kept packed and decoded when they are read (`CachedObject`). An object that cannot be decoded is in the
/// store with its error. A list replaces the content of the cache only when it is complete; unchanged objects are
/// shared. The informer runs until it is cancelled or its service group shuts down, even while the server is
/// unavailable.
public final class Informer<Object: Sendable>: Service, Syncing {
    /// Names the collection in logs and health checks.
    public let name: String
    public let store: Store<Object>

    let clock: RuntimeClock
    let logger: Logger
    let limits: InformerLimits
    let metrics: InformerMetrics
    let source: any ObjectSource
    private let synced = SyncState()
    private let isRunning = Atomic(false)
    // A mutex: written by the informer's task, read by health checks and decisions.
    private let lastContact = Mutex<Duration?>(nil)
    // A mutex, held while handlers run: a handler that is added later gets the existing objects before any change.
    private let handlers = Mutex<[Handler<Object>]>([])

    /// - Parameter decode: called on the reader's thread when an object must be decoded; must be pure.
    public init(
        name: String, source: any ObjectSource, indexes: [Index<Object>] = [],
        limits: InformerLimits = InformerLimits(),
        clock: any Clock<Duration> = ContinuousClock(), logger: Logger = Logger(label: "interlock.informer"),
        metrics factory: any MetricsFactory = MetricsSystem.factory,
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) {
        self.name = name
        self.source = source
        self.limits = limits
        self.clock = RuntimeClock(clock)
        var logger = logger
        logger[metadataKey: "informer"] = .string(name)
        self.logger = logger
        store = Store(indexes: indexes, decodedObjects: limits.decodedObjects, decode: decode)
        metrics = InformerMetrics(informer: name, metrics: factory)
        metrics.publish(to: factory) { [weak self] in self.map { ($0.store.count, $0) } }
    }

    /// Whether the store has been complete once.
    public var hasSynced: Bool { synced.isReached }

    /// Returns when `hasSynced`; `false` if the task is cancelled first.
    public func waitUntilSynced() async -> Bool {
        await synced.wait()
    }

    /// How long ago the server last confirmed the cache, by a complete list, an event, a bookmark or an answer to
    /// a question; `nil` before the first. A paged list confirms the time when it began, a streaming list the time when it was complete.
    public var sinceLastContact: Duration? {
        lastContact.withLock { $0 }.map { clock.now - $0 }
    }

    /// Calls `handler` for every change, in order, after the store has applied it. Existing objects come first, as
    /// added.
    ///
    /// Handlers run one after the other and block the informer, but not readers of the store: add a key to a queue and
    /// return. A handler must not add handlers.
    public func onChange(_ handler: @escaping @Sendable (Change<Object>) -> Void) {
        add(Handler(handler))
    }

    /// Every change from now on; existing objects come first, as added.
    ///
    /// The buffer has no limit, because a dropped change would be a state that the reader never sees. A slow reader
    /// should put keys from `onChange` into a work queue, where each key waits only once. Buffered objects are not
    /// decoded.
    public func changes() -> AsyncStream<Change<Object>> {
        let (stream, continuation) = AsyncStream.makeStream(of: Change<Object>.self)
        let handler = Handler<Object> { continuation.yield($0) }
        continuation.onTermination = { _ in handler.end() }
        add(handler)
        return stream
    }

    /// Follows the collection until the task is cancelled or the service group shuts down.
    public func run() async {
        isRunning.store(true, ordering: .relaxed)
        defer { isRunning.store(false, ordering: .relaxed) }
        await runUntilShutdown(source)
    }

    /// Whether the informer has synced and is still running.
    var isFollowing: Bool { hasSynced && isRunning.load(ordering: .relaxed) }

    /// All objects, at a time when every handler has finished with them.
    var deliveredObjects: [CachedObject<Object>] { handlers.withLock { _ in store.objects } }

    private func runUntilShutdown(_ source: some ObjectSource) async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                if let metadata = source.metadataSource { group.addTask { await self.confirmWhileQuiet(by: metadata) } }
                await self.follow(source)
                group.cancelAll()
            }
        }
    }

    private func add(_ handler: Handler<Object>) {
        handlers.withLock { handlers in
            for object in store.objects { handler.handle(.added(object)) }
            handlers.append(handler)
        }
    }

    func markContact(at instant: Duration) {
        lastContact.withLock { $0 = max($0 ?? instant, instant) }
    }

    /// Replaces the content of the store by the collected list.
    func replace(confirmedAt instant: Duration) {
        metrics.countRelist()
        deliver { store.commitReplacement() }
        markContact(at: instant)
        if !synced.isReached {
            logger.debug("synced", metadata: ["objects": "\(store.count)"])
            synced.reach()
        }
    }

    func apply(_ object: CachedObject<Object>) {
        deliver { store.apply(object) }
    }

    func delete(_ object: CachedObject<Object>) {
        deliver { store.delete(object) }
    }

    private func deliver(_ change: () -> [Change<Object>]) {
        handlers.withLock { handlers in
            handlers.removeAll { $0.hasEnded }
            for change in change() {
                for handler in handlers { handler.handle(change) }
            }
        }
    }
}

/// A change handler that can be ended.
private final class Handler<Object: Sendable>: Sendable {
    private let body: @Sendable (Change<Object>) -> Void
    private let ended = Atomic(false)

    init(_ body: @escaping @Sendable (Change<Object>) -> Void) { self.body = body }

    var hasEnded: Bool { ended.load(ordering: .relaxed) }

    /// From any thread, also inside a handler.
    func end() { ended.store(true, ordering: .relaxed) }

    func handle(_ change: Change<Object>) { body(change) }
}
