import Gate
import InterlockAPI
import Machines

/// Where most nodes of a cluster are. Groups without nodes would start theirs there.
struct ClusterPlace {
    let platform: NodePlatform?
    let region: String?
    private let isNamed: Bool

    /// - Parameter region: the user's word, which comes first.
    init(nodes: [NodeRecord], region: String?) {
        let platforms: [NodePlatform] = nodes.compactMap(\.evidence.platform)
        let commonest: String? = platforms.map(\.name).commonest
        platform = platforms.first { $0.name == commonest }
        self.region = region ?? nodes.compactMap(\.region).commonest
        isNamed = region != nil
    }

    /// Nil for machines of another platform.
    func region(on platform: NodePlatform?) -> String? {
        isNamed || platform == nil || self.platform == nil || platform == self.platform ? region : nil
    }
}

extension [String] {
    /// Of several, the first by name.
    var commonest: String? {
        Dictionary(map { ($0, 1) }, uniquingKeysWith: +).min { ($1.value, $0.key) < ($0.value, $1.key) }?.key
    }
}

extension ScannedGroup {
    /// The machine as this group would buy it.
    func offer(_ machine: ScannedMachines, as type: CapacityType, _ market: MachineMarket) -> ScannedMachines {
        var offer = machine
        (offer.nodes, offer.capacityType, offer.region) = (0, type, region)
        offer.isForeign = isForeign
        return market.priced(offer)
    }

    /// Of the ways to buy one machine. It is sure if none without a price could cost more: spot never costs more than on
    /// demand.
    static func dearest(of offers: [ScannedMachines]) -> (machine: ScannedMachines, isSure: Bool) {
        let hasOnDemand = offers.contains { $0.capacityType == .onDemand && $0.price != nil }
        let dearest = offers.max { $0.price?.millionths ?? -1 < $1.price?.millionths ?? -1 }
        return (
            dearest ?? ScannedMachines(),
            offers.allSatisfy { $0.price != nil || hasOnDemand && $0.capacityType == .spot }
        )
    }
}

extension ScannedMachines {
    var gpus: Int { nodes * (gpusPerNode ?? 0) }

    /// Nil unless type, class and number are all known.
    var facts: InstanceTypeFacts? {
        guard let instanceType, let gpuClass, let gpusPerNode else { return nil }
        var facts = InstanceTypeFacts()
        (facts.name, facts.gpuClass, facts.gpus) = (instanceType, gpuClass, gpusPerNode)
        return facts
    }

    /// For messages.
    var title: String { instanceType ?? gpuClass ?? "nodes of an unknown instance type" }

    func with(nodes: Int) -> ScannedMachines {
        var machines = self
        machines.nodes = nodes
        return machines
    }
}
