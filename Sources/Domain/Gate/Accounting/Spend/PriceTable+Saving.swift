import InterlockAPI

extension PriceTable {
    /// The cost per hour of the running nodes that a scale-down removes; nil if the nodes or their prices are unknown.
    ///
    /// Nodes that already drain do not count. If only some nodes are removed, each counts at the pool's average price.
    ///
    /// - Parameter size: what remains, in the unit of the pool's size.
    package func hourlySaving(of status: GPUNodePoolStatus, loweredTo size: Int) -> Money? {
        guard let admitted = status.admitted, status.nodes != nil else { return nil }
        var cost = Money.zero
        var running = 0
        for group in status.machineGroups where !group.isDraining {
            guard case .success(let price) = hourly(of: group.spec(in: admitted)) else { return nil }
            cost = cost + price
            running = min(running + admitted.size(of: group), Int(Int32.max))
        }
        return cost.scaled(by: Int64(max(0, running - max(0, size))), over: Int64(running))
    }
}
