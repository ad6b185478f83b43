import InterlockAPI
import KubeCore
import KubeRuntime

/// The dependencies of the reconcilers. Each reconciler gets only those that it needs.
struct ControllerServices: Sendable {
    /// Replaced for each term of a leader; the other parts are shared by all reconcilers.
    var context: ControllerContext
    let lock: AdmissionLock
    let trust: @Sendable () -> TrustBasis
    let reviewer: AccessReviewer
    var agentGroups: [String] = []
    /// See `RetentionReconciler.owesNotification`.
    var owesNotification: @Sendable (ObjectKey, _ uid: String) -> Bool = { _, _ in false }
    let denials = DenialLog()
    let writeLog: WriteLog = WriteLog()
    let ledgerRequests = LedgerRequests()
    let queryErrors = QueryErrors()
    let driftBackoff = DriftBackoff()
    let taskMemory = TaskMemory()
    /// The optional parts are nil only in tests of a single reconciler.
    var capacity: ProviderCache?
    var nodes: (any PoolMachineSource)?
    var history: PoolHistory?
    var runningSpend: RunningSpend?
    var modelCosts: ModelCosts?
    var provisioningTimeout = Duration.seconds(1_800)
    var checks: CheckMeasurement?
    /// No decision depends on this cache, so it is optional: an older cluster may lack the CRD.
    var schedules: Informer<ScheduledTask>?

    var approvals: ApprovalVerifier {
        ApprovalVerifier(context: context, trust: trust, reviewer: reviewer, agentGroups: agentGroups)
    }

    var admission: AdmissionService {
        AdmissionService(context: context, approvals: approvals, lock: lock, denials: denials, writes: writeLog)
    }

    var ledgers: Ledgers {
        Ledgers(
            context: context, lock: lock, machines: nodes, history: history, modelCosts: modelCosts,
            requests: ledgerRequests, running: runningSpend)
    }

    var pipeline: AdmissionPipeline { AdmissionPipeline(admission: admission, ledgers: ledgers) }

    var providers: ProviderServices {
        ProviderServices(
            context: context, pipeline: pipeline, cache: capacity, machines: nodes, driftBackoff: driftBackoff,
            provisioningTimeout: provisioningTimeout)
    }

    var autonomy: AgentAutonomy { AgentAutonomy(context: context, lock: lock) }
}

extension ControllerServices {
    /// For a running controller.
    ///
    /// - Parameter monitor: nil if no admission policies are watched.
    init(
        context: ControllerContext, capacity: ProviderCache, monitor: AdmissionPolicyMonitor?,
        configuration: InterlockController.Configuration, clock: any Clock<Duration>
    ) {
        let cluster = context.cluster
        self.init(
            context: context, lock: AdmissionLock(cluster: cluster),
            trust: { [trust = configuration.trustWithoutPolicies] in monitor?.trustBasis ?? trust },
            reviewer: AccessReviewer(clock: clock))
        agentGroups = configuration.expectedAdmission?.agentGroups ?? []
        self.capacity = capacity
        self.context.fleets = capacity
        nodes = NodeTracker(cluster: cluster, watch: capacity, now: context.now)
        history = PoolHistory(cluster, now: context.now)
        // After the two above, which must have seen a change before the pool is counted again.
        runningSpend = RunningSpend(following: cluster, capacity)
        modelCosts = ModelCosts(cluster.tasks, now: context.now)
        provisioningTimeout = configuration.provisioningTimeout
        checks = CheckMeasurement(
            prometheus: configuration.prometheus?.querying(), address: configuration.prometheus?.url)
    }
}
