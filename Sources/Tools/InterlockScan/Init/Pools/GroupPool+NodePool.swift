import Gate
import InterlockAPI
import JSON
import KubeCore
import Machines
import Text

extension GroupPool {
    mutating func govern(
        nodePool object: JSONValue, of group: ScannedGroup, catalog: MachineCatalog, size: Int?
    ) throws(Obstacle) {
        let template = NodePoolSpec(nodePool: object)
        if let reason = template.limitsObstacle { throw Obstacle("\(reason); correct the NodePool") }
        guard object[path: "metadata", "annotations", PoolKey.uid] == nil else {
            throw Obstacle("Interlock created it for a GPUNodePool; change that pool instead")
        }
        if !template.requiresAccelerators(described: catalog.described) {
            try Self.checkGeneralPurpose(template, runsGPUs: group.nodes > 0, size: size, name: group.name)
        }
        guard template.regions.count <= 1 else {
            throw Obstacle(
                """
                its template allows \(ScanText.list(template.regions)), but a pool has only one region; restrict \
                the template
                """)
        }
        guard let region = template.regions.first ?? group.region else { throw .unknownRegion }
        spec.region = region
        // Nodes of an earlier template still run, and would be drift.
        let bought = CapacityType.allCases.filter(
            (template.capacityTypes + group.machines.map(\.capacityType)).contains)
        if bought.count == 1 { spec.capacityType = bought[0] } else { spec.capacityTypes = bought }
        if let listed = template.zones.value, !listed.isEmpty {
            let zones = Set(listed + group.zones).sorted()
            if zones.count <= 16 { spec.zones = zones }
        }
        let (offers, notSold) = try machines(of: template, object, group, catalog)
        spec.provider.nodePool = NodePoolReference(name: group.name)
        spec.provider.nodePool?.notSold = notSold
        explainPrices(of: offers, notSold: notSold, catalog)
        spec.taints = Self.taints(of: object)
        isAutoscaled = !template.isStatic
        if !template.isStatic || Set(offers.map(\.facts.gpus)).count > 1 { spec.sizeIn = .gpus }
        setMachines(offers)
        let running = spec.countsGPUs ? runningGPUs(of: group) : group.nodes
        if let size {
            guard size >= running else {
                throw Obstacle(
                    """
                    --size \(size) is less than the \(spec.sizeText(running)) currently running; a starter pool \
                    never removes nodes
                    """)
            }
            (spec.initialReplicas, sizeOrigin) = (size, "as set by --size")
        } else if template.isStatic {
            setSize(ofStatic: object, running: running)
        } else {
            setSize(within: template.limits, running: running, of: group.name)
        }
        if let doubt = template.unevaluatedText { warnings.append(doubt) }
        if Self.forbidsDisruption(object) {
            warnings.append(
                """
                Interlock overrides its disruption budget of 0 nodes, which applies only to Karpenter: it drains busy \
                nodes after a notice when the pool scales down, a lease ends or a budget is exhausted. With \
                removal.busyNodes: Wait, the pool waits for their pods instead, but budgets then cannot close it, and \
                a lease has no worst-case cost
                """)
        }
    }

    /// Adopting a NodePool that also starts nodes without accelerators must not affect those.
    private static func checkGeneralPurpose(
        _ template: NodePoolSpec, runsGPUs: Bool, size: Int?, name: String
    ) throws(Obstacle) {
        guard !template.isStatic else {
            throw Obstacle(
                """
                it is static and allows instance types without accelerators, which its limit on nodes would also \
                block; list only types with accelerators in the template
                """
            )
        }
        let expectsGPUs: Bool = template.limits.contains { $0.value > 0 && AcceleratorResources.all.contains($0.key) }
        guard !runsGPUs, !expectsGPUs, size == nil else { return }
        let label: String =
            template.clouds == [.azure]
            ? "karpenter.azure.com/sku-family NotIn [N]"
            : template.clouds == [.aws] ? "instance-category In [c, m, r]" : "a list of instance families"
        throw Obstacle(
            """
            it runs no GPU and is not meant for GPUs, but its template allows them; exclude them with a \
            requirement such as \(label), or govern them with --size \(name)=GPUS
            """
        )
    }

    /// Whether a disruption budget lets Karpenter remove no node, permanently or on a schedule.
    private static func forbidsDisruption(_ nodePool: JSONValue) -> Bool {
        let budgets: [JSONValue] = nodePool[path: "spec", "disruption", "budgets"]?.arrayValue ?? []
        return budgets.contains { budget in
            let nodes: String? = budget["nodes"]?.stringValue
            return nodes == "0" || nodes == "0%"
        }
    }

