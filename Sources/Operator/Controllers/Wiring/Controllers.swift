import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Metrics

/// One controller for each kind of object, made and registered in one place.
struct Controllers: Sendable {
    let tasks: Controller
    let pools: Controller
    let agents: Controller
    let policies: Controller
    let policyRecord: Controller
    let revisionRecord: Controller
    /// Merges the field managers that tasks of earlier releases have left.
    let fieldManagers: Controller
    let prices: Controller
    let ledgers: Controller
    let schedules: Controller
    /// Scales down pools whose GPUs are idle.
    let idleness: Controller
    /// Measures grants, and ends the leases of workloads.
    let workloadLeases: Controller
    /// Deletes ended tasks.
    let retention: Controller
    /// Report provider objects that no pool manages, one controller for each kind.
    let unmanaged: [(ResourceKind, Controller)]
    /// Nil without admission policies to watch.
    let admission: Controller?
    let denials: DenialLog
    let writeLog: WriteLog
    let policyMemory = PolicyRecordReconciler.Memory()
    let queryErrors: QueryErrors
    let ledgerRequests: LedgerRequests
    private let registered: [RegisteredController]

    /// A controller, and the objects that a new leader has it reconcile first.
    private struct RegisteredController: Sendable {
        let controller: Controller
        let objects: @Sendable () -> [ObjectKey]
    }

    /// A failed reconcile sets no timer for the end of a lease or a budget. With the default backoff, a series of
    /// errors such as 429 responses would delay that end by up to 17 minutes after the errors have stopped.
    private static let longestBackoffOfLimits = Duration.seconds(30)

    var all: [Controller] { registered.map(\.controller) }

