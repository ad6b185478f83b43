import InterlockAPI
import JSON
import KubeCore

/// The machines of a NodePool.
extension KarpenterProvider {
    public static func target(ofMachine object: JSONValue) -> ResourceReference? {
        // The API server omits the kind of each Node in a list.
        if let kind = object["kind"]?.stringValue, kind != ResourceKind.nodeClaim.kind, kind != ResourceKind.node.kind {
            return nil
        }
        return object[path: "metadata", "labels", KarpenterKey.nodePool]?.stringValue.map {
            ResourceReference(kind: .nodePool, key: ObjectKey(name: $0))
        }
    }

    /// Metrics use the names of Nodes. A NodeClaim without a Node is a machine that will join, so the pool is not idle
    /// yet.
    public static func metricNodes(
        machines: [JSONValue], nodes: [JSONValue]
    ) throws(UnknownCapacity) -> [PoolMachine] {
        var found: [PoolMachine] = []
        for node in nodes {
            guard let machine = PoolMachine(named: node[path: "metadata", "name"]?.stringValue, node) else {
                throw UnknownCapacity(message: "a Node of the pool has no name or no creation time")
            }
            found.append(machine)
        }
        let names = Set(found.map(\.name))
        for claim in machines {
            guard let node = claim[path: "status", "nodeName"]?.stringValue, names.contains(node) else {
                let name = claim[path: "metadata", "name"]?.stringValue ?? ""
                throw UnknownCapacity(message: "node \(name) of the pool has not joined the cluster yet")
            }
        }
        return found
    }

    public static func gpuSupply(
        of nodePool: JSONValue, machines: [JSONValue], hasGPUs: (String) -> Bool
    ) -> GPUSupply {
        let spec = nodePool["spec"]
        let requirements = spec?[path: "template", "spec", "requirements"]?.arrayValue ?? []
        return GPUSupply(
            machines: machines.count { isRunning($0, hasGPUs) },
            isOffered: countsGPUs(spec?["limits"]) || requirements.contains { requiresGPUs($0, hasGPUs) })
    }

    private static func isRunning(_ claim: JSONValue, _ hasGPUs: (String) -> Bool) -> Bool {
        guard claim["kind"]?.stringValue == ResourceKind.nodeClaim.kind,
            claim[path: "status", "providerID"]?.stringValue?.isEmpty == false
        else { return false }
        let type = claim[path: "metadata", "labels", KarpenterKey.instanceType]?.stringValue
        return countsGPUs(claim[path: "status", "capacity"]) || type.map(hasGPUs) == true
    }

    /// Whether the resources contain GPUs of any vendor.
    private static func countsGPUs(_ resources: JSONValue?) -> Bool {
        (resources?.objectValue ?? [:]).contains { name, count in
            name.hasSuffix("/gpu") && count != "0" && count.integerValue != 0
        }
    }

    /// Each cloud has its own labels for GPUs. Most of them contain `gpu`.
    private static func requiresGPUs(_ requirement: JSONValue, _ hasGPUs: (String) -> Bool) -> Bool {
        let key = requirement["key"]?.stringValue ?? ""
        let comparison = requirement["operator"]?.stringValue ?? ""
        let values = (requirement["values"]?.arrayValue ?? []).compactMap(\.stringValue)
        if key == KarpenterKey.instanceType { return comparison == "In" && values.contains(where: hasGPUs) }
        guard key.contains("gpu") || key == "cloud.google.com/gke-accelerator" else { return false }
        return switch comparison {
        case "In": values.contains { $0 != "0" }
        case "Exists", "Gt", "Gte": true
        default: false
        }
    }
}
