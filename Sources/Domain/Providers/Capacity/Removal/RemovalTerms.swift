import Gate
import InterlockAPI
import KubeCore

/// What decides on the removal of a pool's nodes, besides its machines and its admitted spec.
package struct RemovalTerms: Sendable {
    /// A smaller size whose notice must already run.
    package var foreseen: ForeseenEnd?
    /// Why no busy node is drained now; nil if no halt applies.
    package var halt: String?
    /// The UIDs of machines that leave because they are idle, although the pool has room for them.
    package var retiring: Set<String> = []
    var history: [ScaleRecord] = []
    /// The busy nodes that the last admitted plan listed, if a person approved it.
    var approved: Set<String> = []
    var approvedAt: Timestamp?
    /// Why the pool has a surplus, and how to keep a node.
    var cause: String = "the pool has more nodes than are admitted; to keep the node, raise the pool's size"

    package init() {}

    package init(of status: GPUNodePoolStatus) {
        history = status.scaling
        approved = Set(status.admittedBy?.drains ?? [])
        approvedAt = status.admittedBy?.at
        if let scaleDown = status.scaleDowns.last {
            let remedy =
                scaleDown.reason == .budgetExhausted && scaleDown.isClosure
                ? "raise the budget" : "request the pool's size again"
            cause = "\(scaleDown.summary); to keep the node, \(remedy)"
        } else if history.first?.leasedSince != nil {
            cause = "a lease has ended; to keep the node, request a new lease or raise the pool's size"
        }
    }

    /// When the earliest of the leases started that end soon, or that ended since the pool last grew.
    var leasedSince: Timestamp? {
        (history.prefix { $0.to < $0.from }.map(\.leasedSince) + [foreseen?.leasedSince]).compactMap(\.self).min()
    }
}

extension ScaleDown {
    fileprivate var summary: String {
        switch reason {
        case .idle: "the pool's GPUs were idle"
        case .leaseEnded: "the pool's own lease has ended"
        case .noCapacity: "the pool was scaled down because its provider had no capacity"
        case .budgetExhausted: "the budget of policy \(policy ?? "") cannot pay for the node"
        }
    }
}
