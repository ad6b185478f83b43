import KubeCore
import KubeRuntime
import Synchronization

/// The terms in which this process is the leader, by shard. A term is added only after the caches are confirmed. See
/// `docs/contributing/decisions/0013`.
final class Leadership: Sendable {
    /// A term, and the client that can write in it.
    struct Lead: Sendable {
        let term: LeaderTerm
        let client: any ClusterClient
    }

    private struct State {
        /// By shard.
        var leads: [Int: Lead] = [:]
        /// Why the caches of a shard's new term are not confirmed.
        var obstacles: [Int: String] = [:]
        var reconciles = 0
        var hasAdmittingLeader: @Sendable () -> Bool = { true }
        var admittingLeader: @Sendable () -> String? = { nil }
    }

    let shards: ShardMap
    // A mutex: each reconcile reads it.
    private let state = Mutex(State())

    init(shards: ShardMap = ShardMap()) {
        self.shards = shards
    }

    func begin(_ lead: Lead, shard: Int) { state.withLock { $0.leads[shard] = lead } }
    func end(shard: Int) { state.withLock { $0.leads[shard] = nil } }

    func countReconcile() { state.withLock { $0.reconciles &+= 1 } }

    /// The number of successful reconciles. Nil unless this process makes the admissions, because other shards can be
    /// idle.
    var reconciles: Int? { state.withLock { $0.leads[0] == nil ? nil : $0.reconciles } }

    /// Whether this process holds a leader lock, even if it cannot start working yet.
    var holdsLock: Bool { state.withLock { !$0.leads.isEmpty || !$0.obstacles.isEmpty } }

    func setObstacle(_ obstacle: String?, shard: Int) { state.withLock { $0.obstacles[shard] = obstacle } }

    /// Why this process holds a leader lock and does not work yet; nil if there is no such lock.
    var obstacle: String? { state.withLock { $0.obstacles.min { $0.key < $1.key }?.value } }

    /// Sets how this process finds out whether any process makes admissions.
    func watchAdmittingLeader(_ isHeld: @escaping @Sendable () -> Bool) {
        state.withLock { $0.hasAdmittingLeader = isHeld }
    }

    /// Sets how this process finds the identity of the process that makes admissions.
    func watchAdmittingIdentity(_ holder: @escaping @Sendable () -> String?) {
        state.withLock { $0.admittingLeader = holder }
    }

    /// The identity of the process that made admissions last; nil if there is none.
    var admittingLeader: String? { state.withLock { $0.admittingLeader }() }

    /// Nil unless this process makes the admissions.
    var admitting: Lead? { state.withLock { $0.leads[0] } }

    /// Whether any process makes admissions now, by the last known state of its leader-election lease.
    var hasAdmittingLeader: Bool { state.withLock { $0.hasAdmittingLeader }() }

    /// The terms in which this process works on an object, each with its part of the work.
    func leads(of key: ObjectKey) -> [(lead: Lead, role: ReconcileRole)] {
        let shard = shards.shard(of: key)
        let leads = state.withLock { $0.leads }
        guard shard != 0 else { return leads[0].map { [($0, .all)] } ?? [] }
        return (leads[0].map { [($0, .admitting)] } ?? []) + (leads[shard].map { [($0, .carryingOut)] } ?? [])
    }
}
