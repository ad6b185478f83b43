import InterlockAPI
import JSON
import KubeCore
import Text

/// Cluster API: a user creates a MachineDeployment or MachinePool, and Interlock sets only its size.
public struct ClusterAPIProvider: MachineProvider {
    public static let targetKinds: [ResourceKind] = [.machineDeployment, .machinePool]
    public static let machineKind: ResourceKind? = .machine
    public static let joinsThisCluster = false
    public static let createsTargets = false

    let clusterAPI: ClusterAPIPool

    public init(_ clusterAPI: ClusterAPIPool) {
        self.clusterAPI = clusterAPI
    }

    public init?(_ settings: PoolProvider) {
        guard let clusterAPI = settings.clusterAPI else { return nil }
        self.init(clusterAPI)
    }

    public init(leaving target: ResourceReference) {
        var settings = ClusterAPIPool()
        settings.kind = target.kind == .machinePool ? .machinePool : .machineDeployment
        settings.name = target.key.name
        self.init(settings)
    }

    public func errors(in spec: GPUNodePoolSpec) -> [String] {
        [spec.removal?.error(whereChosenBy: "Cluster API")].compactMap(\.self)
    }

    /// An autoscaler may do so. Interlock cannot see whether it is running.
    public var makesNodesForPods: Bool { false }
    public var missingDrainLimit: String? { nil }

    // MARK: The target

    var kind: ResourceKind {
        switch clusterAPI.kind {
        case .machineDeployment: .machineDeployment
        case .machinePool: .machinePool
        }
    }

    public func target(of pool: AdmittedPool) -> ResourceReference? { reference(of: pool) }

    /// Always in the pool's namespace: the author of a pool may have no access to other namespaces.
    func reference(of pool: AdmittedPool) -> ResourceReference { reference(in: pool.key.namespace) }

    package func reference(in namespace: String) -> ResourceReference {
        ResourceReference(kind: kind, key: ObjectKey(namespace: namespace, name: clusterAPI.name))
    }

    public func desired(for pool: AdmittedPool, observed: CapacityObservation) -> DesiredCapacity {
        let wanted = max(0, pool.spec.desiredReplicas)
        if let error = error(for: pool, observed) {
            // An author who removes the instance type must not keep surplus machines running with that.
            guard error.reason == .unconfirmedType, let target = observed.target,
                named(target, by: pool).isOwned(by: pool),
                ClusterAPISize(target, minimum: 0, maximum: wanted).isLess(than: target)
            else { return .blocked(error) }
        }
        guard let target = observed.target else { return .nothing }
        let size = ClusterAPISize(
            target, minimum: min(wanted, max(0, pool.spec.floor)), maximum: wanted, wasAutoscaled: pool.wasAutoscaled)
        return .object(object(of: pool, target, size: size, owner: pool.uid))
    }

    public func removal(of pool: AdmittedPool, observed: CapacityObservation) -> CapacityRemoval {
        // A target of another owner keeps its machines.
        guard let target = observed.target, named(target, by: pool).isOwned(by: pool) else { return .done }
        // Another user may have changed the annotation. Interlock does not restore it, and still removes the machines.
        let isMarked = named(target, by: pool).owner == pool.uid
        let name = describe(pool)
        if target[path: "metadata", "deletionTimestamp"] != nil {
            return .waiting("\(name) is being deleted with its Machines")
        }
        if let paused = pause(of: target, name) { return .blocked(paused) }
        let size = ClusterAPISize(target, minimum: 0, maximum: 0)
        guard size.isSet(in: target), ProviderConditions.count(target[path: "spec", "replicas"]) == 0 else {
            return .apply(object(of: pool, target, size: size, owner: isMarked ? pool.uid : nil))
        }
        let left = max(observed.machines.count, ProviderConditions.count(target[path: "status", "replicas"]))
        guard left == 0, Self.hasObservedSpec(target) else {
            return .waiting("Cluster API is draining \(NumberText.count(left, "Machine")) of \(name)")
        }
        return isMarked ? .apply(object(of: pool, target, size: size, owner: nil)) : .done
    }

    /// - Parameter owner: the UID of the pool that owns the target. With nil, the target belongs to its author again,
    ///   and keeps its size: without the field, Cluster API would set the size to 1.
    private func object(
        of pool: AdmittedPool, _ target: JSONValue, size: ClusterAPISize, owner: String?
    ) -> ProvidedObject {
        var fields = size.annotations.map { (path: ["metadata", "annotations", $0.key], value: $0.value) }
        if let replicas = size.replicas { fields.append((ClusterAPISize.replicasPath, .integer(Int64(replicas)))) }
        var object = ProvidedObject(
            reference: reference(of: pool), manifest: named(target, by: pool).manifest(of: fields, owner: owner),
            ownership: size.ownership,
            sizeFields: owner == nil || size.isAutoscaled && !pool.wasAutoscaled ? [] : size.fields)
        object.handedOver = owner == nil ? [] : size.fields
        return object
    }

    func describe(_ pool: AdmittedPool) -> String { reference(of: pool).title }

    func named(_ target: JSONValue, by pool: AdmittedPool) -> NamedTarget {
        NamedTarget(reference: reference(of: pool), object: target)
    }

    /// Whether the status describes the current spec.
    static func hasObservedSpec(_ target: JSONValue) -> Bool {
        guard let generation = target[path: "metadata", "generation"]?.integerValue else { return true }
        return (target[path: "status", "observedGeneration"]?.integerValue ?? 0) >= generation
    }
}
