import Gate
import InterlockAPI
import Machines

/// The nodes of a cluster that have accelerators, priced and grouped.
struct AcceleratorNodes {
    struct Node {
        var record: NodeRecord
        var hardware: NodeHardware
        /// With `nodes` 1.
        var machine: ScannedMachines
    }

    private(set) var byGroup: [GroupKey: [Node]] = [:]
    /// One node of each group that has any here, with or without accelerators.
    private(set) var samples: [GroupKey: NodeRecord] = [:]
    /// Extended resources of any node that nothing explains.
    private(set) var unknownResources: Set<String> = []
    /// Types of a known cloud whose family is too new to tell.
    private(set) var doubtfulTypes: Set<String> = []

    /// - Parameter region: of nodes that name none.
    init(_ records: [NodeRecord], region: String?, market: MachineMarket, names: inout DeviceNames) {
        var hardware: [NodeEvidence: NodeHardware] = [:]
        for evidence in Set(records.map(\.evidence)) {
            hardware[evidence] = NodeHardware(evidence, names: &names)
            unknownResources.formUnion(evidence.capacity.keys.filter { names.meaning(of: $0, on: nil) == .unknown })
            guard hardware[evidence] == nil, let type = evidence.instanceType else { continue }
            if case .notKnown? = evidence.cloudOfType?.hardware(of: type) { doubtfulTypes.insert(type) }
        }
        var priced: [ScannedMachines: ScannedMachines] = [:]
        for record in records {
            if let group = record.group { samples[group] = record }
            guard let hardware = hardware[record.evidence] else { continue }
            var machine = ScannedMachines()
            (machine.nodes, machine.instanceType) = (1, record.evidence.instanceType)
            (machine.gpuClass, machine.gpusPerNode) = (hardware.gpuClass, hardware.gpus)
            (machine.capacityType, machine.region) = (record.capacityType, record.region ?? region)
            machine.isForeign = record.evidence.platform?.cloud == nil
            let known = priced[machine] ?? market.priced(machine)
            priced[machine] = known
            let key =
                record.group ?? GroupKey(maker: .none, name: machine.instanceType ?? machine.gpuClass ?? "other")
            byGroup[key, default: []].append(Node(record: record, hardware: hardware, machine: known))
        }
    }
}

extension ScannedGroup {
    init(_ key: GroupKey, nodes: [AcceleratorNodes.Node]) {
        self.init(maker: key.maker, name: key.name)
        namespace = key.namespace.isEmpty ? nil : key.namespace
        platform = nodes.lazy.compactMap(\.record.evidence.platform).first
        region = nodes.compactMap(\.machine.region).commonest
        zones = Set(nodes.compactMap(\.record.zone)).sorted()
        func rank(_ machines: ScannedMachines) -> (Int, String, String, String, Int) {
            (-machines.nodes, machines.title, machines.capacityType.rawValue, machines.region ?? "", machines.gpus)
        }
        machines = Dictionary(nodes.map { ($0.machine, 1) }, uniquingKeysWith: +).map { $0.with(nodes: $1) }
            .sorted { rank($0) < rank($1) }
        limit =
            switch key.maker {
            case .none: .unknown("no object in the cluster shows what manages these nodes")
            case .computeClass:
                .unknown("GKE creates its node pools automatically, within the cloud's limits and quotas")
            case .nodeGroup: .unknown("it is set in the cloud, and no operator object was read")
            case .nodePool, .machineDeployment, .machinePool:
                .unknown("the object that defines it is missing or was not read")
            }
    }
}
