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
    private struct Progress {
        var lastContact: Duration?
        var position = ""
        var interruptions = 0
        /// How many of the interruptions came before the last list or comparison.
        var checkedInterruptions = 0
        var isRelisting = false
        /// Whether the store is known to be wrong until that list is complete.
        var isContradicted = false
        var signOfRestore: String?
        /// Ends the current run of the reflector.
        var restart = SyncState()
    }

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
    private let progress = Mutex(Progress())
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
    /// a question; `nil` before the first, and while a cache that contradicts the server is listed again. A paged list
    /// confirms the time when it began, a streaming list the time when it was complete.
    public var sinceLastContact: Duration? {
        progress.withLock { $0.isContradicted ? nil : $0.lastContact }.map { clock.now - $0 }
    }

    package var signOfRestore: String? { progress.withLock { $0.signOfRestore }.map { "\(name): \($0)" } }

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
    public func changes() -> AsyncStream<Change<Object>> { stream(subscribing: add) }

    /// The same without the existing objects.
    func laterChanges() -> AsyncStream<Change<Object>> {
        stream { handler in
            handlers.withLock { handlers in
                handlers.removeAll { $0.hasEnded }
                handlers.append(handler)
            }
        }
    }

    private func stream(subscribing add: (Handler<Object>) -> Void) -> AsyncStream<Change<Object>> {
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

    /// Returns when the handlers have finished with all that the store has shown so far. The caller must hold no lock that a
    /// handler takes.
    package func waitForHandlers() { handlers.withLock { _ in } }

    private func runUntilShutdown(_ source: some ObjectSource) async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                if source.metadataSource != nil { group.addTask { await self.confirmWhileInDoubt() } }
                while !Task.isCancelled { await self.followUntilRestart(source) }
            }
        }
    }

    private func followUntilRestart(_ source: some ObjectSource) async {
        let restart = SyncState()
        progress.withLock { $0.restart = restart }
        await withTaskGroup(of: Void.self) { group in
            group.addTask { await self.follow(source) }
            group.addTask { _ = await restart.wait() }
            await group.next()
            group.cancelAll()
        }
    }

    private func add(_ handler: Handler<Object>) {
        handlers.withLock { handlers in
            for object in store.objects { handler.handle(.added(object)) }
            handlers.append(handler)
        }
    }

    /// The resource version up to which the store has every change.
    var position: String { progress.withLock { $0.position } }
    var isRelisting: Bool { progress.withLock { $0.isRelisting } }
    var interruptions: Int { progress.withLock { $0.interruptions } }
    var wasInterrupted: Bool { progress.withLock { $0.interruptions > $0.checkedInterruptions } }

    func markInterrupted() { progress.withLock { $0.interruptions += 1 } }

    /// Call it after the store has applied the changes up to `version`.
    func markContact(at instant: Duration, version: String) {
        progress.withLock { progress in
            progress.lastContact = max(progress.lastContact ?? instant, instant)
            if !version.isEmpty { progress.position = version }
        }
    }

    func markConfirmed(at instant: Duration, after interruptions: Int) {
        progress.withLock { progress in
            progress.lastContact = max(progress.lastContact ?? instant, instant)
            progress.checkedInterruptions = max(progress.checkedInterruptions, interruptions)
        }
    }

    /// Ends the watch and lists the collection again, unless an earlier call has already begun that list.
    func relist(contradiction: String?) {
        let restart: SyncState? = progress.withLock { progress in
            progress.signOfRestore = progress.signOfRestore ?? contradiction
            if contradiction != nil { progress.isContradicted = true }
            defer { progress.isRelisting = true }
            return progress.isRelisting ? nil : progress.restart
        }
        restart?.reach()
    }

    /// Replaces the content of the store by the collected list.
    func replace(confirmedAt instant: Duration, version: String) {
        metrics.countRelist()
        let earlier = position
        deliver {
            let changes = store.commitReplacement()
            let sign = Self.signOfRestore(in: changes, listedAt: version, after: earlier)
            progress.withLock { progress in
                progress.signOfRestore = progress.signOfRestore ?? sign
                progress.checkedInterruptions = progress.interruptions
            }
            return changes
        }
        markContact(at: instant, version: version)
        progress.withLock { ($0.isRelisting, $0.isContradicted) = (false, false) }
        if !synced.isReached {
            logger.debug("synced", metadata: ["objects": "\(store.count)"])
            synced.reach()
        }
    }

    /// A restore with a bumped revision raises the version of the list, but not those of its objects.
    private static func signOfRestore(
        in changes: [Change<Object>], listedAt version: String, after position: String
    ) -> String? {
        for case .updated(let old, let new) in changes {
            if let sign = ResourceVersion.regression(from: old.resourceVersion, to: new.resourceVersion) {
                return "\(new.key): \(sign)"
            }
        }
        return ResourceVersion.regression(from: position, to: version)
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
