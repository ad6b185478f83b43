import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import ServiceLifecycle
import Summaries
import Synchronization

/// Keeps the list of what is stuck, and publishes it as gauges and to listeners.
///
/// It runs in every process. Its observations read only memory, and use neither a work queue nor the admission lock. So
/// it still reports when the leader, the API server or the reconcilers do not work.
final class HealthMonitor: Sendable {
    typealias Listener = @Sendable (_ report: ControllerReport, _ changed: Set<StuckItem>) -> Void

    private struct State {
        var machine = HealthMachine()
        var listeners: [Listener] = []
        var hasLostCertificate: @Sendable () -> Bool = { false }
        var trust: @Sendable () -> TrustBasis = { .unverified }
        var webhooks: WebhookHealth = WebhookHealth()
        var answers: AnswerCounts = AnswerCounts()
        var lostHalts: LostHalts = LostHalts()
        var loggedHalts: [String] = []
    }

    private let cluster: ClusterCache
    private let leadership: Leadership?
    private let journal: Journal?
    private let probe: WebhookProbe?
    private let now: @Sendable () -> Timestamp
    private let metrics: InterlockMetrics
    private let logger: Logger
    private let period: Duration
    // A mutex: the monitor's task writes it, and the notifications read it.
    private let state = Mutex(State())

    /// - Parameter probe: nil tests no webhook.
    init(context: ControllerContext, leadership: Leadership?, journal: Journal?, probe: WebhookProbe?, period: Duration)
    {
        (cluster, now, metrics, logger) = (context.cluster, context.now, context.metrics, context.logger)
        (self.leadership, self.journal, self.probe, self.period) = (leadership, journal, probe, period)
        metrics.publishClock(now)
        metrics.publishAnswers()
        journal?.terms.onStart { [weak self] lost in
            self?.noteRestore(ofHalts: lost, at: context.now())
            self?.publish(changed: [])
        }
    }

    /// The most urgent first.
    var stuck: [StuckItem] { state.withLock { $0.machine.stuck } }

    /// Calls `listener` after each observation, with the items that have appeared or disappeared.
    func onObservation(_ listener: @escaping Listener) { state.withLock { $0.listeners.append(listener) } }

    func watchCertificate(isLost: @escaping @Sendable () -> Bool) { state.withLock { $0.hasLostCertificate = isLost } }

    func watch(trust: @escaping @Sendable () -> TrustBasis) { state.withLock { $0.trust = trust } }

    func count(_ answer: AnswerKind) {
        metrics.count(answer)
        state.withLock { $0.answers.add(answer) }
    }

    /// - Parameter policies: those that halted before the cluster was restored.
    func noteRestore(ofHalts policies: [String], at time: Timestamp) {
        state.withLock { $0.lostHalts.add(policies, at: time) }
    }

    func run() async {
        await cancelWhenGracefulShutdown { [self] in
            await withDiscardingTaskGroup { group in
                group.addTask { await self.probeRegularly() }
                group.addTask { await self.observeRegularly() }
            }
        }
    }

    private func observeRegularly() async {
        let start = ContinuousClock.now
        var pools = PoolMetrics(factory: metrics.factory)
        while true {
            observe(uptime: .now - start)
            let shown = cluster.pools.store.objects.sorted { $0.key < $1.key }.prefix(PoolMetrics.mostPools)
            pools.record(shown.compactMap(\.value))
            do { try await Task.sleep(for: period) } catch { return }
        }
    }

    private func probeRegularly() async {
        guard var probe else { return }
        for cache in cluster.caches where await !cache.waitUntilSynced() { return }
        var failures: Int = 0
        while true {
            let found: WebhookHealth = await probe.look()
            if Task.isCancelled { return }
            state.withLock { $0.webhooks = found }
            metrics.record(found)
            publish(changed: [])
            failures = found.faults.isEmpty ? 0 : failures + 1
            // Sooner after the first failures, so that two observations do not see the same one. Not for longer, or the
            // probes would look like an API server that fails.
            do { try await Task.sleep(for: (1...6).contains(failures) ? period / 3 : period) } catch { return }
        }
    }

