import InterlockAPI
import JSON
import Machines
import Synchronization

/// The nodes and the NodePools of a cluster at one time. A change makes a new instance, so caches compare identities.
package final class ClusterMachines: Sendable {
    let revision: Revision = Revision()
    let nodes: [ClusterNode]
    let nodePools: [ClusterNodePool]
    /// The objects that have a node.
    let sources: Set<NodeSource>
    private let remembered: Mutex<ClusterChoices?> = Mutex(nil)

    /// Without a cluster, estimates use only the price list.
    package static let unknown: ClusterMachines = ClusterMachines(nodes: [], nodePools: [])

    /// Everything that depends on prices is left until an estimate needs it.
    ///
    /// - Parameter nodePools: objects of `karpenter.sh/v1`.
    package convenience init(nodes: [ClusterNode], nodePools: [JSONValue]) {
        self.init(nodes, nodePools.map(ClusterNodePool.init))
    }

    init(_ nodes: [ClusterNode], _ nodePools: [ClusterNodePool]) {
        self.nodes = nodes
        self.nodePools = nodePools
        sources = Set(nodes.compactMap(\.origin.source))
    }

    /// These machines and some more, each of which replaces the one of the same name.
    package func adding(nodes: [ClusterNode], nodePools: [JSONValue]) -> ClusterMachines {
        guard !nodes.isEmpty || !nodePools.isEmpty else { return self }
        let added: [ClusterNodePool] = nodePools.map(ClusterNodePool.init)
        let nodeNames: Set<String> = Set(nodes.map(\.name))
        let poolNames: Set<String?> = Set(added.map(\.name))
        return ClusterMachines(
            self.nodes.filter { !nodeNames.contains($0.name) } + nodes,
            self.nodePools.filter { !poolNames.contains($0.name) } + added)
    }

    /// Nil if nothing is known about the cluster.
    func choices(beside groups: GovernedGroups, at prices: PriceTable) -> ClusterChoices? {
        guard !nodes.isEmpty || !nodePools.isEmpty else { return nil }
        // Under the lock, so that reconciles which run at the same time do not all compute it.
        return remembered.withLock { known in
            if let known, known.groups === groups, known.prices.isSame(as: prices) { return known }
            known = ClusterChoices(nodes: nodes, nodePools: nodePools, groups: groups, prices: prices)
            return known
        }
    }
}

/// A NodePool of Karpenter. It is read once, and outlasts the changes of all other nodes and NodePools.
final class ClusterNodePool: Sendable {
    let name: String?
    let template: NodeTemplate
    private let remembered: Mutex<(prices: PriceTable, kinds: [NodeKind])?> = Mutex(nil)

    init(_ object: JSONValue) {
        name = object[path: "metadata", "name"]?.stringValue
        template = NodeTemplate(nodePool: object)
    }

    /// - Parameter described: the instance types of `prices`.
    func kinds(described: [String: InstanceTypeFacts], at prices: PriceTable) -> [NodeKind] {
        remembered.withLock { known in
            if let known, known.prices.isSame(as: prices) { return known.kinds }
            let kinds: [NodeKind] = template.kinds(described: described)
            known = (prices, kinds)
            return kinds
        }
    }
}
