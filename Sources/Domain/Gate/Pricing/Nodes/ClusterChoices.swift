import InterlockAPI
import KubeCore
import Machines
import Synchronization

/// Where in a cluster some pods can run.
struct PodReach: Sendable {
    /// Of the nodes and templates that fit.
    var origins: Set<NodeOrigin> = []
    /// Whether nothing suggests that the pods can also run on machines that the cluster does not show.
    var isComplete: Bool = true
    /// The most pods that share one device on these nodes.
    var sharing: Int = 1
    var offers: [PriceTable.Offer] = []
    /// Why a machine may cost more than `offers`, as a clause. The price list then applies, too.
    var doubt: String?
    let confinement: Confinement = Confinement()

    /// Remembers the pools that confine the pods. Thousands of workloads can share a reach over thousands of pools.
    final class Confinement: Sendable {
        private let known: Mutex<(revision: Revision, pools: [ObjectKey])?> = Mutex(nil)

        func pools(at revision: Revision, compute: () -> [ObjectKey]) -> [ObjectKey] {
            if let known = known.withLock({ $0 }), known.revision === revision { return known.pools }
            let pools: [ObjectKey] = compute()
            known.withLock { $0 = (revision, pools) }
            return pools
        }
    }
}

/// The accelerator machines that a cluster has or can launch, according to one price table.
final class ClusterChoices: Sendable {
    /// What a reach depends on.
    struct Demand: Hashable {
        let placement: PodPlacement
        /// Nil for any accelerator.
        let resource: String?
        /// Of one pod.
        let gpuUnits: Int
        /// The extended resources that the pod names.
        let requested: Set<String>
    }

    struct Node: Sendable {
        let node: ClusterNode
        let hardware: NodeHardware

        func label(_ key: String) -> String? { node.label(key) }
    }

    struct Template: Sendable {
        let template: NodeTemplate
        /// Not empty.
        let kinds: [NodeKind]
    }

    private struct Likeness: Hashable {
        let labels: Int
        let machine: NodeMachine
        let origin: NodeOrigin
        let taints: [NodeTaint]
    }

    let prices: PriceTable
    let groups: GovernedGroups
    let nodes: [Node]
    /// One of each set of nodes that differ only in their names.
    let samples: [Node]
    let templates: [Template]
    /// The objects whose templates are known, with or without accelerators.
    let described: Set<NodeSource>
    /// The instance types of the PriceBooks, by their names in lower case.
    let instanceTypes: [String: InstanceTypeFacts]
    /// Of all nodes. A NodePool that names no region launches its nodes there.
    let regions: [String]
    private let nodePools: [NodeTemplate]
    private let reaches: Mutex<[Demand: PodReach]> = Mutex([:])

    init(nodes all: [ClusterNode], nodePools: [ClusterNodePool], groups: GovernedGroups, prices: PriceTable) {
        var names = DeviceNames(table: prices)
        var hardware: [NodeMachine: NodeHardware] = [:]
        let machines: Set<NodeMachine> = Set(all.map(\.machine))
        for machine in machines { hardware[machine] = NodeHardware(machine.evidence, names: &names) }
        let nodes: [Node] = all.compactMap { node in hardware[node.machine].map { Node(node: node, hardware: $0) } }
        var seen: Set<Likeness> = []
        samples = nodes.filter { entry in
            let node: ClusterNode = entry.node
            let likeness = Likeness(
                labels: node.labels.likeness, machine: node.machine, origin: node.origin, taints: node.taints)
            return seen.insert(likeness).inserted
        }
        let types: [String: InstanceTypeFacts] = prices.instanceTypes
        let known: [Template] =
            nodePools.map { Template(template: $0.template, kinds: $0.kinds(described: types, at: prices)) }
            + groups.templates.values.map { Template(template: $0, kinds: $0.kinds(described: types)) }
        templates = known.filter { !$0.kinds.isEmpty }
        described = Set(known.compactMap(\.template.origin.source))
        regions = Set(machines.compactMap(\.region)).sorted()
        instanceTypes = types
        self.nodePools = nodePools.map(\.template)
        self.nodes = nodes
        self.prices = prices
        self.groups = groups
    }

    /// Whether Karpenter can launch only accelerator nodes for pods that request no device.
    func launchesOnlyAccelerators(for selection: NodeSelection) -> Bool {
        guard !selection.isTooLarge else { return false }
        let fitting: [NodeTemplate] = nodePools.filter { pool in
            selection.tolerates(pool.taints, requesting: [])
                && selection.terms.contains { pool.mayMeet($0, hasOtherLabels: false) }
        }
        // Pods that only avoid some nodes can also run outside of NodePools.
        return !fitting.isEmpty && selection.terms.allSatisfy { $0.contains(where: \.isList) }
            && fitting.allSatisfy { $0.emptyTime != nil && $0.hasOnlyAccelerators(described: instanceTypes) }
    }

    /// A cluster has many workloads, and few different demands.
    func reach(of demand: Demand) -> PodReach {
        if let known = reaches.withLock({ $0[demand] }) { return known }
        let reach: PodReach = ReachSearch(for: demand, in: self).result
        let maximumCachedDemands: Int = 1_024
        reaches.withLock { reaches in
            if reaches.count >= maximumCachedDemands { reaches.removeAll() }
            reaches[demand] = reach
        }
        return reach
    }
}
