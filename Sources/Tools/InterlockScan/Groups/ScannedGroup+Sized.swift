import Gate
import InterlockAPI
import JSON
import KubeCore
import Machines
import Providers

/// Groups whose limit is a number of nodes. Each function returns whether the object says that it has accelerators.
extension ScannedGroup {
    mutating func describe(nodeGroup facts: NodeGroupFacts, in place: ClusterPlace, market: MachineMarket) -> Bool {
        platform = .cloud(facts.name.kind.cloud)
        region = region ?? facts.region ?? place.region(on: platform)
        let named = facts.instanceTypes.compactMap { type -> ScannedMachines? in
            if let machine = market.machine(ofType: type), !MachineType.acceptsAttachedGPUs(type) { return machine }
            guard let attached = facts.accelerators.first else { return machines.first { $0.instanceType == type } }
            var machine = ScannedMachines()
            (machine.instanceType, machine.gpusPerNode) = (type, attached.count)
            machine.gpuClass = MachineType.gpuClass(ofGoogleAccelerator: attached.type) ?? attached.type
            return machine
        }
        // On EKS, an autoscaler can use the maximum without a word of it in the object.
        let most = facts.name.kind == .eks ? [facts.maximum, facts.limit].compactMap(\.self).max() : facts.limit
        allow(named.map { offer($0, as: facts.capacityType, market) }, upTo: most)
        return !named.isEmpty
    }

    /// - Parameters:
    ///   - type: from its infrastructure template.
    ///   - hasNodesHere: whether any Node of this cluster is one of its machines.
    mutating func describe(
        clusterAPI object: JSONValue, type: String?, hasNodesHere: Bool, in place: ClusterPlace, market: MachineMarket
    ) -> Bool {
        let annotations = object[path: "metadata", "annotations"]
        let type = type ?? annotations?[PoolKey.instanceType]?.stringValue
        platform = platform ?? NodePlatform(templateKind: InfrastructureReference(of: object).kind)
        if platform == nil, !isForeign, let cloud = type.flatMap(Cloud.init(ofInstanceType:)) {
            platform = .cloud(cloud)
        }
        var machine = type.flatMap { isForeign ? market.machine(ofForeignType: $0) : market.machine(ofType: $0) }
        if machine == nil, machines.isEmpty, let count = annotations?[ClusterAPIKey.gpuCount]?.size, count > 0 {
            var declared = ScannedMachines()
            (declared.instanceType, declared.gpusPerNode) = (type, min(count, 1 << 10))
            machine = declared
        }
        let domain = object[path: "spec", "template", "spec", "failureDomain"]?.stringValue
        region = region ?? domain.flatMap(NodePoolSpec.region(ofZone:)) ?? place.region(on: platform)
        let named = machine.map { [offer($0, as: machines.first?.capacityType ?? .onDemand, market)] } ?? []
        if !hasNodesHere, let running = object[path: "status", "replicas"]?.size, running > 0 {
            machines = named.map { $0.with(nodes: running) }
            isElsewhere = true
        }
        allow(named, upTo: annotations?[ClusterAPIKey.maximumSize]?.size ?? object[path: "spec", "replicas"]?.size)
        return machine != nil
    }

    /// - Parameter named: the machines that the object names. Without any, its nodes tell.
    private mutating func allow(_ named: [ScannedMachines], upTo nodes: Int?) {
        allowed = named.isEmpty ? machines.map { $0.with(nodes: 0) } : named
        guard let nodes else { return limit = .unknown("its object does not specify a maximum number of nodes") }
        let dearest = allowed.max { $0.price ?? .zero < $1.price ?? .zero }.flatMap { $0.price == nil ? nil : $0 }
        let mix = nodes == 0 ? [] : [dearest?.with(nodes: nodes)].compactMap(\.self)
        let sizes = allowed.compactMap(\.gpusPerNode)
        let isPriced = nodes == 0 || allowed.allSatisfy { $0.price != nil }
        limit = .limited(
            GroupLimit.Most(
                nodes: nodes, gpus: sizes.count == allowed.count ? sizes.max().map { $0 * nodes } : nil,
                hourly: Amount(mix.first?.hourly.known ?? .zero, isWhole: isPriced), dearestMix: mix))
    }
}

extension NodeGroupKind {
    fileprivate var cloud: Cloud {
        switch self {
        case .eks: .aws
        case .gke: .google
        case .aks: .azure
        }
    }
}
