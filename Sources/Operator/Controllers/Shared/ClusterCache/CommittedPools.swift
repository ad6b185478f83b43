import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Synchronization

/// What is admitted and reserved, updated when a cache changes. An update costs time only for the object that changed.
///
/// Each update reads the newest object from the store, and not the one in the change. So repeated updates, in any
/// order, never go back to an older state.
final class CommittedPools: Sendable {
    fileprivate struct State {
        var commitments = Commitments()
        var reservations = Reservations()
        /// The versions of the tasks in `reservations`.
        var counted: [ObjectKey: String] = [:]
        var policies = PolicySet([])
        var prices = PriceTable.none
    }

    private let tasks: Informer<AgentTask>
    private let pools: Informer<GPUNodePool>
    private let namespaces: Informer<ObjectMeta>
    // A mutex: informers write it, and decisions read it.
    private let state = Mutex(State())
    private let listeners = Mutex<[@Sendable ([String]) -> Void]>([])

    init(tasks: Informer<AgentTask>, pools: Informer<GPUNodePool>, namespaces: Informer<ObjectMeta>) {
        self.tasks = tasks
        self.pools = pools
        self.namespaces = namespaces
    }

    /// Calls `handler` with the names of policies whose totals changed.
    func onChange(_ handler: @escaping @Sendable ([String]) -> Void) {
        listeners.withLock { $0.append(handler) }
    }

    /// What is admitted and reserved, according to the caches.
    ///
    /// - Parameter uid: of a task whose own reservations are left out.
    func commitments(without uid: String? = nil) -> Commitments {
        state.withLock { state in
            var commitments = state.commitments
            for key in uid.map({ state.reservations.pools(of: $0) }) ?? [] {
                guard var pool = commitments[key] else { continue }
                pool.reserved = state.reservations.reserved(key, admitted: pool.admitted, without: uid)
                pool.claims = state.reservations.claims(on: key, without: uid)
                commitments[key] = isCommitted(pool) ? pool : nil
            }
            return commitments
        }
    }

    /// A pool that is neither cached nor reserved does not count.
    private func isCommitted(_ pool: Commitments.Pool) -> Bool {
        pool.reserved != nil || !pool.claims.isEmpty || pool.admitted != nil || cachedPool(pool.key) != nil
    }

    func use(_ policies: PolicySet) {
        update { state in
            state.policies = policies
            state.commitments = state.commitments.prepared(for: policies, at: state.prices)
            return true
        }
    }

    func use(_ prices: PriceTable) {
        update { state in
            state.prices = prices
            state.commitments = state.commitments.prepared(for: state.policies, at: prices)
            return true
        }
    }

    /// Updates the totals for one pool.
    func recount(pool key: ObjectKey) {
        update { state in
            // Most changes of a pool's status leave its amounts as they are.
            let before = state.commitments[key]
            state.recount(pool: key, from: self)
            return state.commitments[key] != before
        }
    }

    /// Updates the reservations of one task.
    func recount(task key: ObjectKey) {
        update { state in
            let object = tasks.store[key]
            // Each admission calls this for every task with a reservation.
            if let object, !object.resourceVersion.isEmpty, state.counted[key] == object.resourceVersion {
                return false
            }
            var claims: [Commitments.Claim] = []
            // Most tasks have ended, and are not decoded.
            if let object, object.phase == .applying, let task = object.value {
                claims = Commitments.Claim.claims(of: task)
            }
            state.counted[key] = claims.isEmpty ? nil : object?.resourceVersion
            let affected = state.reservations.set(claims, of: key, uid: claims.isEmpty ? "" : object?.uid ?? "")
            for pool in affected { state.recount(pool: pool, from: self) }
            return !affected.isEmpty
        }
    }

    /// Updates the totals for the pools of a namespace.
    func recount(namespace: String) {
        let known = pools.store.objects(in: namespace).map(\.key)
        update { state in
            for key in Set(known + state.reservations.pools(in: namespace)) { state.recount(pool: key, from: self) }
            return true
        }
    }

    /// - Parameter body: returns whether something may have changed.
    private func update(_ body: (inout State) -> Bool) {
        let changed: [String] = state.withLock { state in
            let before = state.commitments
            guard body(&state) else { return [] }
            return state.policies.policies.filter {
                $0.totals(in: before) != $0.totals(in: state.commitments)
            }.map(\.name)
        }
        if changed.isEmpty { return }
        for listener in listeners.withLock({ $0 }) { listener(changed) }
    }

    /// Nil if the namespace is unknown or cannot be read.
    func labels(ofNamespace name: String) -> [String: String]? {
        namespaces.store[ObjectKey(name: name)]?.value?.labels
    }

    fileprivate func cachedPool(_ key: ObjectKey) -> GPUNodePool? {
        pools.store[key]?.value
    }
}

extension CommittedPools.State {
    fileprivate mutating func recount(pool key: ObjectKey, from cluster: CommittedPools) {
        let cached = cluster.cachedPool(key)
        let admitted = cached?.status.admitted
        let reserved = reservations.reserved(key, admitted: admitted)
        let claims = reservations.claims(on: key)
        guard cached != nil || !claims.isEmpty else {
            commitments[key] = nil
            return
        }
        let labels = cluster.labels(ofNamespace: key.namespace)
        var pool =
            cached.map { Commitments.Pool($0, namespaceLabels: labels) }
            ?? Commitments.Pool(key: key, namespaceLabels: labels, admitted: nil)
        pool.reserved = reserved
        pool.claims = claims
        commitments[key] = pool
    }
}
