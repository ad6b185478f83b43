import Gate
import InterlockAPI
import JSON
import KubeCore
import Machines
import Providers

/// The accelerator nodes that one thing makes. It may have none now.
package struct ScannedGroup: Sendable {
    package var maker: GroupMaker
    /// Of the NodePool, of the MachineDeployment, or of the node group in its cloud. Without a maker, the machine type.
    package var name: String
    /// Of its object, if that has one.
    package var namespace: String?
    /// The maker's object; nil if the cluster has none, or it could not be read.
    package var object: JSONValue?
    /// From the nodes, else from the object; nil if neither identifies it.
    var platform: NodePlatform?
    /// From the nodes, else from the object, else that of the cluster's other nodes.
    package var region: String?
    /// Where it has nodes now, in order.
    package var zones: [String] = []
    /// The nodes that exist, the most numerous first.
    package var machines: [ScannedMachines] = []
    /// The machines with accelerators that the template allows, each with `nodes` 0, once for each capacity type.
    package var allowed: [ScannedMachines] = []
    /// Whether its nodes are those of another cluster, which this one manages. Their use is then unknown.
    package var isElsewhere: Bool = false
    package var limit: GroupLimit = .unknown("")
    /// The GPUNodePool that governs it already.
    package var pool: ObjectKey?
    /// The dearest first; nil if the pods could not be read.
    package var namespaces: [NamespaceUse]?
    /// What no pod asks for; nil if the pods could not be read.
    package var unrequested: GPUShare?

    package init(maker: GroupMaker, name: String) {
        self.maker = maker
        self.name = name
    }

    package var cloud: Cloud? { platform?.cloud }

    /// Whether the built-in tables of hardware and prices do not apply to it.
    var isForeign: Bool { platform?.isForeign ?? machines.contains(where: \.isForeign) }

    /// As in `NodePool gpu`, `EKS node group training`.
    package var title: String { "\(maker == .none ? "group" : maker.title) \(label)" }

    /// Its name, with the namespace where only that tells it from others.
    package var label: String {
        guard let namespace, maker == .machineDeployment || maker == .machinePool else { return name }
        return "\(namespace)/\(name)"
    }

    package var nodes: Int { machines.reduce(0) { $0 + $1.nodes } }

    /// Those that are known: see `ScannedMachines.gpusPerNode`.
    package var gpus: Int { machines.reduce(0) { $0 + $1.gpus } }

    package var hourly: Amount { machines.reduce(.zero) { $0 + $1.hourly } }

    /// Never less than `hourly`: a lower limit removes no node.
    package var hourlyAtLimit: Amount {
        guard case .limited(let most) = limit else { return Amount(hourly.known, isWhole: false) }
        return Amount(max(most.hourly.known, hourly.known), isWhole: most.hourly.isWhole && hourly.isWhole)
    }
}

/// What makes the nodes of a group.
package enum GroupMaker: Sendable, Hashable {
    /// Of Karpenter, EKS Auto Mode or AKS node auto-provisioning.
    case nodePool
    /// A managed node group, with or without an operator's object.
    case nodeGroup(NodeGroupKind)
    case machineDeployment
    case machinePool
    /// The node pools that GKE creates automatically for one compute class, also in Autopilot.
    case computeClass
    case none

    package var title: String {
        switch self {
        case .nodePool: "NodePool"
        case .nodeGroup(let kind): "\(kind.layout.service) node group"
        case .machineDeployment: "MachineDeployment"
        case .machinePool: "MachinePool"
        case .computeClass: "ComputeClass"
        case .none: "no known manager"
        }
    }
}

/// Nodes that are alike in all that decides their price.
package struct ScannedMachines: Sendable, Hashable {
    package var nodes: Int = 0
    /// In the cloud's spelling.
    package var instanceType: String?
    package var gpuClass: String?
    /// Whole devices, however they are shared; nil if nothing tells.
    package var gpusPerNode: Int?
    package var capacityType: CapacityType = .onDemand
    package var region: String?
    /// Of one node for one hour; nil if none is known.
    package var price: Money?
    /// Whether they run outside the clouds of the built-in tables, whatever their type is called.
    var isForeign: Bool = false

    package init() {}

    package var hourly: Amount { nodes == 0 ? .zero : Amount(price.map { $0 * nodes }) }
}

/// How far a group can grow without an edit.
package enum GroupLimit: Sendable, Hashable {
    /// Each figure is the highest of any mix of machines, so they may not occur together.
    package struct Most: Sendable, Hashable {
        package var nodes: Int
        /// Nil if those of some machine are unknown.
        package var gpus: Int?
        package var hourly: Amount
        /// The machines that cost `hourly`.
        package var dearestMix: [ScannedMachines]

        package init(nodes: Int, gpus: Int?, hourly: Amount, dearestMix: [ScannedMachines]) {
            self.nodes = nodes
            self.gpus = gpus
            self.hourly = hourly
            self.dearestMix = dearestMix
        }
    }

    case limited(Most)
    /// With the reason.
    case unlimited(String)
    /// With the reason. For example, the cloud has the bounds of a node group, and the cluster does not.
    case unknown(String)
}
