import HashTreeCollections
import InterlockAPI
import JSON
import KubeCore

/// Finds pools by the objects that make their nodes. A lookup does not depend on the number of pools.
struct PoolIndex: Sendable {
    private var bySource: TreeDictionary<NodeSource, [ObjectKey]> = [:]
    /// The pools whose nodes only their owner labels, by the pool's name.
    private var byLabel: TreeDictionary<String, [ObjectKey]> = [:]
    /// Stands for one state of the pools, as far as it decides which pool pays for a node or confines a pod. It outlasts
    /// changes of size, because the sums of all workloads are computed again for each new one.
    private(set) var revision: Revision = Revision()
    private(set) var groups: GovernedGroups = .none

    /// The pools that name the object in their admitted or reserved spec, in order.
    func pools(of source: NodeSource) -> [ObjectKey] { bySource[source] ?? [] }

    func pools(labeled name: String) -> [ObjectKey] { byLabel[name] ?? [] }

    mutating func replace(_ old: Commitments.Pool?, by new: Commitments.Pool?, at key: ObjectKey) {
        guard old?.governance != new?.governance else { return }
        revision = Revision()
        Self.move(key, from: old?.source, to: new?.source, in: &bySource)
        Self.move(key, from: old?.ownersLabel, to: new?.ownersLabel, in: &byLabel)
        let template: NodeTemplate? = new.flatMap { NodeTemplate(of: $0) }
        guard template != groups.templates[key] else { return }
        var templates: [ObjectKey: NodeTemplate] = groups.templates
        templates[key] = template
        groups = GovernedGroups(templates)
    }

    private static func move<Place: Hashable>(
        _ key: ObjectKey, from old: Place?, to new: Place?, in table: inout TreeDictionary<Place, [ObjectKey]>
    ) {
        guard old != new else { return }
        if let old {
            let rest: [ObjectKey] = (table[old] ?? []).filter { $0 != key }
            table[old] = rest.isEmpty ? nil : rest
        }
        if let new {
            var keys: [ObjectKey] = table[new] ?? []
            keys.insert(key, at: keys.firstIndex { key < $0 } ?? keys.count)
            table[new] = keys
        }
    }
}

extension Commitments.Pool {
    fileprivate struct Governance: Equatable {
        /// Without their sizes.
        let specs: [GPUNodePoolSpec?]
        let nameOnNodes: String?
        let hasSurplus: Bool
    }

    fileprivate var governance: Governance {
        let specs: [GPUNodePoolSpec?] = [admitted, admitted == nil ? reserved : nil].map { spec in
            var spec = spec
            spec?.replicas = nil
            return spec
        }
        // Interlock's own NodePools confine their pods at any size.
        let hasSurplus = (admitted ?? reserved).map { $0.provider.karpenter == nil && hasMoreNodes(than: $0) } ?? false
        return Governance(specs: specs, nameOnNodes: nameOnNodes, hasSurplus: hasSurplus)
    }

    /// Nodes that drain do not count.
    func hasMoreNodes(than spec: GPUNodePoolSpec) -> Bool {
        machines.filter { !$0.isDraining }.reduce(Int128(0)) { $0 + Int128(spec.size(of: $1)) }
            > Int128(spec.desiredReplicas)
    }

    /// The existing object that the pool governs, or will.
    var source: NodeSource? {
        (admitted ?? reserved).flatMap { NodeSource($0.provider, in: key.namespace, nameOnNodes: nameOnNodes) }
    }

    /// The value of `PoolKey.name`, if it is the owner of the nodes who sets that label.
    fileprivate var ownersLabel: String? {
        guard let admitted, admitted.provider.karpenter == nil, !admitted.isReference else { return nil }
        return key.name
    }
}

/// A workload with pods on the nodes of a pool.
package struct PoolTenant: Sendable, Hashable {
    package let pool: ObjectKey
    package let kind: TargetKind
    package let workload: ObjectKey

    package init(pool: ObjectKey, kind: TargetKind, workload: ObjectKey) {
        self.pool = pool
        self.kind = kind
        self.workload = workload
    }
}

extension Commitments {
    /// The pool whose account already pays for a node; nil if there is none.
    package func pool(governing node: ClusterNode) -> ObjectKey? { pool(governing: node.origin) }

    func pool(governing origin: NodeOrigin) -> ObjectKey? {
        for key in origin.source.map(index.pools(of:)) ?? [] {
            guard let spec = self[key]?.admitted else { continue }
            // An operator can manage a group of the same name in another cluster.
            if spec.provider.nodeGroup == nil || origin.region ?? spec.region == spec.region { return key }
        }
        guard let name = origin.poolName else { return nil }
        guard let namespace = origin.poolNamespace else { return index.pools(labeled: name).first }
        let key = ObjectKey(namespace: namespace, name: name)
        guard let pool = self[key] else { return nil }
        guard pool.admitted?.provider.karpenter != nil else { return pool.ownersLabel == nil ? nil : key }
        // The pool counts the machines of its own NodePool, and not every node that has its labels.
        guard case .nodePool(let nodePool)? = origin.source else { return nil }
        return pool.nameOnNodes ?? nodePool == nodePool ? key : nil
    }
}

extension NodeTemplate {
    /// Nil unless the pool governs a node group.
    init?(of pool: Commitments.Pool) {
        guard let spec = pool.admitted, case .nodeGroup(let kind, let name)? = pool.source else { return nil }
        var labels = JSONObject()
        for (key, value) in spec.labels { labels[key] = .string(value) }
        labels[ReferenceLabel.of(kind)] = .string(name)
        let lists: [(key: String, values: [String])] = [
            ("node.kubernetes.io/instance-type", spec.allInstanceTypes),
            ("topology.kubernetes.io/region", [spec.region]),
            (Self.capacityLabel, spec.allCapacityTypes.map(Self.label(of:))),
        ]
        let requirements: [JSONValue] = lists.map { list in
            ["key": .string(list.key), "operator": "In", "values": .array(list.values.map(JSONValue.string))]
        }
        let template: JSONValue = ["requirements": .array(requirements), "taints": .array(spec.taints.map(\.json))]
        self.init(["spec": ["template": ["spec": template]]], labels: labels, region: spec.region, isGoverned: true)
    }
}
