import InterlockAPI

/// Splits the cost of a mixed pool's nodes among the pool's owners.
///
/// A node in a mixed pool can belong partly to the base and partly to a lease. Each owner therefore pays a share of
/// every node, in proportion to what its part of the size adds to the most expensive mix. No owner pays more than was
/// reserved for it.
public struct CostSplit: Sendable {
    private var shares: [(owner: PoolOwners.Share, weight: Int128)] = []

    /// - Parameter owners: of all the size that the nodes take, from `PoolOwners.shares(of:)`.
    public init(among owners: [PoolOwners.Share], of pool: GPUNodePoolSpec, at prices: PriceTable) {
        if owners.count > 1 {
            var (spec, beneath) = (pool, Int128(0))
            spec.replicas = 0
            for owner in owners {
                spec.replicas = spec.desiredReplicas + owner.nodes
                let cost = max(beneath, prices.knownMillionths(of: spec))
                shares.append((owner, cost - beneath))
                beneath = cost
            }
        }
        // The nodes can have a price even if the most expensive mix has none.
        if shares.allSatisfy({ $0.weight == 0 }) { shares = owners.map { ($0, Int128(max(1, $0.nodes))) } }
    }

    /// What each owner pays of an amount. The results add up to it exactly.
    public func amountsByOwner(of amount: Money) -> [(owner: PoolOwners.Share, amount: Money)] {
        let whole = shares.reduce(0) { $0 + $1.weight }
        var (weight, given) = (Int128(0), Int128(0))
        return shares.filter { $0.weight > 0 }.map { share in
            weight += share.weight
            let part = Int128(amount.millionths) * weight / whole - given
            given += part
            return (share.owner, Money(clamping: part))
        }
    }
}
