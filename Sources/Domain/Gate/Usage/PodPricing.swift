import InterlockAPI
import KubeCore

/// Prices bound pods by their nodes. It remembers its results, because a node has few different pods.
struct PodPricing {
    /// What one bound pod holds.
    struct Holding {
        let share: NodeShare
        /// The pool that pays for its node.
        let pool: ObjectKey?
        let nodeDeletedAt: Timestamp?
    }

    private struct Key: Hashable {
        let template: ObjectIdentifier
        let node: String
    }

    let commitments: Commitments
    let prices: PriceTable
    private var known: [Key: Holding?] = [:]

    init(_ commitments: Commitments, prices: PriceTable) {
        self.commitments = commitments
        self.prices = prices
    }

    func knows(node: String) -> Bool { commitments.existing.nodes[node] != nil }

    /// Nil if the pod has no accelerator, or its node is not known.
    mutating func holding(of template: PodTemplate, on name: String) -> Holding? {
        let key = Key(template: ObjectIdentifier(template), node: name)
        if let found = known[key] { return found }
        var holding: Holding?
        if let node = commitments.existing.nodes[name],
            let share = prices.share(of: template.set.devices, claims: template.set.claims, on: node.node)
        {
            holding = Holding(share: share, pool: commitments.pool(governing: node.node), nodeDeletedAt: node.deletedAt)
        }
        known[key] = .some(holding)
        return holding
    }
}
