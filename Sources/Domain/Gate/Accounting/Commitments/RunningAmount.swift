import InterlockAPI

/// The amount for the existing nodes of a pool, each valued by its own instance type.
///
/// A node that is not draining occupies one of the admitted places, and adds only what it costs beyond an admitted
/// node. A draining node occupies no place, because the provider can replace it in the meantime. In a mixed pool, a
/// place is one unit of the pool's size.
struct RunningAmount: Sendable {
    /// The amount for all occupied places; zero unless they exceed the admitted size. They are valued as the admitted
    /// instance type, or at their own prices in a mixed pool.
    private(set) var places: Int128 = 0
    /// The amount beyond the places: draining nodes, and the surcharge for more expensive nodes.
    private(set) var extra: Int128 = 0

    /// - Parameter value: the amount of one spec.
    init(of pool: Commitments.Pool, value: (GPUNodePoolSpec) -> Int128) {
        guard !pool.machines.isEmpty else { return }
        guard let admitted = pool.admitted else {
            extra = pool.machines.reduce(0) { $0 + value($1.spec(in: GPUNodePoolSpec())) }
            return
        }
        func asAdmitted(_ size: Int) -> Int128 {
            var spec = admitted
            spec.replicas = size
            return value(spec)
        }
        var (staying, inPlaces) = (0, Int128(0))
        for group in pool.machines {
            let own = value(group.spec(in: admitted))
            let size = group.isDraining ? 0 : admitted.size(of: group)
            let placed = size == 0 ? 0 : min(own, asAdmitted(size))
            extra += own - placed
            inPlaces += placed
            staying = min(staying + size, Int(Int32.max))
        }
        // A pool above its admitted size starts no new nodes, so a cheap mix cannot turn into the most expensive one.
        if staying > admitted.desiredReplicas { places = admitted.isMixed ? inPlaces : asAdmitted(staying) }
    }
}

extension PriceTable {
    /// What the existing nodes of a pool cost per hour; without a provider, the admitted ones.
    public func hourly(ofNodesIn status: GPUNodePoolStatus) -> Result<Money, PriceProblem> {
        guard let admitted = status.admitted else { return .success(.zero) }
        guard status.nodes != nil else { return hourly(of: admitted) }
        var sum: Int128 = 0
        for group in status.machineGroups {
            switch hourly(of: group.spec(in: admitted)) {
            case .success(let cost): sum += Int128(cost.millionths)
            case .failure(let problem): return .failure(problem)
            }
        }
        return .success(Money(clamping: sum))
    }
}
