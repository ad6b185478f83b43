import InterlockAPI

extension PriceTable {
    /// The hourly cost of a pool for use in totals; zero without a pool or a price.
    ///
    /// A missing price before a change can only overstate the increase. A missing price after a change is reported by
    /// the estimate, which denies the change.
    func knownMillionths(of spec: GPUNodePoolSpec?) -> Int128 {
        guard let spec, case .success(let cost) = hourly(of: spec) else { return 0 }
        return Int128(cost.millionths)
    }
}
