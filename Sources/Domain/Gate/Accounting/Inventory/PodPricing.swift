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
