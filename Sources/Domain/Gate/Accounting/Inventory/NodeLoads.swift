import JSON
import KubeCore

/// What the scheduler knows about the room on each node. It changes with every pod and no total depends on it, so it is
/// kept apart from the inventory, whose sums are remembered.
package struct NodeLoads: Sendable {
    struct Offer: Sendable {
        /// The devices, CPUs and memory that pods can request.
        let resources: [String: Int]
        let temporaryTaints: [NodeTaint]

        init(node: PackedJSON) {
            let amounts: JSONValue = (node["status"]?["allocatable"] ?? node["status"]?["capacity"])?.value ?? [:]
            resources = PodRequests(pod: ["resources": ["requests": amounts]]).resources(
                with: PodDevices(pod: ["overhead": amounts]))
            temporaryTaints = NodeTaint.temporary(
                in: node["spec"]?["taints"]?.value, isCordoned: node["spec"]?["unschedulable"]?.value == true)
        }
    }

    /// A pod that is bound to a node and has not finished.
    package struct Occupant: Sendable {
        let node: String
        let template: PodTemplate
        let priority: Int64
        let isTerminating: Bool

        package init(on node: String, _ template: PodTemplate, priority: Int64, isTerminating: Bool) {
            (self.node, self.template, self.priority, self.isTerminating) = (node, template, priority, isTerminating)
        }
    }

    /// Both are indexed by the name of the node.
    var offers: [String: Offer] = [:]
    var occupants: [String: [ObjectKey: Occupant]] = [:]
}

/// Keeps `NodeLoads` up to date. Its index of all pods is no part of a snapshot, so it is never copied.
package struct NodeLoadIndex: Sendable {
    package private(set) var loads: NodeLoads = NodeLoads()
    private(set) var nodesOfPods: [ObjectKey: String] = [:]

    /// - Parameter node: nil if it was deleted.
    package mutating func set(node: PackedJSON?, named name: String) {
        let offer: NodeLoads.Offer? = node.map(NodeLoads.Offer.init)
        // Only GPU pods are checked for preemption.
        loads.offers[name] = offer?.resources.keys.contains { $0.contains("/") } == true ? offer : nil
    }

    /// - Parameter pod: nil if it takes no room.
    package mutating func set(_ pod: NodeLoads.Occupant?, for key: ObjectKey) {
        if let node = nodesOfPods[key] {
            loads.occupants[node]?[key] = nil
            if loads.occupants[node]?.isEmpty == true { loads.occupants[node] = nil }
        }
        nodesOfPods[key] = pod?.node
        if let pod { loads.occupants[pod.node, default: [:]][key] = pod }
    }
}

extension PodRequests {
    func resources(with devices: PodDevices) -> [String: Int] {
        devices.resources.merging(["cpu": milliCPUs, "memory": memoryMiB].filter { $0.value > 0 }) { $1 }
    }
}
