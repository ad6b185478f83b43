import InterlockAPI
import KubeCore

/// What closing a pool would save: all of its cost above the floor.
struct ClosableAmounts: Sendable {
    private let whole: PoolAmounts
    private let floor: PoolAmounts
    /// How long the pool can go on costing after the last count that left it open.
    private let seconds: Int64

    /// Nil for a pool that reserves its size in every budget.
    init?(of pool: Commitments.Pool, _ whole: PoolAmounts, value: (GPUNodePoolSpec) -> Int128) {
        if pool.admitted?.isClosable(autoscaled: pool.autoscaled) == false { return nil }
        var specs = [pool.admitted, pool.base, pool.reserved].compactMap(\.self) + pool.claims.map(\.spec)
        // The nodes of a pool that is being deleted go as they would have gone before.
        if specs.isEmpty, let last = pool.followed { specs = [last] }
        guard specs.allSatisfy({ $0.isClosable(autoscaled: pool.autoscaled) }),
            let removal = specs.compactMap(\.removalTime).max()
        else { return nil }
        self.whole = whole
        floor = PoolAmounts(of: pool.atFloor, value: value)
        // No window is longer, and sums of pools stay in range.
        seconds = BudgetClosings.reactionSeconds + min(removal.milliseconds / 1_000, 32 * 86_400)
    }

    func hourly(of scope: SpendScope) -> HourlyCost {
        var hourly = whole.hourly(of: scope)
        hourly.add(floor.hourly(of: scope), times: -1)
        return hourly
    }

    /// What that costs while the pool closes, in 3600ths of a millionth.
    func closing(of scope: SpendScope) -> HourlyCost {
        HourlyCost(mostOf: [(amount: hourly(of: scope).peak * Int128(seconds), until: nil)])
    }
}

extension Commitments.Pool {
    /// The pool when it is closed, and its other nodes are gone.
    fileprivate var atFloor: Commitments.Pool {
        func lowered(_ spec: GPUNodePoolSpec) -> GPUNodePoolSpec {
            var spec = spec
            spec.replicas = min(spec.desiredReplicas, spec.floor)
            return spec
        }
        var pool = self
        (pool.admitted, pool.base, pool.reserved) = (admitted.map(lowered), base.map(lowered), reserved.map(lowered))
        pool.claims = claims.filter { $0.until == nil }
        for index in pool.claims.indices { pool.claims[index].spec = lowered(pool.claims[index].spec) }
        (pool.activeLeases, pool.machines) = ([], [])
        return pool
    }
}
