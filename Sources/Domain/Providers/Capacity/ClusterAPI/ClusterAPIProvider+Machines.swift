import InterlockAPI
import JSON
import KubeCore

/// The machines of a MachineDeployment or MachinePool.
extension ClusterAPIProvider {
    public static func target(ofMachine object: JSONValue) -> ResourceReference? {
        guard object["kind"]?.stringValue == ResourceKind.machine.kind,
            object["apiVersion"]?.stringValue?.hasPrefix(ResourceKind.machine.group + "/") == true
        else { return nil }
        let metadata = object["metadata"]
        let namespace = metadata?["namespace"]?.stringValue ?? ""
        if let name = object.owners.first(where: { $0.kind == ResourceKind.machinePool.kind })?.name {
            return ResourceReference(kind: .machinePool, key: ObjectKey(namespace: namespace, name: name))
        }
        return metadata?[path: "labels", ClusterAPIKey.deployment]?.stringValue.map {
            ResourceReference(kind: .machineDeployment, key: ObjectKey(namespace: namespace, name: $0))
        }
    }

    /// Cluster API chooses and drains machines itself. Their pods are in another cluster, and its condition names them.
    public func fleet(of pool: AdmittedPool, observed: CapacityObservation) -> Fleet {
        guard observed.target.map({ named($0, by: pool).isOwned(by: pool) }) ?? true else { return Fleet(machines: []) }
        let draining = observed.machines.compactMap { machine -> Fleet.Machine? in
            let metadata = machine["metadata"]
            guard let since = metadata?["deletionTimestamp"]?.stringValue.flatMap(Timestamp.init(parsing:)) else {
                return nil
            }
            let key = ObjectKey(namespace: pool.key.namespace, name: metadata?["name"]?.stringValue ?? "")
            let deleting = machine.condition("Deleting")
            let message = deleting?.message ?? ""
            return Fleet.Machine(
                reference: ResourceReference(kind: .machine, key: key), uid: metadata?["uid"]?.stringValue ?? "",
                created: ProviderConditions.created(machine), isReady: false, state: .draining(since: since),
                message: message.isEmpty ? nil : "Cluster API reports: \(ProviderConditions.bounded(message))")
        }
        return Fleet(machines: draining.sorted { $0.name < $1.name })
    }

    /// The Nodes are in another cluster. Machines contain their names.
    public static func metricNodes(
        machines: [JSONValue], nodes: [JSONValue]
    ) throws(UnknownCapacity) -> [PoolMachine] {
        var found: [PoolMachine] = []
        for machine in machines {
            guard let node = PoolMachine(named: machine[path: "status", "nodeRef", "name"]?.stringValue, machine) else {
                let name = machine[path: "metadata", "name"]?.stringValue ?? ""
                throw UnknownCapacity(message: "Machine \(name) of the pool has not joined its cluster yet")
            }
            found.append(node)
        }
        return found
    }

    /// The instance type is in a template of the cloud. Only annotations for pools and autoscalers tell whether it has
    /// GPUs.
    public static func gpuSupply(
        of target: JSONValue, machines: [JSONValue], hasGPUs: (String) -> Bool
    ) -> GPUSupply {
        let annotations = target[path: "metadata", "annotations"]
        let hasType = annotations?[PoolKey.instanceType]?.stringValue.map(hasGPUs) ?? false
        let hasCount = annotations?[ClusterAPIKey.gpuCount]?.stringValue.map { Int($0) != 0 } ?? false
        guard hasType || hasCount else { return GPUSupply(machines: 0, isOffered: false) }
        return GPUSupply(
            machines: ClusterAPIInventory(target: target, machines: machines).machines.count,
            isOffered: requestsMachines(target))
    }

    /// A target that a pool left requests none.
    private static func requestsMachines(_ target: JSONValue) -> Bool {
        if let maximum = target[path: "metadata", "annotations", ClusterAPIKey.maximumSize]?.stringValue,
            Int(maximum) != 0
        {
            return true
        }
        return target[path: "spec", "replicas"].map { ProviderConditions.count($0) > 0 } ?? true
    }
}
