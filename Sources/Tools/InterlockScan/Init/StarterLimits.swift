import Gate
import InterlockAPI

/// The figures of a first policy. Enforced on the first day, they stop nothing that is there.
struct StarterLimits: Sendable {
    let gpuClasses: [String]
    let regions: [String]
    /// All pools can double.
    let maxGPUs: Int
    let maxHourly: Money
    let maxMonthly: Money
    let approvalAbove: Money
    /// What the nodes that exist cost, and the whole size of pools that no autoscaler fills.
    let runningHourly: Money

    /// Of the longest month, and an hour for clocks that go back.
    private static let monthHours: Int = 745

    /// - Parameter others: the pools that the policy will match besides the new ones.
    init(for pools: [Starter.Pool], beside others: [GPUNodePool], at prices: PriceTable, settings: StarterSettings) {
        let admitted = others.compactMap(\.status.admitted)
        let specs = pools.map(\.spec) + admitted
        func hourly(_ spec: GPUNodePoolSpec, size: Int) -> Money {
            var spec = spec
            spec.replicas = size
            // A pool without a price blocks the budget whatever its amount, and `plan` says so.
            guard case .success(let cost) = prices.hourly(of: spec) else { return .zero }
            return cost
        }
        // An empty pool gets room for one node.
        let doubled = specs.map { spec in
            let node =
                spec.countsGPUs ? spec.allInstanceTypes.compactMap { try? prices.facts(of: $0).get().gpus }.max() : 1
            return (spec: spec, size: max(2 * spec.desiredReplicas, spec.desiredReplicas == 0 ? node ?? 1 : 0))
        }
        gpuClasses = Set(specs.flatMap(\.allGPUClasses)).sorted()
        regions = Set(specs.map(\.region)).sorted()
        maxGPUs = doubled.reduce(0) { $0 + $1.spec.gpus(atSize: $1.size) }
        maxHourly = Self.roundedUp(doubled.reduce(.zero) { $0 + hourly($1.spec, size: $1.size) })

        let fixed = pools.filter { !$0.pool.isAutoscaled }.reduce(Money.zero) { $0 + $1.hourly }
        let filled = pools.filter(\.pool.isAutoscaled)
        let beside = admitted.reduce(Money.zero) { $0 + hourly($1, size: $1.desiredReplicas) }
        let running = filled.reduce(Money.zero) { sum, pool in
            pool.group.machines.reduce(sum) { sum, machines in
                var spec = pool.spec.with(
                    nodes: machines.nodes, of: machines.instanceType, gpuClass: machines.gpuClass ?? "",
                    gpusPerNode: machines.gpusPerNode ?? 1, capacityType: machines.capacityType)
                spec.provider = PoolProvider()
                return sum + hourly(spec, size: machines.nodes)
            }
        }
        runningHourly = fixed + running + beside
        // A scan at night sees few nodes, so a quarter of the limits counts as running.
        let quarter = Money(millionths: filled.reduce(Money.zero) { $0 + $1.hourly }.millionths / 4)
        let expected = fixed + beside + max(running, quarter)
        maxMonthly = settings.monthlyBudget ?? Self.roundedUp(expected * (2 * Self.monthHours))
        let cheapest = pools.map(\.hourly).filter { $0 > .zero }.min() ?? .zero
        approvalAbove = settings.approvalAbove ?? Self.roundedUp(Money(millionths: cheapest.millionths / 10))
    }

    /// To two digits, and at least 1.
    private static func roundedUp(_ amount: Money) -> Money {
        let scale: Int64 = 1_000_000
        let units = max(1, min(amount.millionths / scale + (amount.millionths % scale > 0 ? 1 : 0), 100_000_000_000))
        var step: Int64 = 1
        while units > 100 * step { step *= 10 }
        return Money(millionths: (units + step - 1) / step * step * scale)
    }
}
