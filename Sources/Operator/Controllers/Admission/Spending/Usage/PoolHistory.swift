import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Synchronization

/// Earlier owners, specs and labels of pools, and deleted pools, until every ledger has counted them.
///
/// Kept in memory only. After a restart, past nodes are attributed to the pool's current owner, and surplus nodes to no
/// owner.
final class PoolHistory: Sendable {
    /// The oldest changes of a pool beyond this number are removed.
    private static let limit = 512

    /// The state of a pool before a change.
    struct PastState: Sendable {
        /// The time of the change.
        var until: Timestamp
        var owners: PoolOwners
        var spec: GPUNodePoolSpec?
        /// Nil if the change left the pool's labels as they are.
        var labels: [String: String]?
    }

    /// The labels of a namespace before a change.
    struct PastLabels: Sendable {
        var until: Timestamp
        var labels: [String: String]?
    }

    /// A deleted pool.
    struct DeletedPool: Sendable {
        var at: Timestamp
        var pool: GPUNodePool
        /// When the pool was first admitted, if that was recently.
        var begun: Timestamp?
        var pastStates: [PastState] = []
    }

    private struct State {
        var pastStates: [ObjectKey: [PastState]] = [:]
        var deletedPools: [DeletedPool] = []
        var begun: [ObjectKey: Timestamp] = [:]
        var namespaces: [String: [PastLabels]] = [:]
    }

    // A mutex: informers write while ledgers read.
    private let state = Mutex(State())
    private let retention: HistoryRetention
    private let now: @Sendable () -> Timestamp

    init(_ cluster: ClusterCache, now: @escaping @Sendable () -> Timestamp) {
        retention = HistoryRetention(cluster: cluster)
        self.now = now
        cluster.pools.onChange { [self] in record($0) }
        cluster.namespaces.onChange { [self] change in
            guard case .updated(let old, _) = change, change.changesLabels else { return }
            remember { state, now in
                state.namespaces[change.key.name, default: []].append(
                    PastLabels(until: now, labels: old.namespaceLabels))
            }
        }
    }

    private func record(_ change: Change<GPUNodePool>) {
        switch change {
        case .added: return
        case .updated(let old, let new):
            guard let before = old.value, let after = new.value else { return }
            if before.status.admitted == nil, after.status.admitted != nil {
                remember { state, now in state.begun[change.key] = min(after.status.admittedBy?.at ?? now, now) }
                return
            }
            let (owners, spec) = (PoolOwners(before.status), before.status.admitted)
            guard
                owners != PoolOwners(after.status) || spec?.one != after.status.admitted?.one
                    || before.metadata.labels != after.metadata.labels
            else { return }
            let time = after.status.scaling.first?.at.flatMap { $0 == before.status.scaling.first?.at ? nil : $0 }
            remember { state, now in
                state.pastStates[change.key, default: []].record(
                    PastState(until: min(time ?? now, now), owners: owners, spec: spec, labels: before.metadata.labels))
                if state.pastStates[change.key, default: []].count > Self.limit {
                    state.pastStates[change.key]?.removeFirst()
                }
            }
        case .deleted(let old):
            guard let pool = old.value else { return }
            remember { state, now in
                // A new pool with the same name must not get this history.
                let (begun, pastStates) = (
                    state.begun.removeValue(forKey: change.key), state.pastStates.removeValue(forKey: change.key)
                )
                state.deletedPools.append(DeletedPool(at: now, pool: pool, begun: begun, pastStates: pastStates ?? []))
            }
        }
    }

    private func remember(_ body: (inout State, Timestamp) -> Void) {
        let time = now()
        let past = retention.start(at: time)
        state.withLock { state in
            state.deletedPools.removeAll { $0.at <= past }
            for (key, begun) in state.begun where begun <= past { state.begun[key] = nil }
            for (key, pastStates) in state.pastStates where pastStates.contains(where: { $0.until <= past }) {
                let left = pastStates.filter { past < $0.until }
                state.pastStates[key] = left.isEmpty ? nil : left
            }
            for (name, pastStates) in state.namespaces where pastStates.contains(where: { $0.until <= past }) {
                let left = pastStates.filter { past < $0.until }
                state.namespaces[name] = left.isEmpty ? nil : left
            }
            body(&state, time)
        }
    }

    /// The earlier states of a pool, oldest first.
    func pastStates(of pool: ObjectKey) -> [PastState] { state.withLock { $0.pastStates[pool] ?? [] } }

    /// The earlier labels of a namespace, oldest first.
    func pastLabels(ofNamespace name: String) -> [PastLabels] { state.withLock { $0.namespaces[name] ?? [] } }

    /// When a pool was first admitted, if that was recently.
    func begin(of pool: ObjectKey) -> Timestamp? { state.withLock { $0.begun[pool] } }

    /// Recently deleted pools.
    var deletedPools: [DeletedPool] { state.withLock { $0.deletedPools } }
}

extension [PoolHistory.PastState] {
    /// If the clock was set back, earlier states are truncated at the newest change, so that the new state counts from
    /// then on.
    mutating func record(_ state: PoolHistory.PastState) {
        for index in indices where state.until < self[index].until { self[index].until = state.until }
        append(state)
    }
}

extension GPUNodePoolSpec {
    /// A pool with one node, for its price.
    fileprivate var one: GPUNodePoolSpec {
        var one = self
        one.replicas = 1
        one.floor = 0
        one.ceiling = nil
        return one
    }
}
