import InterlockAPI
import KubeCore
import KubeRuntime
import Providers
import Synchronization

/// The objects of providers that may have machines of one pool.
struct PoolTargets: Sendable {
    /// The target of the admitted spec, and the previous one if it has not been released yet. The nodes of both incur
    /// cost.
    let paid: [(provider: any CapacityProvider, target: ResourceReference)]
    /// The same, and before the first admission the target of the requested spec.
    let all: [ResourceReference]
    let recorded: ProviderObservation?

    init(of pool: GPUNodePool) {
        let spec = pool.status.admitted ?? pool.spec
        let (own, earlier) = (pool.target(of: spec), pool.recordedTarget)
        var paid: [(provider: any CapacityProvider, target: ResourceReference)] = []
        if pool.status.admitted != nil, let own, case .provider(let provider) = ProviderChoice(for: spec) {
            paid.append((provider, own))
        }
        if let earlier, earlier.reference != paid.first?.target,
            let target = earlier.provider.target(of: AdmittedPool(pool, with: spec))
        {
            paid.append((earlier.provider, target))
        }
        self.paid = paid
        all = Array(Set([own, earlier?.reference].compactMap(\.self)))
        recorded = pool.status.provider
    }
}

/// Caches the targets of pools. Computing a target's name requires a digest, and each verdict needs the targets of all
/// pools in its budgets.
final class PoolTargetsCache: Sendable {
    private let pools: Informer<GPUNodePool>
    // A mutex: the informer writes while ledgers read.
    private let known = Mutex<[ObjectKey: (pool: CachedObject<GPUNodePool>, targets: PoolTargets)]>([:])

    init(pools: Informer<GPUNodePool>) {
        self.pools = pools
        pools.onChange { [weak self] change in self?.known.withLock { $0[change.key] = nil } }
    }

    /// Nil if the pool cannot be read.
    func targets(of object: CachedObject<GPUNodePool>) -> PoolTargets? {
        if let entry = known.withLock({ $0[object.key] }), entry.pool === object { return entry.targets }
        guard let targets = object.value.map({ PoolTargets(of: $0) }) else { return nil }
        known.withLock { $0[object.key] = (object, targets) }
        return targets
    }

    /// Also for a version that is no longer cached.
    func targets(of pool: GPUNodePool) -> PoolTargets {
        guard let object = pools.store[pool.key], object.uid == pool.metadata.uid,
            object.resourceVersion == pool.metadata.resourceVersion, let targets = targets(of: object)
        else { return PoolTargets(of: pool) }
        return targets
    }
}
