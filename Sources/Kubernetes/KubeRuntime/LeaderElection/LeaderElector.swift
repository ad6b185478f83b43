import KubeClient
import KubeCore
import Logging
import Metrics
import ServiceLifecycle
import Synchronization

/// Takes part in the election for one lease while it runs.
///
/// A process that loses the lease keeps running: writes of the term are refused at once, and its work is cancelled.
/// When all work has returned, the process is a candidate again, with warm caches. If the work does not return within
/// the limit, `run` throws, and the process must end.
public final class LeaderElector: Service {
    public struct Configuration: Sendable {
        public var lease: ObjectKey
        /// Identifies this process; must be unique. See `ElectionIdentity`.
        public var identity: String
        public var times: ElectionTimes
        /// How long the work of a lost term may take to return.
        public var drainLimit: Duration

        public init(
            lease: ObjectKey, identity: String, times: ElectionTimes = ElectionTimes(),
            drainLimit: Duration = .seconds(20)
        ) {
            self.lease = lease
            self.identity = identity
            self.times = times
            self.drainLimit = drainLimit
        }
    }

    struct State {
        var machine: ElectionMachine
        var term: LeaderTerm?
        var terms = 0
        var isStopping = false
        var lastStep: Duration
    }

    let configuration: Configuration
    let clock: RuntimeClock
    let logger: Logger
    let metrics: ElectionMetrics
    // A mutex: shutdown handlers and health checks read it; only `run` changes the machine.
    let state: Mutex<State>
    let wakeup = Wakeup()
    private let leases: LeaseClient
    private let time: @Sendable () -> Timestamp
    private let shares: ElectionShares?

    /// - Parameters:
    ///   - shares: connects the elections of this process, if leases are shared among processes.
    ///   - client: for the lease alone, so that nothing else delays a renewal. It must not have a fence, and needs no
    ///     retries.
    ///   - clock: must continue while the machine sleeps and while the process is stopped; otherwise a stopped process
    ///     could take an old term for a valid one. `ContinuousClock` does (CLOCK_BOOTTIME on Linux).
    ///   - time: the time of day, written into the lease for people.
    public init(
        _ configuration: Configuration, client: APIClient, sharing shares: ElectionShares? = nil,
        clock: any Clock<Duration> = ContinuousClock(),
        time: @escaping @Sendable () -> Timestamp = { .systemNow() },
        logger: Logger = Logger(label: "interlock.election"),
        metrics factory: any MetricsFactory = MetricsSystem.factory
    ) {
        self.configuration = configuration
        self.clock = RuntimeClock(clock)
        self.time = time
        self.shares = shares
        leases = LeaseClient(client: client, lease: configuration.lease)
        var logger = logger
        logger[metadataKey: "lease"] = "\(configuration.lease)"
        logger[metadataKey: "identity"] = .string(configuration.identity)
        self.logger = logger
        metrics = ElectionMetrics(name: configuration.lease.name, factory: factory)
        state = Mutex(
            State(
                machine: ElectionMachine(
                    identity: configuration.identity, times: configuration.times, lease: configuration.lease),
                lastStep: self.clock.now))
    }

    /// The current term; nil if this process does not lead.
    public var term: LeaderTerm? { state.withLock { $0.term }.flatMap { $0.isValid ? $0 : nil } }

    /// The last seen holder of the lease; nil if it has none.
    public var holder: String? { state.withLock { $0.machine.holder } }

    /// Set once the lease has gone back to an earlier version. A leader renews it every few seconds, so this shows the
    /// restore of an etcd snapshot with the first answer after it.
    package var signOfRestore: String? {
        state.withLock { $0.machine.signOfRestore }.map { "lease \(configuration.lease): \($0)" }
    }

    /// Sets an annotation that is written with each acquisition and renewal.
    ///
    /// - Parameter value: gets the identity of this process.
    package func annotate(_ key: String, with value: (String) -> String) {
        let text = value(configuration.identity)
        state.withLock { $0.machine.annotations[key] = text }
    }

    /// Whether some process leads, as far as this process has seen.
    public var isHeld: Bool {
        let now = clock.now
        return state.withLock { $0.machine.isHeld(now: now) }
    }

    /// Runs the election until the service group shuts down, then releases the lease. If the task is cancelled, the
    /// lease expires.
    ///
    /// `begin` runs at the start of each term, as its work: it is cancelled when the term is lost, and should return
    /// when the term is closing.
    public func run(leading begin: @escaping @Sendable (LeaderTerm) async -> Void) async throws {
        if let reason = configuration.times.problem { throw LeadershipError.unusable(reason) }
        try await withGracefulShutdownHandler {
            try await withThrowingDiscardingTaskGroup { group in
                try await self.campaign { term in
                    group.addTask { try? await term.perform { await begin(term) } }
                }
            }
        } onGracefulShutdown: { [self] in
            state.withLock { $0.isStopping = true }
            wakeup.ring()
        }
    }

    public func run() async throws { try await run { _ in } }

