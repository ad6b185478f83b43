import InterlockAPI

/// What running nodes are charged while the PriceBooks have no price for them.
package struct SubstitutePrice: Sendable, Hashable {
    package let hourly: Money
    /// False for the last known price. Spend at an upper bound is only assumed.
    package let isUpperBound: Bool
}

/// Prices for counting pools that exist. The gate admits no change of a pool at a substitute price.
extension PriceTable {
    /// The hourly cost of all nodes of a spec that has no price. Nil if no node has any price, here or in `known`.
    package func substitute(for spec: GPUNodePoolSpec, known: [KnownPrice]) -> SubstitutePrice? {
        if !spec.isMixed, let last = known.lastPrice(of: spec) {
            return SubstitutePrice(hourly: last * spec.desiredReplicas, isUpperBound: false)
        }
        let similar = spec.isMixed ? known.highestPrice(perUnitOf: spec) : highestPrice(ofNodesLike: spec)
        guard let bound = similar ?? highestPrice(ofAnyNodeFor: spec, known: known) else { return nil }
        return SubstitutePrice(hourly: bound * spec.desiredReplicas, isUpperBound: true)
    }

    /// The current price of each kind of node that the pools have or can start, followed by the earlier prices of other
    /// kinds.
    package func knownPrices(of pools: [GPUNodePoolStatus], keeping earlier: [KnownPrice]) -> [KnownPrice] {
        var current: [KnownPrice: Money] = [:]
        for status in pools {
            guard let admitted = status.admitted else { continue }
            var nodes = status.machineGroups.map { $0.spec(in: admitted) }
            if case .success(let possible) = machines(of: admitted) { nodes += possible }
            for var node in nodes {
                node.replicas = 1
                let kind = KnownPrice(kindOf: node)
                if current[kind] == nil, case .success(let price) = hourly(of: node) { current[kind] = price }
            }
        }
        var all: [KnownPrice] = []
        for (kind, price) in current {
            var entry = kind
            entry.hourly = price
            all.append(entry)
        }
        all.sort { $0.order < $1.order }
        all += earlier.filter { current[$0.kind] == nil }
        return Array(all.prefix(KnownPrice.maximumKept))
    }

    /// The GPUs of an instance type, from `known` if the PriceBooks no longer list it.
    package func facts(of instanceType: String, known: [KnownPrice]) -> InstanceTypeFacts? {
        if case .success(let listed) = facts(of: instanceType) { return listed }
        guard let last = known.first(where: { $0.instanceType == instanceType }) else { return nil }
        var remembered = InstanceTypeFacts()
        (remembered.name, remembered.gpuClass, remembered.gpus) = (instanceType, last.gpuClass, last.gpusPerNode)
        return remembered
    }

    /// PriceBooks with a problem may have different currencies, so their amounts cannot be compared.
    private var usablePrices: [Subject: [Price]] { problem == nil ? prices : [:] }

    /// The highest price of the node's instance type, or else of its GPU class, in any region and at any date.
    func highestPrice(ofNodesLike spec: GPUNodePoolSpec) -> Money? {
        func highest(_ subject: Subject) -> Money? {
            // A spot price is no upper bound for an on-demand node.
            let bounds = (usablePrices[subject] ?? []).filter { price in
                guard let type = price.capacityType else { return true }
                return type == .onDemand || type == spec.capacityType
            }
            return bounds.map(\.hourly).max()
        }
        if let type = spec.instanceType, let price = highest(.instanceType(type)) { return price }
        let perGPU: Money? = GPUClassNames.all(of: spec.gpuClass).compactMap { highest(.gpuClass($0)) }.max()
        return perGPU.map { $0 * max(1, spec.gpusPerNode) }
    }

    /// The price of the most expensive node. A price per GPU counts for the largest node.
    private func highestPrice(ofAnyNodeFor spec: GPUNodePoolSpec, known: [KnownPrice]) -> Money? {
        let largest: Int = facts.values.joined().map(\.gpus).max() ?? 1
        let gpus: Int = max(largest, spec.gpusPerNode)
        var amounts: [Money] = known.map(\.hourly)
        for price in usablePrices.values.joined() {
            amounts.append(price.instanceType == nil ? price.hourly * gpus : price.hourly)
        }
        return amounts.max()
    }
}

extension [KnownPrice] {
    fileprivate func lastPrice(of node: GPUNodePoolSpec) -> Money? {
        let wanted = KnownPrice(kindOf: node)
        if let same = first(where: { $0.kind == wanted }) { return same.hourly }
        // Without a PriceBook, a machine has an instance type but no GPU class.
        guard let type = node.instanceType, node.gpuClass.isEmpty else { return nil }
        let sameType = first { (entry: KnownPrice) -> Bool in
            entry.instanceType == type && entry.region == node.region && entry.capacityType == node.capacityType
        }
        return sameType?.hourly
    }

    /// The highest price of one unit of a mixed pool's size, which is a node or a GPU.
    fileprivate func highestPrice(perUnitOf pool: GPUNodePoolSpec) -> Money? {
        var amounts: [Money] = []
        for entry in self where entry.region == pool.region {
            guard let type = entry.instanceType, pool.allInstanceTypes.contains(type) else { continue }
            let units = Int64(pool.countsGPUs ? Swift.max(1, entry.gpusPerNode) : 1)
            let (quotient, remainder) = entry.hourly.millionths.quotientAndRemainder(dividingBy: units)
            amounts.append(Money(millionths: remainder > 0 ? quotient + 1 : quotient))
        }
        return amounts.max()
    }
}

extension KnownPrice {
    /// An entry without an amount, which identifies a kind of node.
    fileprivate init(kindOf node: GPUNodePoolSpec) {
        self.init()
        (instanceType, gpuClass, gpusPerNode) = (node.instanceType, node.gpuClass, node.gpusPerNode)
        (capacityType, region) = (node.capacityType, node.region)
    }

    fileprivate var kind: KnownPrice {
        var entry = self
        entry.hourly = .zero
        return entry
    }

    fileprivate var order: (String, String, Int, String, String) {
        (instanceType ?? "", gpuClass, gpusPerNode, capacityType.rawValue, region)
    }
}

extension GPUNodePoolStatus {
    /// The existing nodes. A status that has only their number describes nodes of the admitted type.
    public var machineGroups: [MachineGroup] {
        guard machines.isEmpty, let admitted, let nodes, nodes > 0 else { return machines }
        return [MachineGroup(nodes: nodes, like: admitted)]
    }
}

extension MachineGroup {
    /// Nodes of a pool's own type.
    public init(nodes: Int, like spec: GPUNodePoolSpec) {
        self.init()
        self.nodes = nodes
        instanceType = spec.instanceType
        gpuClass = spec.gpuClass
        gpusPerNode = spec.gpusPerNode
        capacityType = spec.capacityType
        region = spec.region
    }
}
