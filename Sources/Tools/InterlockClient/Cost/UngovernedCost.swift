import Gate
import InterlockAPI
import KubeCore
import Text

/// The GPU nodes that no pool governs. Ledgers count only the shares that pods hold, so for the whole nodes only the
/// future cost is known.
package struct UngovernedCost: Hashable {
    package let nodes: UngovernedNodes
    package let row: CostStatement.Row

    /// Nil if the ledger names no such nodes.
    init?(of ledger: SpendLedger) {
        guard let nodes = ledger.status.ungoverned, let through = ledger.status.through, let end = ledger.spec.end,
            through < end
        else { return nil }
        var row = CostStatement.Row(name: "(ungoverned)", currency: ledger.spec.currency, spent: .zero)
        row.isCounted = false
        row.hasUnpricedPools = !nodes.isComplete
        if nodes.isComplete || nodes.hourly > .zero {
            let interval = NodeCostInterval(name: row.name, hourly: nodes.hourly, from: through)
            row.committed = interval.amount(from: through, until: end).money
        }
        self.nodes = nodes
        self.row = row
    }

    /// One sentence for people, without a period.
    package var message: String {
        let count = nodes.nodes == 0 ? "an unknown number of GPU nodes" : NumberText.count(nodes.nodes, "GPU node")
        let rate = (nodes.isComplete ? "" : "at least ") + "\(nodes.hourly.text) \(row.currency) per hour"
        let cost = row.committed == nil ? "an unknown cost" : rate
        return
            "\(count) at \(cost) \(nodes.nodes > 1 ? "are" : "is") not governed by any pool; totals and budgets include only the shares that pods hold"
    }
}
