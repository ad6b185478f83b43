import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

/// What tells one group from another.
struct GroupKey: Sendable, Hashable {
    var maker: GroupMaker
    /// Only for Cluster API.
    var namespace: String = ""
    var name: String
}

/// The little that a scan keeps of a Node, or of a NodeClaim whose node has not joined.
struct NodeRecord: Sendable {
    var name: String
    var providerID: String?
    /// Nil if its labels and annotations name no maker.
    var group: GroupKey?
    /// Replaces `group` where GKE creates and deletes the node pool automatically.
    var computeClass: GroupKey?
    var region: String?
    var zone: String?
    var capacityType: CapacityType
    var evidence: NodeEvidence
    /// Nil if no label names a managed Kubernetes.
    var service: SeparationWarning.Platform?
    /// Of a node group's node: as much of the Node as shows which cluster it is of.
    var origin: PackedJSON?

    private static let services: [(label: String, service: SeparationWarning.Platform)] = [
        ("eks.amazonaws.com/nodegroup", .eks), ("eks.amazonaws.com/compute-type", .eks),
        ("cloud.google.com/gke-nodepool", .gke), ("kubernetes.azure.com/cluster", .aks),
        ("kubernetes.azure.com/agentpool", .aks),
    ]

    init(_ object: PackedJSON) {
        let node = ClusterNode(object)
        let labels = object["metadata"]?["labels"]?.value ?? [:]
        func label(_ key: String) -> String? { labels[key]?.stringValue.flatMap { $0.isEmpty ? nil : $0 } }
        name = node.name
        providerID = NodeMachine.providerID(of: object)
        evidence = node.machine.evidence
        zone = NodeMachine.zone(in: labels)
        region = node.machine.region
        capacityType = node.machine.capacityType
        service = Self.services.first { labels[$0.label] != nil }?.service
        group = node.origin.source.map { GroupKey($0) }
        guard case .nodeGroup(let kind)? = group?.maker else { return }
        // Auto-provisioned node pools and the nodes of Autopilot have these prefixes.
        if kind == .gke, group?.name.hasPrefix("nap-") == true || name.hasPrefix("gk3-") {
            computeClass = GroupKey(maker: .computeClass, name: label("cloud.google.com/compute-class") ?? "default")
        }
        var kept = JSONObject()
        for key in kind.layout.nodeLabels + [KarpenterKey.region, "kubernetes.azure.com/cluster"] {
            kept[key] = labels[key]
        }
        origin = PackedJSON(["metadata": ["labels": .object(kept)], "spec": ["providerID": .string(providerID ?? "")]])
    }
}

extension GroupKey {
    fileprivate init(_ source: NodeSource) {
        switch source {
        case .nodePool(let name): self.init(maker: .nodePool, name: name)
        case .nodeGroup(let kind, let name): self.init(maker: .nodeGroup(kind), name: name)
        case .clusterAPI(let kind, let key):
            self.init(
                maker: kind == .machinePool ? .machinePool : .machineDeployment, namespace: key.namespace,
                name: key.name)
        }
    }
}
