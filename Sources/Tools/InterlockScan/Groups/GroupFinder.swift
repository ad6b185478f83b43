import Gate
import InterlockAPI
import JSON
import KubeCore
import Machines
import Providers
import Text

/// Joins the nodes of a cluster with the objects that make them.
struct GroupFinder {
    private let survey: Survey
    private let nodes: AcceleratorNodes
    private let place: ClusterPlace
    private let market: MachineMarket
    /// Each with its nodes.
    private(set) var groups: [(group: ScannedGroup, nodes: [AcceleratorNodes.Node])] = []
    private(set) var problems: [ScanProblem] = []

    init(_ survey: Survey, nodes: AcceleratorNodes, place: ClusterPlace, market: MachineMarket) {
        (self.survey, self.nodes, self.place, self.market) = (survey, nodes, place, market)
        var objects: [GroupKey: [JSONValue]] = [:]
        for object in survey.makers { objects[Self.key(of: object), default: []].append(object) }
        for key in Set(objects.keys).union(nodes.byGroup.keys) {
            let sample = nodes.samples[key]
            var owners: [JSONValue] = []
            for object in objects[key] ?? [] {
                // An operator can manage other clusters, too, with groups of the same name.
                let isOfOthers = sample?.origin.flatMap { NodeGroupFacts(object)?.mayOwn($0.value) } == false
                if sample == nil || isOfOthers { add(key, object: object, nodes: nil) } else { owners.append(object) }
            }
            guard sample != nil || nodes.byGroup[key] != nil else { continue }
            if owners.count > 1, nodes.byGroup[key] != nil {
                let names = owners.map(\.key.description).sorted().joined(separator: ", ")
                report(.brokenObject, "several objects describe a node group \(key.name), so none is used: \(names)")
            }
            add(key, object: owners.count == 1 ? owners[0] : nil, nodes: nodes.byGroup[key] ?? [])
        }
    }

    private static func key(of object: JSONValue) -> GroupKey {
        if let facts = NodeGroupFacts(object) {
            return GroupKey(maker: .nodeGroup(facts.name.kind), name: facts.name.name)
        }
        let makers: [String: GroupMaker] = [
            ResourceKind.machineDeployment.kind: .machineDeployment, ResourceKind.machinePool.kind: .machinePool,
        ]
        let maker = makers[object["kind"]?.stringValue ?? ""] ?? .nodePool
        return GroupKey(maker: maker, namespace: object.key.namespace, name: object.key.name)
    }

    /// - Parameter here: its accelerator nodes; nil if it has no node at all in this cluster.
    private mutating func add(_ key: GroupKey, object: JSONValue?, nodes here: [AcceleratorNodes.Node]?) {
        let own = here ?? []
        var group = ScannedGroup(key, nodes: own)
        guard let object else { return groups += own.isEmpty ? [] : [(group, own)] }
        group.object = object
        group.namespace = object.key.namespace.isEmpty ? nil : object.key.namespace
        group.pool = pool(of: object, maker: key.maker)
        let hasNodesHere = here != nil
        if hasNodesHere, own.isEmpty { group.platform = nodes.samples[key]?.evidence.platform }
        var hasAccelerators: Bool
        var isDoubtful = !hasNodesHere
        if let facts = NodeGroupFacts(object) {
            hasAccelerators = group.describe(nodeGroup: facts, in: place, market: market)
            isDoubtful = isDoubtful && !Self.haveNoAccelerators(facts.instanceTypes)
            if hasAccelerators, !hasNodesHere, survey.nodes != nil, let size = facts.reported ?? facts.size, size > 0 {
                let count = NumberText.count(size, "node")
                report(.notRead, "\(group.title) specifies \(count), but none is in this cluster, so none is counted")
            }
        } else if key.maker == .nodePool {
            hasAccelerators = group.describe(nodePool: object, in: place, market: market)
            isDoubtful = !group.allowed.isEmpty || group.isForeign
            if hasAccelerators, let doubt = NodePoolSpec(nodePool: object).unevaluatedText {
                report(.unknownMachine, "\(group.title): \(doubt)")
            }
        } else {
            let type = survey.infrastructureTypes[InfrastructureReference(of: object)]
            hasAccelerators = group.describe(
                clusterAPI: object, type: type, hasNodesHere: hasNodesHere, in: place, market: market)
            isDoubtful = isDoubtful && !Self.haveNoAccelerators(type.map { [$0] } ?? [])
        }
        hasAccelerators = hasAccelerators || !own.isEmpty
        if hasAccelerators { groups.append((group, own)) }
        if !hasAccelerators, isDoubtful {
            report(
                .unknownMachine,
                """
                \(group.title) is omitted: it has no accelerator node in this cluster, and its instance types \
                are unknown
                """)
        }
    }

    private static func haveNoAccelerators(_ types: [String]) -> Bool {
        !types.isEmpty && types.allSatisfy { MachineType.hasNoAccelerators($0) || MachineType.acceptsAttachedGPUs($0) }
    }

    private mutating func report(_ kind: ScanProblem.Kind, _ message: String) {
        problems.append(ScanProblem(kind: kind, message: message))
    }

    /// The pool whose admitted spec names the object, or that made it.
    private func pool(of object: JSONValue, maker: GroupMaker) -> ObjectKey? {
        let key = object.key
        let labels = object[path: "metadata", "labels"]
        return survey.pools.first { pool in
            guard let provider = pool[path: "status", "admitted", "provider"] else { return false }
            guard maker != .nodePool else {
                let isOwn =
                    labels?[PoolKey.namespace]?.stringValue == pool.key.namespace
                    && labels?[PoolKey.name]?.stringValue == pool.key.name
                return provider[path: "nodePool", "name"]?.stringValue == key.name
                    || provider["karpenter"] != nil && isOwn
            }
            let reference = provider["nodeGroup"] ?? provider["clusterAPI"]
            return pool.key.namespace == key.namespace && reference?["name"]?.stringValue == key.name
                && reference?["kind"] == object["kind"]
        }?.key
    }
}
