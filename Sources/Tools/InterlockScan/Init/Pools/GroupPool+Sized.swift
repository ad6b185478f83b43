import InterlockAPI
import JSON
import KubeCore
import Machines
import Providers
import Text

/// Groups whose object has a size in nodes.
extension GroupPool {
    mutating func govern(nodeGroup object: JSONValue, of group: ScannedGroup, catalog: MachineCatalog) throws(Obstacle)
    {
        guard let facts = NodeGroupFacts(object) else {
            throw Obstacle("Interlock does not support the kind of its object")
        }
        let title = "\(facts.name.kind.rawValue) \(facts.key)"
        guard !facts.instanceTypes.isEmpty else {
            throw Obstacle(
                "\(title) specifies no instance type; declare one with the annotation \(PoolKey.instanceType)")
        }
        guard let limit = facts.limit else {
            throw Obstacle("\(title) does not specify how many nodes it can have; set its size and its zones")
        }
        guard let region = facts.region ?? group.region else { throw .unknownRegion }
        (namespace, isAutoscaled) = (facts.key.namespace, facts.isAutoscaled)
        (spec.region, spec.capacityType) = (region, facts.capacityType)
        spec.provider.nodeGroup = NodeGroupReference(kind: facts.name.kind, name: facts.key.name)
        try setMachines(named: facts.instanceTypes.map(Self.spelled), of: group, catalog: catalog)
        // A fixed group has more nodes during an upgrade, and would keep them.
        let size = facts.isAutoscaled ? max(limit, group.nodes) : limit
        spec.initialReplicas = size
        spec.floor = min(size, facts.isAutoscaled ? facts.minimum ?? 0 : facts.smallestSize)
        sizeOrigin = facts.isAutoscaled ? "the maximum of \(title)" : "the size of \(title)"
        if size > limit {
            warnings.append("it runs \(spec.sizeText(size)), more than its maximum, which increases to match")
        }
        if group.nodes > size {
            warnings.append(
                """
                it runs \(spec.sizeText(group.nodes)), more than its size, and its pool is not Ready until the \
                extra nodes are removed
                """
            )
        }
        if object[path: "metadata", "annotations", NodeGroupKey.cluster] == nil {
            warnings.append(
                """
                if its nodes join this cluster, annotate \(title) with \(NodeGroupKey.cluster)=this; otherwise \
                the node count may be unknown
                """
            )
        }
        warnings.append(
            "when its pool is Ready, remove the size from the manifest of \(title) (docs/guides/nodes/node-groups.md)")
    }

    mutating func govern(
        _ kind: MachineKind, _ object: JSONValue, of group: ScannedGroup, catalog: MachineCatalog
    ) throws(Obstacle) {
        let key = ObjectKey(
            namespace: object[path: "metadata", "namespace"]?.stringValue ?? "",
            name: object[path: "metadata", "name"]?.stringValue ?? "")
        let title = "\(kind.rawValue) \(key)"
        func annotation(_ name: String) -> String? { object[path: "metadata", "annotations", name]?.stringValue }
        let seen = Set((group.machines + group.allowed).compactMap(\.instanceType))
        guard let type = annotation(PoolKey.instanceType) ?? (seen.count == 1 ? seen.first : nil) else {
            throw Obstacle(
                "its instance type is unknown; declare it on \(title) with the annotation \(PoolKey.instanceType)"
            )
        }
        guard let region = group.region else { throw .unknownRegion }
        let replicas = object[path: "spec", "replicas"]?.integerValue.map(Int.init(clamping:))
        let maximum = annotation(ClusterAPIKey.maximumSize).flatMap { Int($0) }
        isAutoscaled = annotation(ClusterAPIKey.maximumSize) != nil
        guard let limit = isAutoscaled ? maximum : replicas else {
            throw Obstacle(
                "\(title) does not specify how many nodes it can have; set spec.replicas or the autoscaler's maximum")
        }
        namespace = key.namespace
        spec.region = region
        let bought = Set(group.machines.map(\.capacityType))
        if let only = bought.first, bought.count == 1 { spec.capacityType = only }
        var reference = ClusterAPIPool()
        (reference.kind, reference.name) = (kind, key.name)
        spec.provider.clusterAPI = reference
        try setMachines(named: [type], of: group, catalog: catalog)
        let size = max(limit, replicas ?? 0)
        spec.initialReplicas = size
        if isAutoscaled { spec.floor = min(size, annotation(ClusterAPIKey.minimumSize).flatMap { Int($0) } ?? 0) }
        sizeOrigin = isAutoscaled ? "the autoscaler's maximum for \(title)" : "the size of \(title)"
        if annotation(PoolKey.instanceType) == nil {
            warnings.append(
                """
                its pool is not Ready until you confirm the instance type on \(title) with the annotation \
                \(PoolKey.instanceType): \(type)
                """
            )
        }
        warnings.append(
            "when its pool is Ready, remove the size from the manifest of \(title); deleting this pool scales it to 0 (docs/guides/nodes/node-groups.md)"
        )
    }

    private static func spelled(_ type: String) -> String { Cloud(ofInstanceType: type)?.spelling(of: type) ?? type }
}
