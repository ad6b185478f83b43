import InterlockAPI
import KubeCore

/// The owner of each node of a pool: the agent and task that pay for it.
///
/// A lease owns the nodes that it added at its admission, except those that the base has since grown to include. If
/// several leases added a node, the oldest lease owns it. All other nodes belong to whoever last changed the base, so a
/// change never charges anyone else. Nodes beyond the base and the leases have no owner: they are being removed or were
/// never admitted. See `docs/contributing/decisions/0023`.
public struct PoolOwners: Sendable, Hashable {
    public struct Share: Sendable, Hashable {
        /// In the unit of the pool's size.
        public var nodes: Int
        public var agent: String?
        public var task: String?
        /// The end of the lease that needs them.
        public var until: Timestamp?
    }

    private struct Lease: Sendable, Hashable {
        /// The size of the pool without this lease.
        var over: Int
        var share: Share
    }

    private var base: Share
    private var leases: [Lease]

    public init(_ status: GPUNodePoolStatus) {
        let lasting = status.admittedBase?.effectiveSpec(
            leases: [], scaleDowns: status.scaleDowns, at: GPUNodePoolStatus.always)
        let own = max(0, lasting?.desiredReplicas ?? 0)
        base = Share(
            nodes: own, agent: status.admittedBy?.agent, task: status.admittedBy?.task.map(Self.taskName))
        leases = status.activeLeases.sorted {
            ($0.from?.microseconds ?? 0, $0.taskUID) < ($1.from?.microseconds ?? 0, $1.taskUID)
        }
        .map {
            Lease(
                over: max(0, $0.over ?? own),
                share: Share(
                    nodes: max(0, $0.replicas), agent: $0.agent, task: Self.taskName($0.task),
                    until: $0.until))
        }
    }

    /// The name without the namespace, which is the pool's own.
    static func taskName(_ task: String) -> String {
        task.split(separator: "/", maxSplits: 1).last.map(String.init) ?? task
    }

    /// Divides a number of nodes among the owners, from the oldest node on.
    public func shares(of nodes: Int) -> [Share] {
        let edges = [base.nodes, covered, nodes] + leases.flatMap { [$0.over, $0.share.nodes] }
        var shares: [Share] = []
        var done = 0
        for edge in Set(edges.map { min(max(0, $0), nodes) }).sorted() where edge > done {
            var share = owner(from: done, to: edge)
            share.nodes = edge - done
            done = edge
            if let last = shares.last, last.isSame(as: share) {
                shares[shares.count - 1].nodes += share.nodes
            } else {
                shares.append(share)
            }
        }
        return shares
    }

    /// The owner of one node, the oldest at place 0; nil if it has none.
    public func owner(ofPlace place: Int) -> Share? {
        var share = owner(from: place, to: place + 1)
        share.nodes = 1
        return place < covered ? share : nil
    }

    /// How many nodes have an owner.
    private var covered: Int { leases.reduce(base.nodes) { max($0, $1.share.nodes) } }

    /// - Parameter edge: no share begins or ends between the two.
    private func owner(from: Int, to edge: Int) -> Share {
        if edge <= base.nodes { return base }
        if let lease = leases.first(where: { $0.over <= from && edge <= $0.share.nodes }) { return lease.share }
        guard edge <= covered else { return Share(nodes: 0) }
        var share = base
        // Nodes below the leased range keep running until the last of those leases ends.
        share.until = leases.filter { edge <= $0.share.nodes }.compactMap(\.share.until).max()
        return share
    }
}

extension PoolOwners.Share {
    fileprivate func isSame(as other: Self) -> Bool {
        agent == other.agent && task == other.task && until == other.until
    }
}
