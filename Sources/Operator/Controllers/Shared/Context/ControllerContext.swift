import Gate
import KubeCore
import KubeRuntime
import Logging

/// What all controllers share.
struct ControllerContext: Sendable {
    private var access: any ClusterClient
    let cluster: ClusterCache
    let now: @Sendable () -> Timestamp
    let events: EventRecorder
    let metrics: InterlockMetrics
    let logger: Logger
    let writes = RecentWrites()
    let confirmedTasks = ConfirmedTasks()
    let pendingWrites: PendingWrites = PendingWrites()
    let recentRequests: RecentRequests = RecentRequests()
    let recentTransitions: RecentTransitions = RecentTransitions()
    let helmCommands: HelmCommands = HelmCommands()
    /// For the writes under grants, and the measuring of those grants. Each of them writes the grant's status with its resource
    /// version, which is what makes them safe. The turns only keep a hundred parallel writes from failing on each other.
    let grantTurns: NamespaceTurns = NamespaceTurns()
    /// For the creation of the Jobs of tasks.
    let jobTurns: NamespaceTurns = NamespaceTurns()
    let reviewedUsers: ReviewedUsers = ReviewedUsers()
    let regressionWarnings: RegressionWarnings = RegressionWarnings()
    let orphanedRegressions: OrphanedRegressions = OrphanedRegressions()
    let taskUpdates: TaskUpdates = TaskUpdates()
    let recentEvictions: RecentEvictions = RecentEvictions()
    let policyLists: PolicyLists = PolicyLists()
    /// Nil without a journal.
    var journal: JournalQueue?
    /// Nil if verdicts are not recorded, as in a preview.
    var verdicts: VerdictQueue?
    /// Nil in a preview, which watches no machines.
    var fleets: (any FleetSource)?
    /// The part of each object's work that this process does. A single leader does all of it.
    var role = ReconcileRole.all
    /// As `--cluster-name` gives it.
    var clusterName: String?
    /// Whether any process makes admissions now, by the last known state of its leader-election lease.
    var hasAdmittingLeader: @Sendable () -> Bool = { true }

    init(
        client: any ClusterClient, cluster: ClusterCache, now: @escaping @Sendable () -> Timestamp,
        events: EventRecorder, metrics: InterlockMetrics, logger: Logger
    ) {
        access = client
        self.cluster = cluster
        self.now = now
        self.events = events
        self.metrics = metrics
        self.logger = logger
    }

    var identity: ClusterIdentity {
        ClusterIdentity(
            name: clusterName, id: cluster.namespaces.store[ObjectKey(name: ClusterIdentity.namespace)]?.uid)
    }

    /// Cannot change an object. Tasks, rollbacks and schedules write through `WriteGate`.
    var client: ReadingClient { ReadingClient(access) }

    /// For the objects that belong to Interlock itself.
    func client(of owner: some ObjectOwner) -> any ClusterClient { access }

    /// Replaces the client, for one term of a leader.
    mutating func use(_ client: any ClusterClient) { access = client }
}

extension ControllerContext {
    func account(_ name: ConfinedAccount.Name) -> ConfinedAccount {
        ConfinedAccount(name: name, namespace: cluster.signerFilesNow.namespace)
    }
}
