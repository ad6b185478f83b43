import InterlockAPI
import KubeCore

/// What one pool costs per hour, with the prices of one date.
struct PoolCost: Sendable {
    let amounts: PoolAmounts
    /// Nil for a pool that no budget can close.
    let closable: ClosableAmounts?
    /// Of the admitted spec alone; zero where its price is missing.
    let admitted: Int128
    let isAdmittedPriced: Bool
    /// The missing prices. The affected nodes count as zero, or at an upper bound if `assumesPrices` was set.
    let problems: [PriceProblem]
    /// Whether something counts as zero, so that a total with this pool is unknown.
    let isUnknown: Bool
    /// For a future date, the price that expires before it and is carried forward.
    let ending: PriceProblem?

    /// - Parameters:
    ///   - prices: nil before the commitments are prepared; everything then costs nothing.
    ///   - assumesPrices: whether a missing price counts at an upper bound.
    init(of pool: Commitments.Pool, prices: PriceTable?, assumesPrices: Bool = false) {
        var problems: [PriceProblem] = []
        var isUnknown = false
        var ending: PriceProblem?
        func cost(of spec: GPUNodePoolSpec) -> Int128 {
            guard let prices else { return 0 }
            ending = ending ?? prices.ending(of: spec)
            switch prices.hourly(of: spec) {
            case .success(let cost): return Int128(cost.millionths)
            case .failure(let problem):
                if !problems.contains(problem) { problems.append(problem) }
                let bound = assumesPrices ? prices.substitute(for: spec, known: []) : nil
                if bound == nil { isUnknown = true }
                return Int128(bound?.hourly.millionths ?? 0)
            }
        }
        let admitted = pool.admitted.map(cost) ?? 0
        isAdmittedPriced = problems.isEmpty
        amounts = PoolAmounts(of: pool) { spec in
            spec == pool.admitted ? admitted : cost(of: spec)
        }
        closable = ClosableAmounts(of: pool, amounts, value: cost)
        self.admitted = admitted
        self.isUnknown = isUnknown
        self.problems = problems
        self.ending = ending
    }
}
