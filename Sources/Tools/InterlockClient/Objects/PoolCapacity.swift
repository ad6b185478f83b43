import InterlockAPI

/// What a pool has and costs now.
package struct PoolCapacity: Sendable {
    /// Nil without a provider that reports them.
    package let nodes: Int?
    /// `4 nodes` or `32 GPUs`, as admitted; nil if nothing is.
    package let size: String?
    package let hourlyCost: Money?
    package let currency: String?

    init(_ status: GPUNodePoolStatus) {
        nodes = status.nodes
        size = status.replicas.flatMap { status.admitted?.sizeText($0) }
        (hourlyCost, currency) = (status.hourlyCost, status.currency)
    }

    /// Whether the cost is that of the admitted size, because the pool has no provider.
    package var isPricedAsAdmitted: Bool { nodes == nil && hourlyCost ?? .zero > .zero }

    package var isUnpriced: Bool { size != nil && hourlyCost == nil }
}
