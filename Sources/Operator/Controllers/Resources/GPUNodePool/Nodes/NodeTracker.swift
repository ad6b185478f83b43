import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers
import Synchronization

/// The current and recent machines of all pools, from the caches.
final class NodeTracker: PoolMachineSource {
    private let cluster: ClusterCache
    private let watch: ProviderCache
    private let known: PoolTargetsCache
    private let retention: HistoryRetention
    private let now: @Sendable () -> Timestamp
    // A mutex: informers write while ledgers read.
    private let histories = Mutex<[ResourceReference: MachineHistory]>([:])

    init(cluster: ClusterCache, watch: ProviderCache, now: @escaping @Sendable () -> Timestamp) {
        self.cluster = cluster
        self.watch = watch
        known = PoolTargetsCache(pools: cluster.pools)
        retention = HistoryRetention(cluster: cluster)
        self.now = now
        let started = now()
        cluster.pools.onChange { [weak self] change in
            if case .deleted = change {
                self?.removeOldHistories()
            } else if change.object.document.integer(at: "status", "provider", "replicas") == nil,
                let pool = change.object.value
            {
                self?.begin(pool, since: started)
            }
        }
        for informer in Array(watch.informers.values) + [watch.nodes] {
            informer.onChange { [weak self] change in
                // `usage(of:)` records added and removed nodes, so it must run on every such change.
                guard let object = change.object.value,
                    let target = MachineProviders.target(ofMachine: object), Self.movesMachine(change, target)
                else { return }
                for key in self?.watch.targets(ofMachine: object).flatMap(cluster.pools(at:)) ?? [] {
                    _ = self?.usage(of: key)
                }
            }
        }
    }

    /// Begins the history of a target that Interlock has not written yet. It had no machines before, so no time is unobserved.
    private func begin(_ pool: GPUNodePool, since started: Timestamp) {
        // A pool that an earlier version admitted has no record of its target.
        guard pool.status.admittedBy?.at.map({ $0 >= started }) ?? (pool.status.admitted == nil) else { return }
        let targets = known.targets(of: pool).all
        histories.withLock { histories in
            for target in targets where histories[target] == nil {
                histories[target] = MachineHistory(since: Timestamp(seconds: 0))
            }
        }
    }

    private func removeOldHistories() {
        let past = retention.start(at: now())
        histories.withLock { histories in
            histories = histories.filter { !$0.value.isOver(by: past) || !cluster.pools(at: $0.key).isEmpty }
        }
    }

    /// Whether a machine appeared, disappeared, or now belongs to another target.
    private static func movesMachine(_ change: Change<JSONValue>, _ target: ResourceReference) -> Bool {
        guard case .updated(let old, _) = change, let before = old.value else { return true }
        return MachineProviders.target(ofMachine: before) != target
    }

    /// Whether a target is known not to exist.
    private func isMissing(_ target: ResourceReference) -> Bool {
        guard let informer = watch.informers[target.kind], informer.hasSynced else { return false }
        return informer.store[target.key] == nil
    }

    func watched(_ pool: GPUNodePool) -> Timestamp? {
        // A target that does not exist starts no machines, so none are assumed for it.
        let targets = known.targets(of: pool).all.filter { !isMissing($0) }
        return histories.withLock { histories in
            let times = targets.compactMap { histories[$0]?.watched }
            return times.count == targets.count ? times.max() : nil
        }
    }

    func lastSeen(of pool: GPUNodePool) -> [MachineLifetime] {
        let (targets, now) = (known.targets(of: pool).all, now())
        return histories.withLock { histories in
            targets.flatMap { histories[$0]?.sorted ?? [] }.map { machine in
                var machine = machine
                machine.goneAt = machine.goneAt ?? now
                return machine
            }
        }
    }

    func usage(of key: ObjectKey) -> PoolMachines {
        guard let object = cluster.pools.store[key] else { return .known([]) }
        guard let targets = known.targets(of: object) else { return .unknown("GPUNodePool \(key) cannot be read") }
        var machines: [MachineLifetime] = []
        for (provider, target) in targets.paid + inherited(by: object, targets) {
            if let reason = watch.unknownReason(of: target.kind) { return .unknown(reason) }
            if let reason = watch.lossReason(of: target, recorded: targets.recorded) { return .unknown(reason) }
            switch watch.capacity(of: target) {
            case .failure(let unknown): return .unknown(unknown.message)
            case .success(let capacity):
                let source = MachineHistory.Source(pool: object, capacity: capacity)
                guard let found = record(source, of: provider, at: target) else {
                    return .unknown("GPUNodePool \(key) cannot be read")
                }
                // Avoid a copy: arrays that share their storage compare in constant time.
                machines = machines.isEmpty ? found : machines + found
            }
        }
        return .known(machines)
    }

    /// The NodePool of an earlier pool with the same name. Its machines cost money while the new pool waits for admission.
    private func inherited(
        by object: CachedObject<GPUNodePool>, _ targets: PoolTargets
    ) -> [(provider: any CapacityProvider, target: ResourceReference)] {
        guard targets.paid.isEmpty, let target = targets.all.first, let found = watch.cached(target),
            KarpenterProvider.wasCreated(found, for: object.key),
            let provider = object.value.flatMap({ KarpenterProvider($0.spec.provider) })
        else { return [] }
        return [(provider, target)]
    }

    /// Adds the machines to the target's history, unless it has them from the same objects already.
    ///
    /// - Returns: all machines of that history; nil if the pool cannot be read.
    private func record(
        _ source: MachineHistory.Source, of provider: any CapacityProvider, at target: ResourceReference
    ) -> [MachineLifetime]? {
        if let same = histories.withLock({ $0[target]?.unchanged(since: source) }) { return same }
        guard let pool = source.pool.value else { return nil }
        let (spec, capacity) = (pool.status.admitted ?? pool.spec, source.capacity)
        let observed = CapacityObservation(
            capabilities: watch.capabilities, target: capacity.target?.value, machines: capacity.decodedMachines,
            nodes: capacity.decodedNodes())
        let (machines, now) = (provider.machines(of: AdmittedPool(pool, with: spec), observed: observed), now())
        return histories.withLock { histories in
            histories[target, default: MachineHistory(since: now)]
                .update(machines, from: source, madeFor: spec, at: now, forgetting: retention.start(at: now))
            return histories[target]?.sorted ?? []
        }
    }
}
