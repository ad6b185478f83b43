import JSON
import Synchronization

/// The nodes and the NodePools of a cluster at one time. A change makes a new instance, so caches compare identities.
package final class ClusterMachines: Sendable {
    let nodes: [ClusterNode]
    let nodePools: [JSONValue]
    /// The objects that have a node.
    let sources: Set<NodeSource>
    private let remembered: Mutex<ClusterChoices?> = Mutex(nil)

    /// Without a cluster, estimates use only the price list.
    package static let unknown: ClusterMachines = ClusterMachines(nodes: [], nodePools: [])

    /// Everything that depends on prices is left until an estimate needs it.
    ///
    /// - Parameter nodePools: objects of `karpenter.sh/v1`.
    package init(nodes: [ClusterNode], nodePools: [JSONValue]) {
        self.nodes = nodes
        self.nodePools = nodePools
        sources = Set(nodes.compactMap(\.origin.source))
    }

    /// These machines and some more, each of which replaces the one of the same name.
    package func adding(nodes: [ClusterNode], nodePools: [JSONValue]) -> ClusterMachines {
        guard !nodes.isEmpty || !nodePools.isEmpty else { return self }
        func name(of object: JSONValue) -> String? { object[path: "metadata", "name"]?.stringValue }
        let nodeNames: Set<String> = Set(nodes.map(\.name))
        let poolNames: Set<String?> = Set(nodePools.map(name(of:)))
        return ClusterMachines(
            nodes: self.nodes.filter { !nodeNames.contains($0.name) } + nodes,
            nodePools: self.nodePools.filter { !poolNames.contains(name(of: $0)) } + nodePools)
    }

    /// Nil if nothing is known about the cluster.
    func choices(beside groups: GovernedGroups, at prices: PriceTable) -> ClusterChoices? {
        guard !nodes.isEmpty || !nodePools.isEmpty else { return nil }
        if let known = remembered.withLock({ $0 }), known.groups === groups, known.prices.isSame(as: prices) {
            return known
        }
        let choices = ClusterChoices(nodes: nodes, nodePools: nodePools, groups: groups, prices: prices)
        remembered.withLock { $0 = choices }
        return choices
    }
}
