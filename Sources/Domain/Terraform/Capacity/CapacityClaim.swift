import InterlockAPI
import Machines

/// A possible machine of a node.
struct Machine: Hashable, Sendable {
    /// Nil if it is unknown.
    var instanceType: String?
    var hardware: InstanceHardware

    init(instanceType: String?, hardware: InstanceHardware) {
        self.instanceType = instanceType
        self.hardware = hardware
    }

    static func notKnown(_ reason: String) -> Machine { Machine(instanceType: nil, hardware: .notKnown(reason)) }

    /// The machine type in an attribute. `missing` is the hardware if the attribute is not set.
    init(_ name: Provable<String?>, of cloud: Cloud, missing: String) {
        switch name {
        case .known(let name?): self.init(instanceType: name, hardware: cloud.hardware(of: name))
        case .known(nil): self = .notKnown(missing)
        case .notKnown(let reason): self = .notKnown(reason)
        }
    }
}

/// The nodes of one resource, or of one of its blocks.
struct CapacityClaim: Sendable {
    var part: String?
    /// The possible machines of the nodes.
    var machines: [Machine]
    var nodes: Provable<Int>
    var minimumNodes: Int?
    /// Nil if only a plan can change the number of nodes.
    var maximumNodes: Provable<Int>?
    var zones: [String] = []
    /// The region of the nodes, if the resource itself has none.
    var region: Provable<String>?
    var capacityType: Provable<CapacityType> = .known(.onDemand)
    var isEncryptedAtRest: Provable<Bool>
    /// The addresses of the nodes' templates.
    var templates: Set<String> = []
    /// Labels of the nodes in addition to those of the resource.
    var labels = ResourceLabels()

    /// No cloud allows more alternatives.
    private static let maximumMachines = 256

    /// The nodes that have GPUs, or could have them. Each machine occurs once.
    func capacities(in region: Provable<String>) -> [Capacity] {
        if nodes.value == 0, (maximumNodes?.value ?? 0) == 0, maximumNodes?.reason == nil, machines.allSatisfy(\.isOpen)
        {
            // There is no node, and nothing is known about its machine.
            return []
        }
        var machines = machines
        if machines.count > Self.maximumMachines {
            machines.removeSubrange(Self.maximumMachines...)
            machines.append(.notKnown("there are more than \(Self.maximumMachines) instance types to choose from"))
        }
        var seen: Set<Machine> = []
        var capacities: [Capacity] = []
        for machine in machines where machine.hardware != .none && seen.insert(machine).inserted {
            capacities.append(capacity(of: machine, in: region))
        }
        guard let primary = capacities.indices.max(by: { capacities[$0].rank < capacities[$1].rank }) else { return [] }
        for index in capacities.indices where index != primary { capacities[index].isAlternative = true }
        return capacities
    }

    private func capacity(of machine: Machine, in region: Provable<String>) -> Capacity {
        let gpuClass: Provable<String>
        let count: Provable<Int>
        switch machine.hardware {
        case .none: (gpuClass, count) = (.notKnown("it has no GPU"), .known(0))
        case .gpu(let known, let number): (gpuClass, count) = (known, number)
        case .notKnown(let reason): (gpuClass, count) = (.notKnown(reason), .notKnown(reason))
        }
        return Capacity(
            gpuClass: gpuClass.printable, isProvenGPU: !machine.isOpen,
            instanceType: machine.instanceType?.printable(limit: 128), gpusPerNode: count.printable,
            nodes: nodes.printable, minimumNodes: minimumNodes, maximumNodes: maximumNodes?.printable,
            region: region.printable, zones: zones.map { $0.printable(limit: 128) },
            capacityType: capacityType.printable, isEncryptedAtRest: isEncryptedAtRest.printable, isAlternative: false)
    }
}

extension Machine {
    /// Whether the machine could have GPUs.
    fileprivate var isOpen: Bool {
        if case .notKnown = hardware { return true }
        return false
    }
}

extension Capacity {
    /// Of several alternatives, the worst one counts: an unknown number of GPUs, or the highest one.
    fileprivate var rank: Int { gpusPerNode.value ?? .max }
}
