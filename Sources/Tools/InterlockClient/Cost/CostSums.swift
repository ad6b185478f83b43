import Gate
import InterlockAPI
import KubeCore

/// The spent and committed money of each namespace, team, agent or pool.
struct CostSums {
    private var spent: [String: ExactAmount] = [:]
    /// Nil without a forecast.
    private var committed: [String: Money]?
    /// Whether the ledger has merged parts, so that a row without its own part may still have a cost.
    private var isMerged: Bool = false
    /// Rows for nodes of no agent, or of several.
    private var shared: Set<String> = []

    init(_ grouping: CostStatement.Grouping, of ledger: SpendLedger) {
        for account in ledger.status.accounts {
            let name = grouping.name(namespace: account.namespace, pool: account.pool, agent: account.agent, in: ledger)
            spent[name, default: .zero] += ExactAmount(account.month)
            if account.agent == nil || account.agent == SpendScope.several { shared.insert(name) }
        }
        if let parts = ledger.forecastParts {
            var sums: [String: Money] = [:]
            for part in parts {
                let name = grouping.name(namespace: part.namespace, pool: part.pool, agent: part.agent, in: ledger)
                sums[name] = sums[name, default: .zero] + part.amount
                if part.agent == nil || part.agent == SpendScope.several { shared.insert(name) }
            }
            committed = sums
            isMerged = parts.contains {
                [.namespace, .team].contains(grouping) ? $0.namespace.isEmpty : $0.pool.isEmpty
            }
        }
        if grouping != .agent { shared = [] }
    }

    /// Whether a budget for each namespace or agent applies to the row.
    func hasOwnBudget(_ name: String) -> Bool { name != CostStatement.Grouping.others && !shared.contains(name) }

    /// Sorted by name.
    func rows(in currency: String) -> [CostStatement.Row] {
        Set(spent.keys).union(committed.map { Set($0.keys) } ?? []).sorted().map { name in
            let amount = spent[name] ?? .zero
            var row = CostStatement.Row(name: name, currency: currency, spent: amount.money)
            if let committed { row.committed = committed[name] ?? (isMerged ? nil : Money.zero) }
            return row
        }
    }
}

extension CostStatement.Grouping {
    /// The row for costs of several namespaces.
    static let others: String = "(others)"

    /// The row that these costs belong to.
    package func name(namespace: String, pool: String, agent: String?, in ledger: SpendLedger) -> String {
        if namespace.isEmpty, self != .agent || agent != nil { return Self.others }
        return switch self {
        case .namespace, .policy: namespace
        case .team: ledger.status.teams[namespace].flatMap { $0.isEmpty ? nil : $0 } ?? "(no team)"
        // A ledger merges old accounts, which then name no pool.
        case .pool: "\(namespace)/\(pool.isEmpty ? "(others)" : pool)"
        // Two namespaces can have agents with the same name.
        case .agent: agent.map { "\(namespace)/\($0 == SpendScope.several ? "(others)" : $0)" } ?? "(nobody)"
        }
    }
}
