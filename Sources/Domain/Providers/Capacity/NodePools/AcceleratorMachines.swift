import Gate
import InterlockAPI
import JSON
import Machines

/// The machines of an existing NodePool that have accelerators. Its other machines are no concern of a pool: they are
/// neither counted nor removed.
struct AcceleratorMachines {
    /// NodeClaims, and Nodes.
    let observed: CapacityObservation
    /// All NodeClaims that Karpenter counts against the limit `nodes`.
    let allStaying: [JSONValue]
    let pool: AdmittedPool

    init(of pool: AdmittedPool, _ all: CapacityObservation) {
        self.pool = pool
        allStaying = all.machines.filter { KarpenterProvider.isStaying($0) && Self.isLaunched($0) }
        let listed = Set(pool.spec.allInstanceTypes)
        // Many machines have few types, and each is looked up in the tables of all clouds.
        let types = Set((all.machines + all.nodes).compactMap(Self.type(of:)))
            .filter { listed.contains($0) || MachineType($0) != nil }
        func hasAccelerators(_ object: JSONValue) -> Bool {
            Self.type(of: object).map(types.contains) == true || Self.offered(by: object) != nil
        }
        // A claim has its type only once it is launched. Until then it may tell why the cloud refuses.
        let claims = all.machines.filter { !Self.isLaunched($0) || hasAccelerators($0) }
        let names = Set(claims.compactMap { $0[path: "status", "nodeName"] })
        let claimed = Set(all.machines.compactMap { $0[path: "status", "nodeName"] })
        var observed = all
        observed.machines = claims
        observed.nodes = all.nodes.filter { node in
            let name = node[path: "metadata", "name"] ?? .null
            return claimed.contains(name) ? names.contains(name) : hasAccelerators(node)
        }
        self.observed = observed
    }

    /// The NodeClaims with a machine.
    var launched: [JSONValue] { observed.machines.filter(Self.isLaunched) }

    /// How much of the pool's size the machines take that neither drain nor are being replaced.
    var stayingSize: Int {
        launched.filter { Fleet.Machine.State(ofClaim: $0) == .current }.reduce(0) { $0 + size(of: $1) }
    }

    /// Every machine that costs money.
    var inventory: (karpenter: KarpenterInventory, machines: [PoolMachine]) {
        let inventory = KarpenterInventory(claims: observed.machines, nodes: observed.nodes)
        let sizes = Dictionary(
            (launched + observed.nodes).map { ($0[path: "metadata", "uid"]?.stringValue ?? "", size(of: $0)) }
        ) { first, _ in first }
        let machines = inventory.machines.map { machine in
            var machine = machine
            machine.size = sizes[machine.uid] ?? 1
            return machine
        }
        return (inventory, machines)
    }

    func size(of claim: JSONValue) -> Int { pool.spec.countsGPUs ? gpus(of: claim) : 1 }

    /// The GPUs that the machine has, whatever its node advertises.
    func gpus(of claim: JSONValue) -> Int {
        let type = Self.type(of: claim) ?? ""
        let count = pool.instanceTypes[type.lowercased()]?.gpus ?? MachineType(type)?.gpus ?? Self.offered(by: claim)
        return min(max(1, count ?? 1), 1 << 20)
    }

    private static func type(of object: JSONValue) -> String? {
        object[path: "metadata", "labels", KarpenterKey.instanceType]?.stringValue
    }

    private static func isLaunched(_ claim: JSONValue) -> Bool {
        claim[path: "status", "providerID"]?.stringValue?.isEmpty == false
    }

    /// The accelerators in its capacity; nil if it has none.
    private static func offered(by object: JSONValue) -> Int? {
        AcceleratorResources.all.compactMap { ProviderConditions.quantity(object[path: "status", "capacity", $0]) }
            .filter { $0 > 0 }.max()
    }
}
