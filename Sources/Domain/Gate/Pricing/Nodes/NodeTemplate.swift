import InterlockAPI
import JSON
import KubeCore
import Machines

/// The nodes that a NodePool or a governed node group can launch, whether or not any exists.
struct NodeTemplate: Sendable, Hashable {
    let origin: NodeOrigin
    let taints: [NodeTaint]
    let spec: NodePoolSpec
    /// How long an empty node stays at most; nil unless Karpenter launches nodes for pods, and removes them afterward.
    private(set) var emptyTime: Duration?
    /// What its labels and requirements say, by key.
    private let tests: [String: [LabelTest]]
    /// Whether Interlock sets its limits, which can then be zero today and higher tomorrow.
    private let isGoverned: Bool

    init(nodePool: JSONValue) {
        var labels: JSONObject = nodePool[path: "spec", "template", "metadata", "labels"]?.objectValue ?? [:]
        labels[ReferenceLabel.nodePool] = nodePool[path: "metadata", "name"]
        let annotations: JSONValue? = nodePool[path: "metadata", "annotations"]
        let isGoverned: Bool = annotations?[PoolKey.uid] != nil || annotations?[PoolKey.governedBy] != nil
        let isStatic: Bool = nodePool[path: "spec", "replicas"] != nil
        var nodePool: JSONValue = nodePool
        // Its size changes with every task, and decides nothing about the kinds of its nodes.
        for field in ["limits", "replicas"] where isGoverned { nodePool["spec"]?[field] = nil }
        self.init(nodePool, labels: labels, region: nil, isGoverned: isGoverned)
        // `Never` counts as one day.
        let wait: String = nodePool[path: "spec", "disruption", "consolidateAfter"]?.stringValue ?? "0s"
        let longest: DurationString = .hours(24)
        if !isStatic {
            emptyTime = min(DurationString(parsing: wait) ?? longest, longest).duration + ClusterNode.removalTime
        }
    }

    init(_ nodePool: JSONValue, labels: JSONObject, region: String?, isGoverned: Bool) {
        let template: JSONValue? = nodePool[path: "spec", "template", "spec"]
        let required: [LabelTest] = (template?["requirements"]?.arrayValue ?? []).map { LabelTest($0) }
        origin = NodeOrigin(labels: .object(labels), annotations: nil, region: region)
        taints = NodeTaint.lasting(in: template?["taints"])
        spec = NodePoolSpec(nodePool: nodePool)
        tests = Dictionary(grouping: LabelTest.all(in: .object(labels)) + required, by: \.key)
        self.isGoverned = isGoverned
    }

    /// Its machines with accelerators.
    func kinds(described: [String: InstanceTypeFacts]) -> [NodeKind] {
        isGoverned ? spec.kinds(described: described) : spec.room(described: described).kinds
    }

    /// Whether the labels of its nodes can meet a term, apart from those that depend on the instance type.
    ///
    /// - Parameter hasOtherLabels: whether its nodes are known to get labels that the template does not name.
    func mayMeet(_ term: [LabelTest], hasOtherLabels: Bool) -> Bool {
        term.allSatisfy { test in
            if let own = tests[test.key] { return LabelTest.canAllHold(own + term.filter { $0.key == test.key }) }
            if test.isAboutOneNode { return test.allows("a new node") }
            return test.allows(nil) || hasOtherLabels || Self.isSetOnNodes(test.key)
        }
    }

    /// Whether a pod without a GPU can get no cheaper node from it.
    func hasOnlyAccelerators(described: [String: InstanceTypeFacts]) -> Bool {
        taints.contains { AcceleratorResources.taintKeys.contains($0.key) }
            || tests.values.joined().contains { test in
                guard test.isList else { return false }
                if test.key.hasSuffix("/instance-family") || test.key.hasSuffix("/instance-category") {
                    return test.values.allSatisfy { $0.hasPrefix("g") || $0.hasPrefix("p") }
                }
                return PodPlacement.modelLabels.contains(test.key)
                    || (test.key.hasSuffix("/instance-type")
                        && test.values.allSatisfy { described[$0.lowercased()] != nil || GPUInstanceTypes.contains($0) })
            }
    }

    /// Whether the template itself gives nodes this label, or lets pods choose it.
    func defines(_ key: String, as value: String) -> Bool { tests[key]?.allSatisfy { $0.allows(value) } ?? false }

    func capacityTypes(for term: [LabelTest]) -> [CapacityType] {
        let asked: [LabelTest] = term.filter { $0.key == Self.capacityLabel }
        let types: [CapacityType] = spec.capacityTypes.filter { type in
            asked.allSatisfy { $0.allows(Self.label(of: type)) }
        }
        return types.isEmpty ? spec.capacityTypes : types
    }

    static let capacityLabel: String = "karpenter.sh/capacity-type"

    static func label(of type: CapacityType) -> String {
        switch type {
        case .onDemand: "on-demand"
        case .spot: "spot"
        case .reserved: "reserved"
        }
    }

    private static let systemDomains: [String] = [
        "kubernetes.io", "k8s.io", "karpenter.sh", "k8s.aws", "amazonaws.com", "azure.com", "google.com", "gke.io",
        "k8s.gcp", "nvidia.com", "amd.com",
    ]

    /// Whether Kubernetes, a cloud or feature discovery may set the label. Any other label is only on the nodes of
    /// templates that name it.
    static func isSetOnNodes(_ key: String) -> Bool {
        guard let slash = key.firstIndex(of: "/"), !ReferenceLabel.all.contains(key), !key.hasPrefix("node-role."),
            !key.contains("node-restriction.")
        else { return false }
        let domain: String = "." + key[..<slash]
        return systemDomains.contains { domain.hasSuffix("." + $0) }
    }
}

/// The templates of the node groups that pools govern. Without nodes, nothing else in the cluster describes them.
final class GovernedGroups: Sendable {
    let templates: [ObjectKey: NodeTemplate]

    static let none: GovernedGroups = GovernedGroups([:])

    init(_ templates: [ObjectKey: NodeTemplate]) { self.templates = templates }
}
