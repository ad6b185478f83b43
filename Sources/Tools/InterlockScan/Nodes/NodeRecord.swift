import Gate
import InterlockAPI
import JSON
import Machines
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

    private static let purchases: [(label: String, value: String, type: CapacityType)] = [
        (KarpenterKey.capacityType, "spot", .spot), (KarpenterKey.capacityType, "reserved", .reserved),
        ("eks.amazonaws.com/capacityType", "SPOT", .spot),
        ("eks.amazonaws.com/capacityType", "CAPACITY_BLOCK", .reserved), ("cloud.google.com/gke-spot", "true", .spot),
        ("cloud.google.com/gke-preemptible", "true", .spot), ("kubernetes.azure.com/scalesetpriority", "spot", .spot),
        ("kubernetes.azure.com/priority", "spot", .spot), ("node.kubernetes.io/lifecycle", "spot", .spot),
        ("cluster.x-k8s.io/interruptible", "", .spot),
    ]

    init(_ object: PackedJSON) {
        let metadata = object["metadata"]
        let labels = metadata?["labels"]?.value ?? [:]
        func label(_ key: String) -> String? { labels[key]?.stringValue.flatMap { $0.isEmpty ? nil : $0 } }
        name = metadata?.string(at: "name") ?? ""
        providerID = [object.string(at: "spec", "providerID"), object.string(at: "status", "providerID")]
            .compactMap(\.self).first { !$0.isEmpty }
        evidence = NodeEvidence(labels: labels, capacity: object["status"]?["capacity"]?.value ?? [:])
        zone = label(KarpenterKey.zone) ?? label("failure-domain.beta.kubernetes.io/zone")
        region =
            label(KarpenterKey.region) ?? label("failure-domain.beta.kubernetes.io/region")
            ?? zone.flatMap(NodePoolSpec.region(ofZone:))
        capacityType = Self.purchases.first { labels[$0.label]?.stringValue == $0.value }?.type ?? .onDemand
        evidence.platform = NodePlatform(providerID: providerID, labels: labels, region: region, evidence: evidence)
        service = Self.services.first { labels[$0.label] != nil }?.service
        // Karpenter and Cluster API come first, because their nodes can have the labels of a node group, too.
        group =
            label(KarpenterKey.nodePool).map { GroupKey(maker: .nodePool, name: $0) }
            ?? metadata?["annotations"].flatMap(Self.clusterAPIGroup)
            ?? NodeGroupName(label: label).map { GroupKey(maker: .nodeGroup($0.kind), name: $0.name) }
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

    private static func clusterAPIGroup(annotations: PackedJSON) -> GroupKey? {
        guard let owner = annotations.string(at: "cluster.x-k8s.io/owner-name") else { return nil }
        let namespace = annotations.string(at: "cluster.x-k8s.io/cluster-namespace") ?? ""
        switch annotations.string(at: "cluster.x-k8s.io/owner-kind") {
        case "MachinePool": return GroupKey(maker: .machinePool, namespace: namespace, name: owner)
        case "MachineSet":
            // A MachineSet has the name of its MachineDeployment, and a suffix.
            let name = owner.lastIndex(of: "-").map { String(owner[..<$0]) } ?? owner
            return GroupKey(maker: .machineDeployment, namespace: namespace, name: name)
        default: return nil
        }
    }
}