    init(
        services: ControllerServices, admission monitor: AdmissionPolicyMonitor?, leadership: Leadership?,
        configuration: InterlockController.Configuration, clock: any Clock<Duration>, logger: Logger,
        factory: any MetricsFactory
    ) {
        let cluster = services.context.cluster
        var registered: [RegisteredController] = []
        func register(
            _ name: String, objects: @escaping @Sendable () -> [ObjectKey],
            traceID: (@Sendable (ObjectKey) -> String?)? = nil, floodDepth: Int = .max,
            lowersLimits: Bool = false,
            share: (@Sendable (ObjectKey) -> WorkShare)? = nil,
            workers: Int = configuration.workers,
            _ make: @escaping @Sendable (ControllerServices) -> any Reconciler
        ) -> Controller {
            let led = leadership.map { LedReconciler(leadership: $0, services: services, make: make) }
            var settings = Controller.Configuration(workers: workers, backoff: configuration.backoff)
            if lowersLimits { settings.backoff.maximum = min(settings.backoff.maximum, Self.longestBackoffOfLimits) }
            settings.traceID = traceID
            settings.share = share ?? { WorkShare(group: $0.namespace) }
            settings.spareWorkers = share == nil ? 0 : configuration.workers / 2
            settings.floodDepth = floodDepth
            let controller = Controller(
                name: name, reconciler: led ?? make(services), informers: cluster.caches, configuration: settings,
                clock: clock, logger: logger, metrics: factory)
            registered.append(RegisteredController(controller: controller, objects: objects))
            return controller
        }
        let traceID = { @Sendable (key: ObjectKey) -> String? in
            guard let task = cluster.tasks.store[key]?.value else { return nil }
            return task.traceID
        }
        tasks = register(
            "agenttask", objects: { cluster.tasks.store.keys }, traceID: traceID, floodDepth: WorkShares.floodDepth,
            share: { WorkShares.task($0, in: cluster) }
        ) { services in
            TaskReconciler(services)
        }
        pools = register(
            "gpunodepool", objects: { cluster.pools.store.keys }, lowersLimits: true,
            share: { WorkShares.guarded($0, in: cluster.pools) }
        ) { services in
            GuardedReconciler(services, informer: cluster.pools, actuator: PoolActuator(providers: services.providers))
        }
        agents = register(
            "agentconfig", objects: { cluster.agents.store.keys }, share: { WorkShares.guarded($0, in: cluster.agents) }
        ) { services in
            GuardedReconciler(
                services, informer: cluster.agents,
                actuator: AgentActuator(
                    context: services.context, autonomy: services.autonomy,
                    rollouts: AgentRollouts(
                        context: services.context, admission: services.admission, checks: services.checks),
                    unchecked: UncheckedWrites(context: services.context, reviewer: services.reviewer)))
        }
        services.context.reviewedUsers.onNew { [agents] user in
            for agent in cluster.agents(ofUser: user) { agents.enqueue(agent.key) }
        }
        policies = register("guardpolicy", objects: { cluster.policies.store.keys }) { services in
            PolicyReconciler(
                context: services.context, lock: services.lock, denials: services.denials,
                queryErrors: services.queryErrors, writes: services.writeLog)
        }
        policyRecord = register("policyrecord", objects: { [PolicyRecordReconciler.key] }) { [policyMemory] services in
            PolicyRecordReconciler(context: services.context, memory: policyMemory)
        }
        revisionRecord = register("revisionrecord", objects: { [RevisionRecordReconciler.key] }) { services in
            RevisionRecordReconciler(context: services.context)
        }
        fieldManagers = register(
            "fieldmanagers", objects: { cluster.agents.store.objects.compactMap(FieldManagerReconciler.key(for:)) }
        ) { services in
            FieldManagerReconciler(context: services.context)
        }
        prices = register("pricebook", objects: { cluster.prices.store.keys }) { services in
            PriceBookReconciler(context: services.context)
        }
        let spend = SpendMetrics(factory: factory)
        ledgers = register(
            "spendledger", objects: { cluster.policies.store.keys + [LedgerOwner.clusterKey] }, lowersLimits: true
        ) { services in
            SpendLedgerReconciler(
                context: services.context, ledgers: services.ledgers, admission: services.admission, metrics: spend,
                ungoverned: { [cache = services.capacity, context = services.context] in
                    UnmanagedCapacityReconciler.total(in: cache, context)
                })
        }
        schedules = register("scheduledtask", objects: { services.schedules?.store.keys ?? [] }) { services in
            ScheduledTaskReconciler(
                context: services.context, approvals: services.approvals, admission: services.admission,
                gate: WriteGate(context: services.context, admission: services.admission), schedules: services.schedules
            )
        }
        let usage = GPUUsageQuery(
            prometheus: services.checks?.prometheus, metrics: services.context.metrics,
            queryErrors: services.queryErrors)
        idleness = register("idleness", objects: { cluster.pools.store.keys }) { [memory = IdlenessMemory()] services in
            IdlenessReconciler(
                context: services.context, admission: services.admission, cache: services.capacity,
                queryErrors: services.queryErrors, usage: usage, memory: memory)
        }
        // A pass mostly waits for the API server, and an end must not wait for the passes of other namespaces.
        workloadLeases = register(
            "workloadlease", objects: { WorkloadLeaseReconciler.keys(in: cluster) }, lowersLimits: true,
            workers: configuration.workers * 8
        ) {
            [memory = WorkloadLeaseReconciler.Memory()] services in
            WorkloadLeaseReconciler(pipeline: services.pipeline, memory: memory)
        }
        retention = register("retention", objects: { cluster.tasksForRetention() }) { services in
            RetentionReconciler(
                context: services.context, admission: services.admission, owesNotification: services.owesNotification)
        }
        var unmanaged: [(ResourceKind, Controller)] = []
        for kind in UnmanagedCapacityReconciler.kinds {
            let reported = ReportedCapacity()
            let objects = { @Sendable [cache = services.capacity] in cache?.informers[kind]?.store.keys ?? [] }
            let controller = register(kind.kind.lowercased(), objects: objects) { services in
                UnmanagedCapacityReconciler(
                    context: services.context, cache: services.capacity, kind: kind, reported: reported)
            }
            unmanaged.append((kind, controller))
        }
        self.unmanaged = unmanaged
        if let monitor {
            let reported = ReportedEnforcement()
            admission = register("admission", objects: { [AdmissionPolicyReconciler.key] }) { services in
                AdmissionPolicyReconciler(context: services.context, monitor: monitor, reported: reported)
            }
        } else {
            admission = nil
        }
        denials = services.denials
        writeLog = services.writeLog
        queryErrors = services.queryErrors
        ledgerRequests = services.ledgerRequests
        self.registered = registered
    }

    /// Enqueues all objects that a new leader is responsible for.
    func enqueueAll(where isLed: (ObjectKey) -> Bool) {
        for entry in registered {
            for key in entry.objects() where isLed(key) { entry.controller.enqueue(key) }
        }
    }
}

extension TaskReconciler {
    init(_ services: ControllerServices) {
        self.init(
            context: services.context, approvals: services.approvals, pipeline: services.pipeline,
            checks: services.checks, marksTargets: true, memory: services.taskMemory)
    }
}

extension GuardedReconciler {
    init(_ services: ControllerServices, informer: Informer<Resource>, actuator: Actuating) {
        self.init(
            context: services.context, approvals: services.approvals, pipeline: services.pipeline, informer: informer,
            actuator: actuator)
    }
}
