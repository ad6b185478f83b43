import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Metrics
import ServiceLifecycle

/// Interlock's controller: all reconcilers and their caches.
///
/// Of several processes, one works at a time, or one on each shard (`ControllerElection`, `ShardMap`). One process
/// makes all admissions, one after the other, so that two changes never use the same part of a budget. Admissions are stored
/// in the API server, so the process can be stopped at any time.
public final class InterlockController: Service {
    let cluster: ClusterCache
    let controllers: Controllers
    /// Nil without leader election.
    let leadership: Leadership?
    let clock: any Clock<Duration>
    let logger: Logger
    private let events: EventRecorder
    let escalations: Escalations
    let health: HealthMonitor
    let capacity: ProviderCache
    let writes: WriteEndpoint
    let workloads: WorkloadWatcher
    let journal: Journal?
    private let verdicts: VerdictRecorder?
    let observer: WriteObserver?
    let now: @Sendable () -> Timestamp
    private let traces: TraceExporter?
    /// Takes the spans of agents; fails if it cannot listen. Runs beside the controller.
    public let spanReceiver: (any Service)?
    private let schedules: Informer<ScheduledTask>
    /// Nil if approvals are trusted without proof, or no policies are expected.
    private let monitor: AdmissionPolicyMonitor?

    /// - Parameters:
    ///   - access: the client for everything except watches.
    ///   - sources: creates the caches.
    ///   - events: receives the events.
    ///   - clock: for delays.
    ///   - now: the time of day. Tests replace both, so that they need not wait.
    public convenience init(
        access: any ClusterClient, sources: any InformerFactory, events sink: any EventSink,
        configuration: Configuration = Configuration(), clock: any Clock<Duration> = ContinuousClock(),
        now: @escaping @Sendable () -> Timestamp = { .systemNow() },
        logger: Logger = Logger(label: "interlock.controller"),
        metrics factory: any MetricsFactory = MetricsSystem.factory
    ) {
        self.init(
            access: access, own: access, sources: sources, events: sink, leadership: nil, configuration: configuration,
            clock: clock, now: now, logger: logger, metrics: factory)
    }

    /// - Parameter own: the client for writes that every process makes, even when it is not the leader.
    init(
        access: any ClusterClient, own: any ClusterClient, sources: any InformerFactory, events sink: any EventSink,
        leadership: Leadership?,
        configuration: Configuration, clock: any Clock<Duration>, now: @escaping @Sendable () -> Timestamp,
        logger: Logger, metrics factory: any MetricsFactory
    ) {
        self.logger = logger
        self.clock = clock
        self.now = now
        self.leadership = leadership
        cluster = ClusterCache(
            sources: sources, staleAfter: configuration.staleAfter, namespace: configuration.namespace,
            deletedPolicies: DeletedPolicies(settlingTime: configuration.policySettlingTime, now: now))
        events = EventRecorder(
            sink: sink, controller: "interlock.dev/controller", instance: configuration.instance, clock: clock,
            time: now,
            logger: logger, metrics: factory)
        let monitor = configuration.admissionSettings.map {
            AdmissionPolicyMonitor($0, sources: sources, clock: clock, logger: logger, metrics: factory)
        }
        self.monitor = monitor
        capacity = ProviderCache(
            sources: sources, staleAfter: configuration.staleAfter, clock: clock, logger: logger)
        var context = ControllerContext(
            client: access, cluster: cluster, now: now, events: events, metrics: InterlockMetrics(factory: factory),
            logger: logger)
        // Like the other caches, it follows the cluster also while this process does not lead.
        let reading = ControllerContext(
            client: own, cluster: cluster, now: now, events: events, metrics: context.metrics, logger: logger)
        workloads = WorkloadWatcher(context: reading, sources: sources, clock: clock)
        context.clusterName = configuration.clusterName
        if configuration.recordsVerdicts { context.verdicts = VerdictQueue() }
        verdicts = context.verdicts.map { VerdictRecorder($0, client: own, now: now, logger: logger) }
        let acts = JournalQueue()
        if configuration.journal != nil { context.journal = acts }
        journal = configuration.journal.map { [context] settings in
            Journal(
                settings, acts, context: context, heads: own, instance: configuration.instance,
                namespace: configuration.namespace, seenRestore: configuration.seenRestore, clock: clock)
        }
        traces = configuration.traces.map { [cluster] in
            TraceExporter($0, tasks: cluster.tasks, leadership: leadership, now: now, clock: clock, logger: logger)
        }
        schedules = sources.informer(ScheduledTask.kind, labelled: nil, indexes: []) { json throws(DecodingFailure) in
            try ScheduledTask(json: json)
        }
        var services = ControllerServices(
            context: context, capacity: capacity, monitor: monitor, configuration: configuration, clock: clock)
        services.schedules = schedules
        spanReceiver = configuration.spans.map { [approvals = services.approvals] settings in
            AgentCallReceiver(
                settings, approvals: approvals, client: own, instance: configuration.instance, clock: clock)
        }
        let probe = WebhookProbe(
            context: reading, reviewer: services.reviewer, namespace: configuration.namespace,
            agentGroups: services.agentGroups)
        health = HealthMonitor(
            context: context, leadership: leadership, journal: journal,
            probe: configuration.probesWebhooks ? probe : nil, period: configuration.healthPeriod)
        health.watch(trust: services.trust)
        if let seen = configuration.seenRestore { health.noteRestore(ofHalts: seen.halts, at: seen.at) }
        escalations = Escalations(
            context: context,
            source: EscalationSource(
                context: context, approvals: services.approvals, admission: services.admission,
                namespace: configuration.namespace, stuck: { [weak health] in health?.stuck ?? [] }),
            configuration: configuration.escalations, clock: clock, isOnlyProcess: leadership == nil)
        services.owesNotification = { [escalations] in escalations.maySend(about: .task($0), uid: $1) }
        observer = context.verdicts.map { [services] in
            WriteObserver($0, context: services.context, lock: services.lock, leadership: leadership)
        }
        writes = WriteEndpoint(
            services: services, own: reading.client, leadership: leadership, health: health,
            configuration: configuration, clock: ContinuousClock())
        controllers = Controllers(
            services: services, admission: monitor, leadership: leadership, configuration: configuration,
            clock: clock, logger: logger, factory: factory)
        controllers.connect(to: cluster)
        controllers.connect(to: schedules, cluster)
        controllers.connect(to: capacity, cluster)
        escalations.watch(cluster)
        services.context.orphanedRegressions.onChange { [weak escalations] in
            escalations?.check(.controller, uid: EscalationSubject.controllerUID)
        }
        health.onObservation { [escalations] _, changed in escalations.check(stuck: changed) }
        // Connect this after the notifications, which must see a change before its task is deleted.
        controllers.connectRetention(cluster)
        if let monitor {
            monitor.onChange { [escalations] _ in escalations.checkAdmissionPolicies() }
            controllers.connect(to: monitor, cluster, schedules: schedules)
        }
        if configuration.trustsUnverifiedApprovals {
            logger.warning(
                "approvals count without verification of their author; any user who can write an annotation can approve"
            )
        }
    }

