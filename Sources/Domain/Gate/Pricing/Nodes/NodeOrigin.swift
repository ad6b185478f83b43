import InterlockAPI
import JSON
import KubeCore

/// The object that makes a node.
package enum NodeSource: Sendable, Hashable {
    case nodePool(String)
    /// With the name of the group at its cloud.
    case nodeGroup(NodeGroupKind, String)
    case clusterAPI(MachineKind, ObjectKey)

    /// The existing object that a pool of this namespace names; nil if it names none.
    init?(_ provider: PoolProvider, in namespace: String, nameOnNodes: String?) {
        if let pool = provider.nodePool {
            self = .nodePool(pool.name)
        } else if let group = provider.nodeGroup {
            self = .nodeGroup(group.kind, nameOnNodes ?? group.name)
        } else if let target = provider.clusterAPI {
            self = .clusterAPI(target.kind, ObjectKey(namespace: namespace, name: target.name))
        } else {
            return nil
        }
    }
}

/// What the labels and annotations of a node say about the pool that it may belong to.
package struct NodeOrigin: Sendable, Hashable {
    /// Nil if nothing names one.
    package let source: NodeSource?
    /// The values of Interlock's own labels.
    let poolName: String?
    let poolNamespace: String?
    let region: String?

    init(labels: JSONValue, annotations: PackedJSON?, region: String?) {
        let group: NodeSource? = NodeGroupKind.allCases.compactMap { kind in
            labels.label(ReferenceLabel.of(kind)).map { NodeSource.nodeGroup(kind, $0) }
        }.first
        // Karpenter and Cluster API come first, because their nodes can have the labels of a node group, too.
        let nodePool: NodeSource? = labels.label(ReferenceLabel.nodePool).map(NodeSource.nodePool)
        source = nodePool ?? annotations.flatMap(Self.clusterAPISource) ?? group
        poolName = labels.label(PoolKey.name)
        poolNamespace = labels.label(PoolKey.namespace)
        self.region = region
    }

    private static func clusterAPISource(annotations: PackedJSON) -> NodeSource? {
        guard let owner = annotations.string(at: "cluster.x-k8s.io/owner-name") else { return nil }
        let namespace: String = annotations.string(at: "cluster.x-k8s.io/cluster-namespace") ?? ""
        switch annotations.string(at: "cluster.x-k8s.io/owner-kind") {
        case "MachinePool": return .clusterAPI(.machinePool, ObjectKey(namespace: namespace, name: owner))
        case "MachineSet":
            // A MachineSet has the name of its MachineDeployment, and a suffix.
            let name: String = owner.lastIndex(of: "-").map { String(owner[..<$0]) } ?? owner
            return .clusterAPI(.machineDeployment, ObjectKey(namespace: namespace, name: name))
        default: return nil
        }
    }
}
