import InterlockAPI
import KubeCore

/// Prices bound pods by their nodes. It remembers its results, because a node has few different pods.
struct PodPricing {
    /// What one bound pod holds.
    struct Holding {
        let share: NodeShare
        /// The pool that pays for its node.
        let pool: ObjectKey?
        let nodeDeletedAt: Timestamp?
    }

    private struct Key: Hashable {
        let template: ObjectIdentifier
        let node: String
    }

    let pools: PoolRoom
    let prices: PriceTable
    private var known: [Key: Holding?] = [:]

    private var estimates: [ObjectIdentifier: [Int: WorkloadSize]] = [:]
    private var wholePrices: [NodeMachine: Money?] = [:]
    private var slices: [String: [Int: [NodeTenants.Slice]]] = [:]
    /// The number of running pods that use the same claims.
    private var sharers: [[DeviceClaim]: Int] = [:]

    init(_ workloads: NamespaceWorkloads, _ pools: PoolRoom, prices: PriceTable) {
        for pod in workloads.pods.values where pod.node != nil && pod.until == nil {
            if let claims = pod.template.sharedClaims { sharers[claims, default: 0] += 1 }
        }
        self.pools = pools
        self.prices = prices
    }

    func knows(node: String) -> Bool { pools.commitments.existing.nodes[node] != nil }

    /// The size of pods whose node is not known.
    mutating func estimate(of count: Int, like template: PodTemplate, in namespace: String) -> WorkloadSize {
        if let size = estimates[ObjectIdentifier(template)]?[count] { return size }
        var shape = WorkloadShape()
        shape.podSets = [template.set]
        let size = WorkloadSize(of: shape, copies: count, in: namespace, pools, prices: prices)
        estimates[ObjectIdentifier(template), default: [:]][count] = size
        return size
    }

    /// What a pod pays beyond its GPUs, because it keeps an autoscaled node.
    ///
    /// - Parameter includesPools: whether that also applies to a node that a pool pays for.
    mutating func rest(of pod: PodRecord, includesPools: Bool = false) -> [NodeTenants.Slice] {
        guard let name = pod.node, let tenants = pools.commitments.existing.tenants[name] else { return [] }
        if let known = slices[name] { return known[pod.uid] ?? [] }
        var found: [Int: [NodeTenants.Slice]] = [:]
        if let node = pools.commitments.existing.nodes[name], let emptyTime = node.emptyTime,
            includesPools || pools.commitments.pool(governing: node.node) == nil, let price = price(of: node)
        {
            found = tenants.slices(of: price, on: node, emptyTime: emptyTime) {
                holding(of: $0, on: name)?.share.hourly ?? .zero
            }
        }
        slices[name] = found
        return found[pod.uid] ?? []
    }

    /// What an autoscaled node has cost before this pod became its first one. An earlier controller may have seen other pods.
    mutating func startupCost(of pod: PodRecord) -> Money? {
        let existing: WorkloadInventory = pools.commitments.existing
        guard let name = pod.node, let node = existing.nodes[name], node.emptyTime != nil,
            let created = node.node.createdAt,
            existing.podsWatchedSince.map({ $0.second <= created.second }) == true,
            let time = existing.tenants[name]?.startupTime(of: node.node, for: pod.uid)
        else { return nil }
        return price(of: node)?.scaled(by: time.components.seconds, over: 3_600)
    }

    private mutating func price(of node: KnownNode) -> Money? {
        if let known = wholePrices[node.node.machine] { return known }
        let price: Money? = prices.hourly(ofWhole: node.node.machine)
        wholePrices[node.node.machine] = .some(price)
        return price
    }

    /// Nil if the pod has no accelerator, or its node is not known.
    mutating func holding(of template: PodTemplate, on name: String) -> Holding? {
        let key = Key(template: ObjectIdentifier(template), node: name)
        if let found = known[key] { return found }
        var holding: Holding?
        if let node = pools.commitments.existing.nodes[name],
            var share = prices.share(of: template.set.devices, claims: template.set.claims, on: node.node)
        {
            if let pods = template.sharedClaims.flatMap({ sharers[$0] }) {
                share.gpuUnits /= pods
                share.hourly = share.hourly.scaled(by: 1, over: Int64(pods))
            }
            holding = Holding(
                share: share, pool: pools.commitments.pool(governing: node.node), nodeDeletedAt: node.deletedAt)
        }
        known[key] = .some(holding)
        return holding
    }
}