    /// The caches, for health checks.
    public var caches: [any Syncing] { cluster.caches }

    /// All cached objects, for tests and debugging. Costs time and memory for all of them.
    public var cachedObjects: [CachedCollection] {
        // The cache of signers has only texts of ConfigMaps, and not whole objects.
        cluster.registered.filter { $0.label != InterlockKey.allowedSigners }
            .map { $0.contents() }
    }

    /// Why approvals do not count now, and what to do; nil if they count. For health checks: the controller still
    /// admits changes that need no approval.
    public var approvalProblem: String? {
        guard case .none(let reason)? = monitor?.trustBasis.trust else { return nil }
        return reason
    }

    /// Whether pods, nodes and workloads are still being listed for the first time. For the readiness check.
    package var isLoadingWorkloads: Bool { cluster.workloads.isLoading }

    /// Why this process has never found the admission policies of its version; nil once it has. A rolling update waits
    /// for this. It must not wait for `approvalProblem`, which only a leader of the new version can clear.
    public var installationProblem: String? { monitor?.installationProblem }

    /// Returns when every cache is complete, or `false` if the task is cancelled before.
    public func waitUntilSynced() async -> Bool {
        for cache in cluster.caches where await !cache.waitUntilSynced() { return false }
        return true
    }

    /// Runs until the service group shuts down or the task is cancelled.
    public func run() async {
        // Not a child task: the journal must outlast everything that adds to it, however the controller is stopped.
        let recording: Task<Void, Never>? = journal.map { journal in Task { await journal.run() } }
        let storing: Task<Void, any Error>? = verdicts.map { verdicts in Task { try await verdicts.run() } }
        // Detached from a graceful shutdown, during which reconciles and reviews finish and still record events.
        let reporting: Task<Void, Never> = Task.detached { [events] in await events.run() }
        await withDiscardingTaskGroup { group in
            group.addTask { await self.cluster.run() }
            group.addTask { await self.capacity.run() }
            group.addTask { await self.workloads.run() }
            group.addTask { await self.schedules.run() }
            group.addTask { await self.escalations.run() }
            group.addTask { await self.health.run() }
            if let monitor { group.addTask { await monitor.run() } }
            if let journal, leadership == nil {
                group.addTask { if await self.waitUntilSynced() { await journal.beginTerm(admits: true) } }
            }
            if let traces { group.addTask { await traces.run() } }
            group.addTask { await self.writes.run() }
            if let observer { group.addTask { await observer.run() } }
            for controller in controllers.all { group.addTask { await controller.run() } }
        }
        events.finish()
        recording?.cancel()
        storing?.cancel()
        await recording?.value
        await finishJournal()
        _ = await storing?.result
        if let verdicts { _ = await Waiting.atMost(.seconds(2)) { await verdicts.flush() } }
        await withTaskCancellationHandler {
            await reporting.value
        } onCancel: {
            reporting.cancel()
        }
    }

    /// Records what remains. The webhook answers a little longer than the controller runs, so call it again after that.
    package func finishJournal() async { await journal?.finish() }
}
