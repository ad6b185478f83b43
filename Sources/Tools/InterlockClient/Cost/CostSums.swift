import Gate
import InterlockAPI
import KubeCore

/// The spent and committed money of each namespace, agent or pool.
struct CostSums {
    private var spent: [String: ExactAmount] = [:]
    /// Nil without a forecast.
    private var committed: [String: ExactAmount]?
    /// Rows for nodes of no agent, or of several.
    private var shared: Set<String> = []

    init(_ grouping: CostStatement.Grouping, of ledger: SpendLedger, _ projection: CostProjection?) {
        for account in ledger.status.accounts {
            let name = grouping.name(namespace: account.namespace, pool: account.pool, agent: account.agent)
            spent[name, default: .zero] += ExactAmount(account.month)
            if account.agent == nil || account.agent == SpendScope.several { shared.insert(name) }
        }
        if grouping != .agent { shared = [] }
        guard let projection else { return }
        committed = projection.shares.reduce(into: [:]) { sums, share in
            let name = grouping.name(namespace: share.pool.namespace, pool: share.pool.name, agent: share.agent)
            sums[name, default: .zero] += share.amount
        }
    }

    /// Whether a budget for each namespace or agent applies to the row.
    func hasOwnBudget(_ name: String) -> Bool { spent[name] != nil && !shared.contains(name) }

    /// Sorted by name.
    func rows(in currency: String) -> [CostStatement.Row] {
        Set(spent.keys).union(committed.map { Set($0.keys) } ?? []).sorted().map { name in
            let amount = spent[name] ?? .zero
            var row = CostStatement.Row(name: name, currency: currency, spent: amount.money)
            row.committed = committed.map { (amount + ($0[name] ?? .zero)).money - amount.money }
            return row
        }
    }
}

extension CostStatement.Grouping {
    /// The row that these costs belong to.
    package func name(namespace: String, pool: String, agent: String?) -> String {
        switch self {
        case .namespace, .policy: namespace
        // A ledger merges old accounts, which then name no pool.
        case .pool: "\(namespace)/\(pool.isEmpty ? "(others)" : pool)"
        // Two namespaces can have agents with the same name.
        case .agent: agent.map { "\(namespace)/\($0 == SpendScope.several ? "(others)" : $0)" } ?? "(nobody)"
        }
    }
}
