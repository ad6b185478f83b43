import InterlockAPI
import Machines

/// Finds the nodes and templates on which some pods can run, and whether there may be others.
///
/// A node group that is scaled to zero has no object in the cluster unless a pool governs it. The search therefore
/// trusts its result only if that accounts for what the pods select.
struct ReachSearch {
    private let demand: ClusterChoices.Demand
    private let choices: ClusterChoices
    private var reach: PodReach = PodReach()
    /// With the longest time for which an autoscaler keeps an empty one, or else zero.
    private var types: [NodeType: Duration] = [:]

    /// Labels that nodes with any GPU can have, so that selecting them says nothing about the price of a GPU.
    private static let genericLabels: Set<String> = Set(NodeMachine.purchases.map(\.label)).union([
        "kubernetes.io/os", "kubernetes.io/arch", "beta.kubernetes.io/os", "beta.kubernetes.io/arch",
        "topology.kubernetes.io/zone", "topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/zone",
        "failure-domain.beta.kubernetes.io/region", "nvidia.com/gpu.present", "kubernetes.azure.com/accelerator",
        "cloud.google.com/gke-gpu", "feature.node.kubernetes.io/pci-10de.present",
        "feature.node.kubernetes.io/pci-0302_10de.present",
    ])

    init(for demand: ClusterChoices.Demand, in choices: ClusterChoices) {
        self.demand = demand
        self.choices = choices
        let selection: NodeSelection = demand.placement.selection
        guard !selection.isTooLarge else {
            miss("their affinity is too large to evaluate")
            return
        }
        for term in selection.terms { add(term) }
    }

    var result: PodReach {
        var result: PodReach = reach
        var unpriced: [String] = []
        for (type, emptyTime) in types {
            var offers: [PriceTable.Offer] = choices.prices.offers(for: type, at: demand.placement)
            for index in offers.indices where emptyTime > .zero { offers[index].emptyTime = emptyTime }
            if offers.isEmpty { unpriced.append(type.title) }
            result.offers += offers
        }
        result.doubt = result.doubt ?? unreadNodePool(among: reach.origins)
        if result.doubt == nil, let title = unpriced.min() {
            result.doubt = "the pods can run on \(title), which has no price"
        }
        return result
    }

    /// A clause about the first NodePool of these nodes whose template is not known; nil if all are.
    private func unreadNodePool(among origins: some Sequence<NodeOrigin>) -> String? {
        let names: [String] = origins.compactMap { origin in
            guard case .nodePool(let name)? = origin.source else { return nil }
            return choices.described.contains(.nodePool(name)) ? nil : name
        }
        return names.min().map { "NodePool \($0.shown) was not read" }
    }

    private mutating func add(_ type: NodeType, emptyTime: Duration?) {
        types[type] = max(types[type] ?? .zero, emptyTime ?? .zero)
    }

    private mutating func miss(_ reason: String) {
        reach.isComplete = false
        reach.doubt = reach.doubt ?? reason
    }

