import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import ServiceLifecycle
import Summaries
import Synchronization

/// Keeps the list of what is stuck, and publishes it as gauges and to listeners.
///
/// It runs in every process, reads only memory, and uses neither a work queue nor the admission lock. So it still
/// reports when the leader, the API server or the reconcilers do not work.
final class HealthMonitor: Sendable {
    typealias Listener = @Sendable (_ report: ControllerReport, _ changed: Set<StuckItem>) -> Void

    private struct State {
        var machine = HealthMachine()
        var listeners: [Listener] = []
        var hasLostCertificate: @Sendable () -> Bool = { false }
    }

    private let cluster: ClusterCache
    private let leadership: Leadership?
    private let journal: Journal?
    private let now: @Sendable () -> Timestamp
    private let metrics: InterlockMetrics
    private let logger: Logger
    private let period: Duration
    // A mutex: the monitor's task writes it, and the notifications read it.
    private let state = Mutex(State())

    init(context: ControllerContext, leadership: Leadership?, journal: Journal?, period: Duration) {
        (cluster, now, metrics, logger) = (context.cluster, context.now, context.metrics, context.logger)
        (self.leadership, self.journal, self.period) = (leadership, journal, period)
        metrics.publishClock(now)
    }

    /// The most urgent first.
    var stuck: [StuckItem] { state.withLock { $0.machine.stuck } }

    /// Calls `listener` after each observation, with the items that have appeared or disappeared.
    func onObservation(_ listener: @escaping Listener) { state.withLock { $0.listeners.append(listener) } }

    func watchCertificate(isLost: @escaping @Sendable () -> Bool) { state.withLock { $0.hasLostCertificate = isLost } }

    func run() async {
        let start = ContinuousClock.now
        await cancelWhenGracefulShutdown { [self] in
            var pools = PoolMetrics(factory: metrics.factory)
            while true {
                observe(uptime: .now - start)
                let shown = cluster.pools.store.objects.sorted { $0.key < $1.key }.prefix(PoolMetrics.mostPools)
                pools.record(shown.compactMap(\.value))
                do { try await Task.sleep(for: period) } catch { return }
            }
        }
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
        let (before, machine, listeners) = state.withLock { state in
            let before = state.machine.stuck
            state.machine.observe(observation)
            return (before, state.machine, state.listeners)
        }
        var report = machine.report
        report.journalVolume = journal?.measure()
        metrics.record(machine.stuck, at: observation.now)
        if observation.isLeading { log(machine.stuck, after: before, cacheProblem: cacheProblem) }
        let changed = Set(before).symmetricDifference(machine.stuck)
        for listener in listeners { listener(report, changed) }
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
