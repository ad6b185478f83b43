import InterlockAPI
import Machines

/// The physical accelerators of a node, and how its resources divide them.
package struct NodeHardware: Sendable, Hashable {
    package private(set) var gpuClass: String?
    /// Nil if it has some, and nothing tells how many.
    package private(set) var gpus: Int?
    /// For each resource of its capacity, how many parts of a GPU one unit is.
    private(set) var partsPerUnit: [String: Double] = [:]
    /// The resources of the whole accelerators that its capacity divides.
    private(set) var resources: Set<String> = []
    /// The most pods that share what the gate counts as one device, by time-slicing, MPS or MIG.
    private(set) var sharing: Int = 1
    /// The memory of one GPU, if a label tells it.
    private(set) var memoryMiB: Int?

    private static let nvidia: String = "nvidia.com/gpu"

    /// Nil without accelerators. The machine type counts first, then labels, then capacity: a device plugin offers
    /// nothing before it runs, and more than there is where pods share GPUs.
    package init?(_ evidence: NodeEvidence, names: inout DeviceNames) {
        let facts: InstanceTypeFacts? = Self.facts(of: evidence, in: names.table)
        let shape: OracleShape? = evidence.platform == .oracle ? evidence.instanceType.flatMap(OracleShape.init) : nil
        var dynamic: Int = 0
        var products: Set<String> = []
        for (driver, inventory) in evidence.drivers {
            guard case .accelerator = names.meaning(of: driver, on: nil) else { continue }
            dynamic += inventory.physicalDevices
            products.formUnion(inventory.products)
        }
        // No single class, and so no price per GPU, is right for a node with different models.
        let model: String? = products.count > 1 ? nil : products.first ?? evidence.model ?? shape?.model
        let classes: Set<String> = facts == nil && model != nil ? names.table.gpuClasses : []
        gpuClass = facts?.gpuClass ?? model.map { Self.gpuClass(ofModel: $0, preferring: classes) }
        let offers = Self.offers(of: evidence, on: gpuClass, names: &names)
        let parts = Dictionary(grouping: offers, by: \.resource).mapValues(Self.parts).values.reduce(0, +)
        let counted = [Accelerators.gpus(inUnits: parts / evidence.replicas), dynamic].first { $0 > 0 }
        if facts == nil, shape == nil, counted == nil, !Self.isSuggested(by: evidence) { return nil }
        gpus = facts?.gpus ?? shape?.gpus ?? evidence.labelledCount ?? counted
        for offer in offers {
            let together = offer.resource == Self.nvidia ? offers.filter { $0.resource == offer.resource } : [offer]
            let share =
                Double(max(1, gpus ?? 1)) * Double(Accelerators.unitsPerGPU) / Double(max(1, Self.parts(together)))
            partsPerUnit[offer.name] = Double(offer.parts) * min(1, share)
            resources.insert(offer.resource)
            let clients: Double = Double(offer.namedParts) / (Double(offer.parts) * min(1, share))
            if offer.parts > 0 { sharing = max(sharing, Int(min(clients, 1_024).rounded())) }
        }
        memoryMiB = evidence.memoryMiB
    }

    private static func facts(of evidence: NodeEvidence, in table: PriceTable) -> InstanceTypeFacts? {
        guard let type = evidence.instanceType else { return nil }
        let cloud: Cloud? = evidence.cloudOfType
        if case .success(let facts) = table.facts(of: type), cloud != nil || !facts.isBuiltIn { return facts }
        return cloud.flatMap { MachineType(type, on: $0)?.facts }
    }

    /// Whether labels or the family of its type say so. A label cannot put a GPU into a machine that takes none.
    private static func isSuggested(by evidence: NodeEvidence) -> Bool {
        guard let type = evidence.instanceType, let cloud = evidence.cloudOfType else {
            return evidence.isLabelled
        }
        if cloud.hardware(of: type).hasGPU || OtherAccelerators.isFamily(of: type, on: cloud) { return true }
        return evidence.isLabelled && (cloud == .google || !MachineType.hasNoAccelerators(type))
    }

    // MARK: Resources

    private struct Offer {
        var name: String
        var resource: String
        var amount: Int
        /// Of one unit, if pods did not share it.
        var parts: Int
        /// What the name alone says. It is more if the name stands for a slice of MIG.
        var namedParts: Int
    }

    private static func offers(of evidence: NodeEvidence, on gpuClass: String?, names: inout DeviceNames) -> [Offer] {
        evidence.capacity.compactMap { name, amount in
            let slice = name.hasPrefix(nvidia) ? evidence.profile.map { "nvidia.com/mig-\($0)" } : nil
            guard case .accelerator(let named, _) = names.meaning(of: name, on: gpuClass),
                case .accelerator(let parts, let resource) = names.meaning(of: slice ?? name, on: gpuClass)
            else { return nil }
            return Offer(name: name, resource: resource, amount: amount, parts: parts, namedParts: named)
        }
    }

    /// NVIDIA's resources divide the GPUs among them. Those of other vendors are several names for the same devices,
    /// such as Neuron's devices and their cores.
    private static func parts(_ offers: [Offer]) -> Int {
        let each = offers.map { $0.amount * $0.parts }
        return offers.first?.resource == nvidia ? each.reduce(0, +) : each.min() ?? 0
    }

    // MARK: Classes

    /// The one class that fits the label, or else the label in the form of a class.
    private static func gpuClass(ofModel model: String, preferring classes: Set<String>) -> String {
        if let known = GPUNames.gpuClass(ofAccelerator: model) { return known }
        for candidates in [classes.sorted(), GPUNames.all.map(\.gpuClass)] {
            let fitting = candidates.filter { GPUClassNames.isClass($0, ofModel: model) }
            if let first = fitting.first, fitting.allSatisfy({ GPUClassNames.areSame($0, first) }) { return first }
        }
        return model.lowercased().split { !$0.isASCII || !$0.isLetter && !$0.isNumber }.joined(separator: "-")
    }
}

extension InstanceTypeFacts {
    /// Whether it repeats a cloud's table, as an imported PriceBook does. It then says nothing about other platforms.
    package var isBuiltIn: Bool { MachineType(name).map { $0.gpuClass == gpuClass && $0.gpus == gpus } ?? false }
}
