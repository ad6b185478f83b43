import Gate
import InterlockAPI
import JSON
import Machines

extension ScannedGroup {
    static let unknownForeignTypes: String =
        "the instance types of its platform are not built in; list them in the template and in spec.instanceTypes of a PriceBook"

    /// Adds what a NodePool allows.
    ///
    /// - Returns: whether something says that it can have accelerators.
    mutating func describe(nodePool object: JSONValue, in place: ClusterPlace, market: MachineMarket) -> Bool {
        let spec = NodePoolSpec(nodePool: object)
        if spec.clouds.count == 1 {
            platform = .cloud(spec.clouds[0])
        } else if platform == nil, !isForeign {
            let nodeClass: String? = object[path: "spec", "template", "spec", "nodeClassRef", "kind"]?.stringValue
            platform = nodeClass.flatMap(NodePlatform.init(templateKind:)) ?? place.platform
        }
        region = region ?? (spec.regions.count == 1 ? spec.regions.first : place.region)
        guard object[path: "spec", "template", "spec", "requirements"]?.arrayValue != nil else {
            limit = .unknown("it has no spec.template.spec.requirements")
            return true
        }
        // The nodes tell the accelerators of types that no table has.
        let seen = machines.compactMap(\.facts).map { ($0.name.lowercased(), $0) }
        let described: [String: InstanceTypeFacts] = market.described.merging(seen) { book, _ in book }
        let candidates: [NodeKind] = spec.kinds(described: described)
        let kinds = candidates.filter { kind in
            if isForeign { return kind.instanceType.map { described[$0] != nil && MachineType($0) == nil } ?? true }
            // With an unknown NodeClass, the types of all clouds are candidates.
            guard spec.clouds.count > 1, let cloud, let home = kind.instanceType.flatMap(Cloud.init(ofInstanceType:))
            else { return true }
            return home == cloud
        }
        var offers: [NodeKind: [ScannedMachines]] = [:]
        for kind in kinds { offers[kind] = spec.capacityTypes.map { offer(market.machine(of: kind), as: $0, market) } }
        allowed = kinds.flatMap { offers[$0] ?? [] }
        let room = NodePoolRoom(kinds: kinds, limits: spec.limits, isStatic: spec.isStatic)
        if let reason = spec.limitsObstacle {
            limit = .unknown(reason)
        } else if case let free = room.kinds.filter({ room.most(of: $0) == nil }), !free.isEmpty {
            let types = ScanText.list(free.map { $0.spelledInstanceType ?? $0.title }, most: 3)
            limit = .unlimited(
                spec.limits.isEmpty ? "it has no spec.limits" : "nothing in its spec.limits applies to \(types)")
        } else if isForeign, kinds.count < candidates.count {
            limit = .unknown(Self.unknownForeignTypes)
        } else {
            limit = .limited(Self.most(in: room, dearest: room.kinds.map { Self.dearest(of: offers[$0] ?? []) }))
        }
        return kinds.contains(where: \.isProven)
    }

    /// - Parameter dearest: one for each kind of the room.
    private static func most(in room: NodePoolRoom, dearest: [(machine: ScannedMachines, isSure: Bool)])
        -> GroupLimit.Most
    {
        func fullest(_ value: (ScannedMachines) -> Int64) -> [ScannedMachines] {
            zip(dearest, room.fullest(values: dearest.map { value($0.machine) })).map { $0.machine.with(nodes: $1) }
                .filter { $0.nodes > 0 }
        }
        let mix = fullest { $0.price?.millionths ?? 0 }.filter { $0.price != nil }.sorted { $0.nodes > $1.nodes }
        let areCounted = dearest.allSatisfy { $0.machine.gpusPerNode != nil }
        return GroupLimit.Most(
            nodes: fullest { _ in 1 }.reduce(0) { $0 + $1.nodes },
            gpus: areCounted ? fullest { Int64($0.gpusPerNode ?? 0) }.reduce(0) { $0 + $1.gpus } : nil,
            hourly: mix.reduce(Amount(.zero, isWhole: dearest.allSatisfy(\.isSure))) { $0 + $1.hourly }, dearestMix: mix
        )
    }
}

extension NodePoolSpec {
    /// Names the requirements that Interlock cannot evaluate; nil if there are none.
    var unevaluatedText: String? {
        let keys: [String] = unevaluatedLabels
        guard !keys.isEmpty else { return nil }
        return
            "Interlock does not evaluate \(ScanText.list(keys)), so it may count instance types that Karpenter cannot start; list the families or types in the template"
    }
}