    /// The types with a price or an upper bound, and those that the pool cannot list.
    private func machines(
        of template: NodePoolSpec, _ object: JSONValue, _ group: ScannedGroup, _ catalog: MachineCatalog
    ) throws(Obstacle) -> (offers: [MachineCatalog.Offer], notSold: [String]) {
        let kinds = template.kinds(described: catalog.described)
        if let unknown = kinds.first(where: { $0.instanceType == nil }) {
            throw Obstacle(
                "its template allows \(unknown.title): \(unknown.gpuClass.reason ?? "they are not known"), or list the instance types in the template"
            )
        }
        if group.isForeign, kinds.contains(where: { MachineType($0.instanceType ?? "") != nil }) {
            throw Obstacle(ScannedGroup.unknownForeignTypes)
        }
        let running = Set(group.machines.compactMap(\.instanceType))
        // The spelling of nodes and PriceBooks comes first, because prices are looked up by it.
        var spelled: [String: String] = [:]
        for type in kinds.compactMap(\.spelledInstanceType) {
            spelled[type.lowercased()] = MachineType(type)?.name ?? catalog.described[type.lowercased()]?.name ?? type
        }
        for type in running.sorted() { spelled[type.lowercased()] = type }
        let named = Self.namedValues(of: object)
        var (offers, notSold, needed): ([MachineCatalog.Offer], [String], [String]) = ([], [], [])
        for type in spelled.values.sorted() {
            let facts = catalog.facts(of: type, seen: group.machines)
            // Price lists lag behind the cloud, so a missing price does not mean that the type is not sold.
            let found: MachineCatalog.Offer? = facts.flatMap {
                catalog.offer($0, in: spec.region, as: spec.allCapacityTypes, orUpperBound: true)
            }
            if let offer = found {
                if offer.facts.isLimitable {
                    offers.append(offer)
                } else if offer.source != nil, !running.contains(type), !named.contains(type.lowercased()) {
                    notSold.append(type)
                } else {
                    throw Obstacle(
                        "Karpenter cannot limit \(type), whose resource is not known; exclude it in the template, or set resource for it in a PriceBook"
                    )
                }
            } else if facts == nil, running.contains(type) || named.contains(type.lowercased()) {
                throw .unknownTypes([type])
            } else if running.contains(type)
                || named.contains(type.lowercased()) && !catalog.hasList(for: type, in: spec.region)
            {
                needed.append(type)
            } else {
                notSold.append(type)
            }
        }
        guard !spelled.isEmpty else { throw Obstacle("its template allows no instance type with accelerators") }
        guard needed.isEmpty, !offers.isEmpty else {
            throw .missingPrices(needed.isEmpty ? notSold : needed, in: spec.region, currency: catalog.currency)
        }
        return (offers, notSold)
    }

    /// `notSold` keeps a type out of the worst case although Karpenter may start it, so each such type is a warning.
    private mutating func explainPrices(
        of offers: [MachineCatalog.Offer], notSold: [String], _ catalog: MachineCatalog
    ) {
        let free = notSold.filter { catalog.facts(of: $0)?.isLimitable == false }
        let unknown = notSold.filter { !free.contains($0) }
        let estimated: [String] = offers.filter(\.isUpperBound).map(\.facts.name)
        if !free.isEmpty {
            warnings.append(
                """
                Karpenter cannot limit \(ScanText.list(free)), so such a node counts as drift; exclude them in \
                the template
                """
            )
        }
        if !unknown.isEmpty {
            warnings.append(
                """
                no price is known for \(ScanText.list(unknown)), which Karpenter may still start, so such a node \
                counts as drift (notSold); add prices with --book, or exclude them in the template
                """
            )
        }
        if !estimated.isEmpty {
            warnings.append(
                "the list has no price in \(spec.region) for \(ScanText.list(estimated)), so the highest price of any region is used as an upper bound; correct it in the PriceBook"
            )
        }
    }

    /// Jobs on the pool may tolerate these. One that a pool cannot have is left out, which only makes the gate stricter.
    private static func taints(of nodePool: JSONValue) -> [Taint] {
        let taints = nodePool[path: "spec", "template", "spec", "taints"]?.arrayValue ?? []
        return Array(taints.compactMap { try? Taint(json: $0) }.prefix(32))
    }

    /// All that a requirement lists with `In`, in lower case.
    private static func namedValues(of nodePool: JSONValue) -> Set<String> {
        let requirements = nodePool[path: "spec", "template", "spec", "requirements"]?.arrayValue ?? []
        let values = requirements.filter { $0["operator"] == "In" }.flatMap { $0["values"]?.arrayValue ?? [] }
        return Set(values.compactMap { $0.stringValue?.lowercased() })
    }
}

extension InstanceTypeFacts {
    /// Whether a limit of a NodePool can count its accelerators.
    fileprivate var isLimitable: Bool { resource != nil || AcceleratorResources.resource(ofClass: gpuClass) != nil }
}
