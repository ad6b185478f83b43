import JSON

/// The nodes and the NodePools of a cluster at one time. A change makes a new instance, so caches compare identities.
package final class ClusterMachines: Sendable {
    let nodes: [ClusterNode]
    let nodePools: [JSONValue]

    /// Without a cluster, estimates use only the price list.
    package static let unknown: ClusterMachines = ClusterMachines(nodes: [], nodePools: [])

    /// - Parameter nodePools: objects of `karpenter.sh/v1`.
    package init(nodes: [ClusterNode], nodePools: [JSONValue]) {
        self.nodes = nodes
        self.nodePools = nodePools
    }
}