    private func campaign(_ began: (LeaderTerm) -> Void) async throws {
        shares?.join(configuration.lease, wakeup: wakeup)
        defer {
            state.withLock { $0.term }?.end("this process left the election")
            shares?.settle(configuration.lease, isLeading: false)
        }
        var lastError: String?
        while !Task.isCancelled {
            let now = clock.now
            leaveIfDrained(now: now)
            switch nextStep(now: now) {
            case .finished: return
            case .lost(let loss): try await lost(loss)
            case .wait(let instant): await wakeup.sleep(until: instant, clock: clock)
            case .send(let request):
                let (answer, effect) = await ask(request)
                if answer.error != lastError, let text = answer.error {
                    logger.warning("the lease cannot be read or written", metadata: ["error": .string(text)])
                }
                lastError = answer.error
                if let effect { try await handle(effect, began) }
                shares?.settle(configuration.lease, isLeading: state.withLock { $0.machine.isLeading })
            }
        }
    }

    private func nextStep(now: Duration) -> ElectionMachine.Step {
        func step(_ others: Int) -> ElectionMachine.Step {
            state.withLock { state in
                state.lastStep = now
                return state.machine.next(now: now, time: time(), unit: .random(in: 0..<1), others: others)
            }
        }
        return shares?.next(configuration.lease, step) ?? step(0)
    }

    /// Sends one request, with a time limit that leaves time for another.
    private func ask(
        _ request: ElectionMachine.Request
    ) async -> ((ElectionMachine.Answer, error: String?), ElectionMachine.Effect?) {
        let end = clock.now + configuration.times.requestLimit
        let limit = state.withLock { $0.machine.validUntil }.map { min($0, end) } ?? end
        let answer = await withTaskGroup(of: (ElectionMachine.Answer, error: String?).self) { group in
            group.addTask { await self.leases.send(request) }
            group.addTask {
                try? await self.clock.sleep(until: limit)
                return (.failed, "the API server did not answer in time")
            }
            let first = await group.next() ?? (.failed, nil)
            group.cancelAll()
            return first
        }
        let now = clock.now
        let effect = state.withLock { state in
            let effect = state.machine.received(answer.0, now: now, unit: .random(in: 0..<1))
            if effect == .renewed, let until = state.machine.validUntil { state.term?.extend(until: until) }
            return effect
        }
        return (answer, effect)
    }
}

extension LeaderElector {
    private func handle(_ effect: ElectionMachine.Effect, _ began: (LeaderTerm) -> Void) async throws {
        switch effect {
        case .acquired: acquired(began)
        case .renewed: logger.debug("renewed")
        case .lost(let loss): try await lost(loss)
        case .released: logger.notice("released the lease; another process can take over immediately")
        case .slowPath: metrics.countSlowPath()
        case .held(let holder): logger.notice("another process leads", metadata: ["leader": .string(holder)])
        case .created:
            let wait = configuration.times.leaseDuration.components.seconds
            logger.notice(
                "there was no lease; this process created one and waits \(wait) s until a possible earlier leader has stopped"
            )
        }
    }

    private func acquired(_ began: (LeaderTerm) -> Void) {
        let term = state.withLock { state -> LeaderTerm? in
            guard let until = state.machine.validUntil else { return nil }
            state.terms += 1
            let term = LeaderTerm(
                lease: configuration.lease, number: state.terms, validUntil: until, clock: clock,
                onDrained: { [wakeup] in wakeup.ring() })
            state.term = term
            return term
        }
        guard let term else { return }
        metrics.report(isLeading: true)
        logger.notice("this process leads", metadata: ["term": "\(term.number)"])
        began(term)
    }

    /// Ends the term and waits for its work. Only then can a new term begin.
    private func lost(_ loss: ElectionMachine.Loss) async throws {
        let term = state.withLock { state in
            defer { state.term = nil }
            return state.term
        }
        shares?.settle(configuration.lease, isLeading: false)
        guard let term else { return }
        term.end("this process no longer leads: \(loss.message(lease: configuration.lease))")
        metrics.report(isLeading: false)
        logger.warning(
            "this process no longer leads", metadata: ["reason": .string(loss.message(lease: configuration.lease))])
        let end = clock.now + configuration.drainLimit
        // No renewal is needed meanwhile: this process has lost the lease.
        while !term.isDrained {
            guard clock.now < end, !Task.isCancelled else {
                throw LeadershipError.stillRunning(configuration.lease, configuration.drainLimit)
            }
            state.withLock { $0.lastStep = clock.now }
            await wakeup.sleep(until: end, clock: clock)
        }
    }

    /// During shutdown: closes the term, and releases the lease when its work has ended.
    private func leaveIfDrained(now: Duration) {
        let (isStopping, term) = state.withLock { ($0.isStopping, $0.term) }
        guard isStopping else { return }
        if let term {
            term.close()
            guard term.isDrained else { return }
            term.end("this process released lease \(configuration.lease)")
            metrics.report(isLeading: false)
        }
        let isSettled = term?.isSettled(within: configuration.times.leaseDuration) ?? true
        state.withLock { state in
            state.term = nil
            if isSettled { state.machine.leave(now: now) } else { state.machine.abandon(now: now) }
        }
        if !isSettled {
            logger.notice("the lease expires instead of being released, because a write may still be running")
        }
    }
}

extension ElectionMachine.Loss {
    func message(lease: ObjectKey) -> String {
        switch self {
        case .expired: "lease \(lease) could not be renewed in time"
        case .taken(let other): "lease \(lease) was taken by \(other)"
        case .vacated: "lease \(lease) has no holder any more"
        case .deleted: "lease \(lease) was deleted"
        }
    }
}
