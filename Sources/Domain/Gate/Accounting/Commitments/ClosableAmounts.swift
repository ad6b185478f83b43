import InterlockAPI
import KubeCore

/// The cost that closing a pool would save, which is all of its cost above the minimum size. See
/// `docs/contributing/decisions/0023`.
struct ClosableAmounts: Sendable {
    private let whole: PoolAmounts
    private let floor: PoolAmounts
    /// How long the pool can keep incurring cost after the last ledger update that left it open.
    private let seconds: Int64

    /// Nil for a pool that cannot be closed, whose full size every budget reserves.
    init?(of pool: Commitments.Pool, _ whole: PoolAmounts, value: (GPUNodePoolSpec) -> Int128) {
        if pool.admitted?.isClosable(autoscaled: pool.autoscaled) == false { return nil }
        var specs = [pool.admitted, pool.base, pool.reserved].compactMap(\.self) + pool.claims.map(\.spec)
        // A pool that is being deleted removes its nodes according to its last admitted spec.
        if specs.isEmpty, let last = pool.followed { specs = [last] }
        guard specs.allSatisfy({ $0.isClosable(autoscaled: pool.autoscaled) }),
            let removal = specs.compactMap(\.removalTime).max()
        else { return nil }
        self.whole = whole
        floor = PoolAmounts(of: pool.atFloor, value: value)
        // The cap is longer than any budget window, and keeps sums over pools from overflowing.
        let longestRemovalSeconds: Int64 = 32 * 86_400
        seconds = BudgetClosings.reactionSeconds + min(removal.milliseconds / 1_000, longestRemovalSeconds)
    }

    func hourly(of scope: SpendScope) -> HourlyCost {
        var hourly = whole.hourly(of: scope)
        hourly.add(floor.hourly(of: scope), times: -1)
        return hourly
    }

    /// The cost that accrues while the pool is being closed, in the unit of `ExactAmount` (1/3600 of a millionth).
    func closing(of scope: SpendScope) -> HourlyCost {
        HourlyCost(mostOf: [(amount: hourly(of: scope).peak * Int128(seconds), until: nil)])
    }
}

extension Commitments.Pool {
    /// The pool after it has been closed and the nodes above its minimum size have been removed.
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
