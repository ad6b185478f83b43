import InterlockAPI
import KubeCore

/// A node that exists, or was deleted a short while ago.
struct KnownNode: Sendable, Hashable {
    let node: ClusterNode
    var deletedAt: Timestamp?
    /// How long it stays without pods; nil unless an autoscaler removes it then.
    var emptyTime: Duration?
    /// Those that its autoscaler expects it to keep, without the taints of its start.
    private(set) var taints: [NodeTaint]
    /// Whatever its NodePool says, which can arrive later.
    private(set) var mayBeAutoscaled: Bool = false
    /// The same for a node with accelerators, whose pods then share its whole price.
    private(set) var mayBeShared: Bool = false

    init(_ node: ClusterNode, _ nodePools: [String: ClusterNodePool], after earlier: KnownNode?) {
        (self.node, taints) = (node, node.taints)
        emptyTime = node.labelledEmptyTime
        mayBeAutoscaled = emptyTime != nil
        if case .nodePool(let name)? = node.origin.source {
            emptyTime = if let pool = nodePools[name] { pool.template.emptyTime } else { earlier?.emptyTime }
            taints = nodePools[name]?.template.taints ?? taints
            mayBeAutoscaled = true
        }
        guard mayBeAutoscaled else { return }
        var names = DeviceNames(table: .none)
        mayBeShared = earlier?.mayBeShared == true || NodeHardware(node.machine.evidence, names: &names) != nil
    }

    func deleted(at now: Timestamp) -> KnownNode {
        var gone: KnownNode = self
        gone.deletedAt = deletedAt ?? now
        return gone
    }
}
