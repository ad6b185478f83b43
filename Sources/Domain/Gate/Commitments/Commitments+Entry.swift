import InterlockAPI
import KubeCore

extension Commitments {
    /// A pool with its amounts. A class, because it has kilobytes, and every policy reads it.
    final class Entry: Sendable {
        let pool: Pool
        /// With the prices that are in force.
        let cost: PoolCost
        /// With the prices of each later date.
        let laterCosts: [PoolCost]
        /// The pool at an upper bound for its missing prices; nil if none is missing, or there is no bound. The totals leave
        /// it out, because closings read them, and an assumed price must not close a pool.
        let assumed: Entry?
        /// When each of the prices begins.
        private let dates: [Timestamp]
        /// Each with its forecast for all scopes together, which every policy adds up.
        private let counts: [(count: PoolCount, amounts: PoolAmounts, whole: CostForecast)]
        private let wholeCost: CostForecast

        /// - Parameters:
        ///   - timeline: the prices from now on; with none, everything costs nothing.
        ///   - assumesPrices: whether a missing price counts at an upper bound, and not as zero.
        init(_ pool: Pool, _ timeline: [PriceTable], assumesPrices: Bool = false) {
            let dates = timeline.map(\.instant)
            self.pool = pool
            self.dates = dates
            cost = PoolCost(of: pool, prices: timeline.first, assumesPrices: assumesPrices)
            laterCosts = timeline.dropFirst().map { PoolCost(of: pool, prices: $0, assumesPrices: assumesPrices) }
            let bounded = assumesPrices || cost.problems.isEmpty ? nil : Entry(pool, timeline, assumesPrices: true)
            assumed = bounded?.cost.isUnknown == false ? bounded : nil
            wholeCost = CostForecast([cost.amounts.hourly()] + laterCosts.map { $0.amounts.hourly() }, from: dates)
            counts = PoolCount.allCases.map { count in
                let amounts = PoolAmounts(of: pool, value: count.value)
                return (count, amounts, CostForecast([amounts.hourly()], from: dates))
            }
        }

        func forecast(_ measure: Measure, of scope: SpendScope) -> CostForecast {
            switch measure {
            case .cost: return scope == .all ? wholeCost : forecast { $0.amounts.hourly(of: scope) }
            case .closable: return forecast { $0.closable?.hourly(of: scope) ?? .nothing }
            case .closing: return forecast { $0.closable?.closing(of: scope) ?? .nothing }
            case .count(let count):
                guard let place = counts.firstIndex(where: { $0.count == count }) else {
                    return forecast { _ in .nothing }
                }
                if scope == .all { return counts[place].whole }
                // A number of things does not depend on prices.
                return CostForecast([counts[place].amounts.hourly(of: scope)], from: dates)
            }
        }

        private func forecast(_ hourly: (PoolCost) -> HourlyCost) -> CostForecast {
            CostForecast([hourly(cost)] + laterCosts.map(hourly), from: dates)
        }
    }
}