    /// The halts are compared only with caches that have been read since the restore.
    private func hasLostHalt(at now: Timestamp) -> Bool {
        guard cluster.policies.hasSynced else { return false }
        let halted: Set<String> = cluster.haltedPolicies
        let (lost, isNews) = state.withLock { state in
            let lost: [String] = state.lostHalts.remaining(halted: halted, at: now)
            defer { state.loggedHalts = lost }
            return (lost, !lost.isEmpty && lost != state.loggedHalts)
        }
        if isNews {
            logger.error(
                "a restore of the cluster has ended a halt; run interlock halt if it is still needed",
                metadata: ["policies": "\(lost.joined(separator: ", "))"])
        }
        return !lost.isEmpty
    }

    private func publish(changed: Set<StuckItem>) {
        var (report, webhooks, listeners) = state.withLock { ($0.machine.report, $0.webhooks, $0.listeners) }
        report.writeGuard = webhooks.writeGuard
        report.hasUnprobedWebhook = webhooks.writes == .unknown || webhooks.stamps == .unknown
        report.journal = journal?.measure()
        for listener in listeners { listener(report, changed) }
    }

    private func observe(uptime: Duration) {
        let cacheProblem = leadership?.obstacle ?? cluster.notReadyReason()
        var observation = HealthMachine.Observation(now: now(), uptime: uptime)
        observation.isLeading = leadership?.holdsLock ?? true
        observation.areCachesUsable = cacheProblem == nil
        observation.reconciles = leadership?.reconciles
        observation.hasLostCertificate = state.withLock { $0.hasLostCertificate }()
        observation.objects =
            stuck(in: cluster.tasks, at: observation.now) + stuck(in: cluster.pools, at: observation.now)
            + stuck(in: cluster.agents, at: observation.now)
        observation.objects += cluster.workloadLeases.compactMap { [now = observation.now] in StuckItem($0, at: now) }
        observation.reported = (journal?.faults ?? []) + (hasLostHalt(at: observation.now) ? [.haltLost] : [])
        var unread: [String] = cluster.workloads.unread.filter { $0.hasLasted(period, at: observation.now) }.map(
            \.message)
        let basis: TrustBasis = state.withLock { $0.trust }()
        if basis.unread == .late, case .none(let reason) = basis.trust { unread.append(reason) }
        if !unread.isEmpty { observation.reported.append(.kindUnreadable) }
        let (before, after) = state.withLock { state in
            let before = state.machine.stuck
            observation.reported += state.webhooks.faults
            (observation.answers, state.answers) = (state.answers, AnswerCounts())
            state.machine.observe(observation)
            return (before, state.machine.stuck)
        }
        metrics.record(after, at: observation.now)
        let problems: [String] = [cacheProblem].compactMap(\.self) + unread.prefix(10)
        if observation.isLeading {
            log(after, after: before, cacheProblem: problems.isEmpty ? nil : problems.joined(separator: "; "))
        }
        publish(changed: Set(before).symmetricDifference(after))
    }

    private func stuck<Resource: CustomResource>(in informer: Informer<Resource>, at now: Timestamp) -> [StuckItem] {
        informer.store.objects.flatMap {
            StuckItem.all(of: $0.document, kind: Resource.kind, at: now, isTerminating: cluster.isTerminating)
        }
    }

    /// One line when a reason first appears, however many objects have it.
    private func log(_ items: [StuckItem], after before: [StuckItem], cacheProblem: String?) {
        var known = Set(before.map(\.reason))
        for item in items where known.insert(item.reason).inserted {
            var metadata: Logger.Metadata = ["reason": "\(item.reason.rawValue)", "detail": "\(item.sentence)"]
            metadata["caches"] = cacheProblem.map { "\($0)" }
            logger.warning("an operation is stuck; run interlock doctor for details", metadata: metadata)
        }
    }
}
