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
    /// The size of that plan, if it is the latest change of the size.
    private var approvedSize: Int?
    private var isDeletionApproved: Bool = false
    /// Why the pool has a surplus, and how to keep a node.
    var cause: DrainCause = DrainCause("the pool has more nodes than are admitted", remedy: "scale up the pool")

    /// A surplus that appears later than this after an approval is not the one that the approver saw.
    private static let approvalLife: Duration = .seconds(600)

    package init() {}

    package init(of status: GPUNodePoolStatus) {
        history = status.scaling
        approved = Set(status.admittedBy?.drains ?? [])
        approvedAt = status.admittedBy?.at
        if status.admittedBy?.isApproved == true, history.first?.at == approvedAt { approvedSize = history.first?.to }
        if let scaleDown = status.scaleDowns.last {
            let remedy =
                scaleDown.reason == .budgetExhausted && scaleDown.isBudgetClosing
                ? "increase the budget" : "request the pool's size again"
            cause = DrainCause(scaleDown.summary, remedy: remedy)
        } else if history.first?.leasedSince != nil {
            cause = DrainCause("a lease has ended", remedy: "request a new lease or scale up the pool")
        }
    }

    /// These terms for a pool that removes all its nodes: it is deleted, or moves to another provider.
    package func removingAll(of status: GPUNodePoolStatus, isDeleted: Bool) -> RemovalTerms {
        var terms = self
        terms.foreseen = nil
        terms.approvedSize = !isDeleted && status.admittedBy?.isApproved == true ? 0 : nil
        terms.isDeletionApproved = isDeleted && status.isDeletionApproved == true
        terms.cause =
            isDeleted
            ? DrainCause("the pool is being deleted", remedy: "start a halt")
            : DrainCause("the pool is moving to another provider", remedy: "restore the previous provider")
        return terms
    }

    func hasRecentApproval(at now: Timestamp) -> Bool { approvedAt.map { now - $0 <= Self.approvalLife } ?? false }

    /// The size down to which an approver has seen the worst case; nil if none has.
    func approvedSize(at now: Timestamp) -> Int? {
        isDeletionApproved ? 0 : hasRecentApproval(at: now) ? approvedSize : nil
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
        case .budgetExhausted: "the budget of policy \(policy ?? "") cannot cover the node"
        }
    }
}
