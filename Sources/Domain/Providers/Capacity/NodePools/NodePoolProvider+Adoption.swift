import InterlockAPI
import JSON
import KubeCore
import Machines

extension NodePoolProvider {
    /// All limits that a NodePool will have once a pool governs it, if its nodes advertise the GPUs that they have.
    ///
    /// - Parameters:
    ///   - types: the pool's instance types.
    ///   - running: the instance type of each node with accelerators.
    package static func limits(
        of target: JSONValue, governedBy spec: GPUNodePoolSpec, types: [InstanceTypeFacts], running: [String]
    ) -> JSONObject {
        var pool = AdmittedPool(key: ObjectKey(name: "pool"), uid: "", spec: spec)
        for facts in types { pool.instanceTypes[facts.name.lowercased()] = facts }
        var claims: [JSONValue] = []
        for type in running {
            var capacity: JSONObject = [:]
            if let kind = NodeKind(instanceType: type, described: NodePoolLimits.facts(of: type, in: pool)),
                let resource = kind.acceleratorResource
            {
                capacity[resource] = JSONValue.string(String(kind.usage[resource] ?? 0))
            }
            let metadata: JSONValue = ["labels": [KarpenterKey.instanceType: .string(type)]]
            let status: JSONValue = ["providerID": "running", "capacity": .object(capacity)]
            claims.append(["metadata": metadata, "status": status])
        }
        let observed = CapacityObservation(capabilities: ProviderCapabilities(), target: target, machines: claims)
        let own = NodePoolLimits(
            of: target, for: pool, size: spec.desiredReplicas, AcceleratorMachines(of: pool, observed))
        var all: JSONObject = own.before.authored(in: target)
        for (resource, value) in own.values { all[resource] = value }
        return all
    }
}
