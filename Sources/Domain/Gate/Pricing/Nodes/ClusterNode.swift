import InterlockAPI
import JSON
import KubeCore
import Machines

/// What decides the price of a Node, and which pods can run on it. Heartbeats, conditions and passing taints leave it
/// equal.
package struct ClusterNode: Sendable, Hashable {
    package let name: String
    package let machine: NodeMachine
    package let origin: NodeOrigin
    let labels: NodeLabels
    let taints: [NodeTaint]
    let capacity: PodRequests
    let createdAt: Timestamp?

    /// What an autoscaler takes to notice an empty node, and to delete it.
    static let removalTime: Duration = .seconds(120)

    /// How long it stays when it is empty, if its label says that the Cluster Autoscaler removes it. That is its default.
    var labelledEmptyTime: Duration? {
        labels["interlock.dev/autoscaled"] == "true" ? .seconds(600) + Self.removalTime : nil
    }

    /// The value that a `LabelTest` with this key is about.
    func label(_ key: String) -> String? { key == LabelTest.nodeName ? name : labels[key] }

    /// - Parameter object: a Node, or a NodeClaim of Karpenter.
    package init(_ object: PackedJSON) {
        let metadata: PackedJSON? = object["metadata"]
        let labels: JSONValue = metadata?["labels"]?.value ?? [:]
        name = metadata?.string(at: "name") ?? ""
        machine = NodeMachine(object, labels: labels)
        origin = NodeOrigin(labels: labels, annotations: metadata?["annotations"], region: machine.region)
        self.labels = NodeLabels(labels)
        capacity = PodRequests(pod: ["resources": ["requests": object["status"]?["capacity"]?.value ?? [:]]])
        createdAt = metadata?.string(at: "creationTimestamp").flatMap(Timestamp.init(parsing:))
        taints = NodeTaint.lasting(in: object["spec"]?["taints"]?.value)
    }
}

/// What a Node says about its hardware and its purchase. Most nodes of a group say the same.
package struct NodeMachine: Sendable, Hashable {
    package let evidence: NodeEvidence
    package let region: String?
    package let capacityType: CapacityType

    static let purchases: [(label: String, value: String, type: CapacityType)] = [
        ("karpenter.sh/capacity-type", "spot", .spot), ("karpenter.sh/capacity-type", "reserved", .reserved),
        ("eks.amazonaws.com/capacityType", "SPOT", .spot),
        ("eks.amazonaws.com/capacityType", "CAPACITY_BLOCK", .reserved), ("cloud.google.com/gke-spot", "true", .spot),
        ("cloud.google.com/gke-preemptible", "true", .spot), ("kubernetes.azure.com/scalesetpriority", "spot", .spot),
        ("kubernetes.azure.com/priority", "spot", .spot), ("node.kubernetes.io/lifecycle", "spot", .spot),
        ("cluster.x-k8s.io/interruptible", "", .spot),
    ]

    fileprivate init(_ object: PackedJSON, labels: JSONValue) {
        let region: String? =
            labels.label("topology.kubernetes.io/region") ?? labels.label("failure-domain.beta.kubernetes.io/region")
            ?? Self.zone(in: labels).flatMap(NodePoolSpec.region(ofZone:))
        var evidence = NodeEvidence(labels: labels, capacity: object["status"]?["capacity"]?.value ?? [:])
        evidence.platform = NodePlatform(
            providerID: Self.providerID(of: object), labels: labels, region: region, evidence: evidence)
        self.evidence = evidence
        self.region = region
        capacityType = Self.purchases.first { labels[$0.label]?.stringValue == $0.value }?.type ?? .onDemand
    }

    package static func zone(in labels: JSONValue) -> String? {
        labels.label("topology.kubernetes.io/zone") ?? labels.label("failure-domain.beta.kubernetes.io/zone")
    }

    /// Of a Node or a NodeClaim.
    package static func providerID(of object: PackedJSON) -> String? {
        [object.string(at: "spec", "providerID"), object.string(at: "status", "providerID")]
            .compactMap(\.self).first { !$0.isEmpty }
    }
}

/// The labels of a node. They are packed, because feature discovery gives each node a hundred of them.
struct NodeLabels: Sendable, Hashable {
    static let hostname: String = "kubernetes.io/hostname"

    private let packed: PackedJSON
    /// A hash of all labels but the host name, with the random key of this process.
    let likeness: Int

    init(_ labels: JSONValue) {
        var kept: JSONObject = labels.objectValue ?? [:]
        // NVIDIA's feature discovery rewrites it whenever it starts.
        kept["nvidia.com/gfd.timestamp"] = nil
        packed = PackedJSON(.object(kept))
        var hasher = Hasher()
        for (key, value) in kept.sorted(by: { $0.key < $1.key }) where key != Self.hostname {
            hasher.combine(key)
            hasher.combine(value.stringValue)
        }
        likeness = hasher.finalize()
    }

    subscript(key: String) -> String? { packed.string(at: key) }

    static func == (left: NodeLabels, right: NodeLabels) -> Bool {
        left.likeness == right.likeness && left[hostname] == right[hostname]
    }

    func hash(into hasher: inout Hasher) { hasher.combine(likeness) }
}

extension JSONValue {
    /// The value in a map of labels; nil if it is missing or empty.
    func label(_ key: String) -> String? { self[key]?.stringValue.flatMap { $0.isEmpty ? nil : $0 } }
}