    private mutating func add(_ term: [LabelTest]) {
        let nodes: [ClusterChoices.Node] = nodes(meeting: term)
        let templates: [ClusterChoices.Template] = templates(meeting: term, beside: nodes)
        for entry in nodes {
            reach.origins.insert(entry.node.origin)
            reach.sharing = max(reach.sharing, entry.hardware.sharing)
            add(NodeType(entry.node.machine, entry.hardware), emptyTime: entry.node.labelledEmptyTime)
        }
        for entry in templates {
            reach.origins.insert(entry.template.origin)
            addTypes(of: entry, for: term)
        }

        let specific: [LabelTest] = term.filter { $0.isList && !Self.genericLabels.contains($0.key) }
        if nodes.isEmpty, templates.isEmpty {
            let isOnly: Bool = demand.placement.selection.terms.count == 1
            miss("no node or NodePool fits \(isOnly ? "the pods" : "one term of the pods' affinity")")
        } else if specific.isEmpty {
            let origins: [NodeOrigin] = nodes.map(\.node.origin) + templates.map(\.template.origin)
            // If one NodePool was not read, others that have no nodes may be missing, too.
            if let reason = unreadNodePool(among: origins) { miss(reason) }
            guard origins.contains(where: \.isOfGroup) else { return }
            miss("the pods select no GPU, and a node group without nodes can have any")
        } else if !specific.contains(where: { Self.unseenValue(of: $0, nodes, templates) == nil }) {
            let value: String = Self.unseenValue(of: specific[0], nodes, templates) ?? ""
            let what: String = specific[0].isAboutOneNode ? "the name" : "the label \(specific[0].key.shown) with"
            miss("no node or NodePool that fits has \(what) \(value.shown)")
        }
    }

    /// The first listed value that none of these is known to have.
    private static func unseenValue(
        of test: LabelTest, _ nodes: [ClusterChoices.Node], _ templates: [ClusterChoices.Template]
    ) -> String? {
        let seen: Set<String> = Set(nodes.compactMap { $0.label(test.key) })
        return test.values.subtracting(seen).sorted().first { value in
            let one = KindTest(LabelTest(test.key, is: value))
            return !templates.contains { entry in
                entry.template.defines(test.key, as: value) || entry.kinds.contains { one.holds(for: $0) == true }
            }
        }
    }

    // MARK: Matching

    private func nodes(meeting term: [LabelTest]) -> [ClusterChoices.Node] {
        let all: [ClusterChoices.Node] = term.contains(where: \.isAboutOneNode) ? choices.nodes : choices.samples
        return all.filter { entry in
            guard term.allSatisfy({ $0.allows(entry.label($0.key)) }), tolerates(entry.node.taints) else {
                return false
            }
            let hardware: NodeHardware = entry.hardware
            guard hasRoom(gpus: hardware.gpus.map { min($0, 1 << 20) * hardware.sharing }) else { return false }
            // Until its device plugin runs, a node offers nothing.
            guard let resource = demand.resource, !hardware.resources.isEmpty else {
                return offersResource(hardware.gpuClass, instanceType: entry.node.machine.evidence.instanceType)
            }
            return hardware.resources.contains(resource)
        }
    }

    /// Each with only the kinds that fit.
    private func templates(meeting term: [LabelTest], beside nodes: [ClusterChoices.Node]) -> [ClusterChoices.Template]
    {
        let running: Set<NodeSource?> = Set(nodes.map(\.node.origin.source))
        let tests: [KindTest] = term.map { KindTest($0) }
        return choices.templates.compactMap { entry in
            let template: NodeTemplate = entry.template
            guard template.mayMeet(term, hasOtherLabels: running.contains(template.origin.source)),
                tolerates(template.taints)
            else { return nil }
            let kinds: [NodeKind] = entry.kinds.filter { kind in
                hasRoom(gpus: kind.gpus.value) && tests.allSatisfy { $0.holds(for: kind) != false }
                    && offersResource(kind.gpuClass.value, instanceType: name(of: kind))
            }
            return kinds.isEmpty ? nil : ClusterChoices.Template(template: template, kinds: kinds)
        }
    }

    private func tolerates(_ taints: [NodeTaint]) -> Bool {
        demand.placement.selection.tolerates(taints, requesting: demand.requested)
    }

    private func hasRoom(gpus: Int?) -> Bool { gpus.map { $0 >= Accelerators.gpus(inUnits: demand.gpuUnits) } ?? true }

    private func offersResource(_ gpuClass: String?, instanceType: String?) -> Bool {
        guard let resource = demand.resource, let gpuClass else { return true }
        return (choices.prices.resource(ofClass: gpuClass, instanceType: instanceType) ?? resource) == resource
    }

    /// In the spelling of the PriceBooks.
    private func name(of kind: NodeKind) -> String? {
        kind.instanceType.flatMap { choices.instanceTypes[$0]?.name } ?? kind.spelledInstanceType
    }

    private mutating func addTypes(of entry: ClusterChoices.Template, for term: [LabelTest]) {
        let known: [[String]] = [entry.template.spec.regions, demand.placement.regions, choices.regions]
        let regions: [String?] = known.first { !$0.isEmpty }?.map { Optional($0) } ?? [nil]
        for capacityType in entry.template.capacityTypes(for: term) {
            for kind in entry.kinds {
                for region in regions {
                    add(
                        NodeType(
                            instanceType: name(of: kind), gpuClass: kind.gpuClass.value, gpus: kind.gpus.value,
                            capacityType: capacityType, region: region), emptyTime: entry.template.emptyTime)
                }
            }
        }
    }
}

/// A condition on a label, as far as the instance type decides it.
private struct KindTest {
    private let test: LabelTest
    private let requirement: LabelRequirement

    init(_ test: LabelTest) {
        self.test = test
        requirement = test.requirement
    }

    /// Nil if the instance type does not decide it.
    func holds(for kind: NodeKind) -> Bool? {
        if let answer = kind.satisfies(requirement) { return answer }
        guard test.isList, PodPlacement.modelLabels.contains(test.key), let gpuClass = kind.gpuClass.value else {
            return nil
        }
        return test.values.contains { GPUClassNames.isClass(gpuClass, ofModel: $0) }
    }
}

extension NodeOrigin {
    /// Whether the node is of a kind of group that an autoscaler can scale to zero and back.
    fileprivate var isOfGroup: Bool {
        switch source {
        case .nodeGroup?, .clusterAPI?: true
        case .nodePool?, nil: false
        }
    }
}
