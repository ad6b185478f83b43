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
    /// Prices that are missing; what they are for counts as zero.
    let problems: [PriceProblem]
    /// For a later date: the price that ends before it, which counts on.
    let ending: PriceProblem?

    /// - Parameter prices: nil before the commitments are prepared; everything then costs nothing.
    init(of pool: Commitments.Pool, prices: PriceTable?) {
        var problems: [PriceProblem] = []
        var ending: PriceProblem?
        func cost(of spec: GPUNodePoolSpec) -> Int128 {
            guard let prices else { return 0 }
            ending = ending ?? prices.ending(of: spec)
            switch prices.hourly(of: spec) {
            case .success(let cost): return Int128(cost.millionths)
            case .failure(let problem):
                if !problems.contains(problem) { problems.append(problem) }
                return 0
            }
        }
        let admitted = pool.admitted.map(cost) ?? 0
        isAdmittedPriced = problems.isEmpty
        amounts = PoolAmounts(of: pool) { spec in
            spec == pool.admitted ? admitted : cost(of: spec)
        }
        closable = ClosableAmounts(of: pool, amounts, value: cost)
        self.admitted = admitted
        self.problems = problems
        self.ending = ending
    }
}
