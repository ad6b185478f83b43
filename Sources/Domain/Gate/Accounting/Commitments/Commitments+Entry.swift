import InterlockAPI
import KubeCore

extension Commitments {
    /// A pool with its computed amounts. This is a class because it is several kilobytes in size and every policy reads
    /// it.
    final class Entry: Sendable {
        let pool: Pool
        /// With the prices that are in force.
        let cost: PoolCost
        /// With the prices of each later date.
        let laterCosts: [PoolCost]
        /// The pool priced at an upper bound where prices are missing; nil if none is missing or there is no bound. The
        /// totals exclude it, because budget closing reads the totals and an assumed price must never close a pool.
        let assumed: Entry?
        /// When each of the prices begins.
        private let dates: [Timestamp]
        /// Each count with its forecast over all scopes, precomputed because every policy adds it up.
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
                // Counts, unlike costs, do not depend on prices.
                return CostForecast([counts[place].amounts.hourly(of: scope)], from: dates)
            }
        }

        private func forecast(_ hourly: (PoolCost) -> HourlyCost) -> CostForecast {
            CostForecast([hourly(cost)] + laterCosts.map(hourly), from: dates)
        }
    }
}
