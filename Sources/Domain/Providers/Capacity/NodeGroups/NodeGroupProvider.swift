import InterlockAPI
import JSON
import KubeCore

/// A managed node group of EKS, GKE or AKS: a user has its object for the cloud's operator, and Interlock sets only its size.
public struct NodeGroupProvider: MachineProvider {
    public static let targetKinds: [ResourceKind] = NodeGroupLayout.all.map(\.resource)
    public static let machineKind: ResourceKind? = nil
    /// They may. Those of another cluster are known by the object's status.
    public static let joinsThisCluster: Bool = true
    public static let createsTargets: Bool = false

    let layout: NodeGroupLayout
    let name: String

    public init(_ group: NodeGroupReference) {
        layout = group.kind.layout
        name = group.name
    }

    public init?(_ settings: PoolProvider) {
        guard let group = settings.nodeGroup else { return nil }
        self.init(group)
    }

    public init(leaving target: ResourceReference) {
        self.init(NodeGroupReference(kind: NodeGroupLayout(of: target.kind)?.kind ?? .eks, name: target.key.name))
    }

    public static func version(of kind: ResourceKind, servedBy definition: JSONValue) -> String {
        guard NodeGroupLayout(of: kind)?.hasManyVersions == true else { return kind.version }
        return NodeGroupLayout.version(servedBy: definition) ?? kind.version
    }

    public func errors(in spec: GPUNodePoolSpec) -> [String] {
        var errors: [String] = []
        if let error = spec.removal?.error(whereChosenBy: layout.service) { errors.append(error) }
        if spec.capacityTypes.count > 1 {
            errors.append(
                "a node group has a single capacity type; set spec.capacityType instead of spec.capacityTypes")
        }
        return errors
    }

    /// An autoscaler may do so. Only the object tells.
    public var makesNodesForPods: Bool { false }
    public var missingDrainLimit: String? { nil }

    // MARK: The target

    public func target(of pool: AdmittedPool) -> ResourceReference? { reference(of: pool) }

    /// Always in the pool's namespace: the author of a pool may have no access to other namespaces.
    func reference(of pool: AdmittedPool) -> ResourceReference {
        ResourceReference(kind: layout.resource, key: ObjectKey(namespace: pool.key.namespace, name: name))
    }

    func group(of pool: AdmittedPool, _ observed: CapacityObservation) -> ObservedGroup? {
        observed.target.map { object in
            ObservedGroup(
                NamedTarget(reference: observed.capabilities.served(reference(of: pool)), object: object),
                layout: layout, nodes: observed.nodes)
        }
    }

    public func desired(for pool: AdmittedPool, observed: CapacityObservation) -> DesiredCapacity {
        let size: NodeGroupSize
        let group: ObservedGroup
        do {
            (group, size) = try plan(for: pool, observed)
        } catch {
            return .blocked(error)
        }
        let isTakenOver = pool.records(group.object)
        if let mismatch = mismatch(of: group, with: pool.spec) {
            // An author who changes the machines must not keep surplus ones running with that.
            guard isTakenOver, size.limit <= group.facts.limit ?? pool.writtenSize ?? 0 else {
                return .blocked(mismatch)
            }
        }
        // The first write repeats the author's values. From then on, a manifest that drops them deletes nothing.
        let adopts = !isTakenOver && (size.isContested || size.isPinned)
        let fields = adopts ? size.current : size.fields
        let isLowered = pool.writtenSize.map { pool.spec.desiredReplicas < $0 } ?? false
        // Fields that come after pinning, or with a new autoscaler, were not removed by anybody.
        let hasNewFields = isPinned(group) || size.isAutoscaled != pool.wasAutoscaled
        var object = ProvidedObject(
            reference: group.target.reference, manifest: group.target.manifest(of: fields, owner: pool.uid),
            ownership: isTakenOver && (size.isPinned || isLowered) ? .forced : .exclusive,
            sizeFields: hasNewFields ? [] : fields.map(\.path))
        object.handedOver = fields.map(\.path)
        object.absent = adopts ? [] : size.absent
        return .object(object)
    }

    /// Whether Interlock has turned the group's autoscaler off.
    private func isPinned(_ group: ObservedGroup) -> Bool {
        !group.facts.isAutoscaled && NodeGroupSize.isAutoscaled(group, wasAutoscaled: false)
    }

    /// Lets go: the group keeps its size and its nodes.
    public func removal(of pool: AdmittedPool, observed: CapacityObservation) -> CapacityRemoval {
        guard let group = group(of: pool, observed), group.target.owner == pool.uid, !group.target.isBeingDeleted
        else { return .done }
        var object = ProvidedObject(
            reference: group.target.reference, manifest: group.target.manifest(of: remains(of: group), owner: nil),
            ownership: .forced)
        // Server-side apply leaves an annotation that another manager has repeated.
        object.absent = [["metadata", "annotations", PoolKey.uid]]
        return .apply(object)
    }

    /// The fields that stay. Server-side apply would delete those that Interlock no longer names.
    private func remains(of group: ObservedGroup) -> [(path: [String], value: JSONValue)] {
        // Pinning must not outlast the pool. At size 0 it does, because the autoscaler would add nodes.
        if isPinned(group), let limit = group.facts.limit, limit > 0,
            let size = NodeGroupSize(group, floor: 0, size: limit, wasAutoscaled: true, mayPin: false)
        {
            return size.fields
        }
        let owners = FieldOwners(of: group.object)
        var paths = layout.bounds.flatMap { [$0.minimum, $0.maximum] } + [layout.autoscaler?.path].compactMap(\.self)
        if layout.boundsRule != .besideSize || !group.facts.isAutoscaled { paths.append(layout.size) }
        return paths.filter { owners.owners(of: $0).contains(ProviderFieldManager.name) }
            .compactMap { path in group.object.value(at: path).map { (path, $0) } }
    }
}
