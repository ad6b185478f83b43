import Gate
import InterlockAPI

/// The budgets that apply to an agent, with what is left of each.
struct BudgetList: Sendable {
    struct Entry: Sendable {
        let policy: String
        let budget: Budget
        let limits: [Limit]
        /// This month's account of the whole policy, if the budget is one amount for all.
        let ledger: SpendLedgerStatus?

        /// The monthly limit, if only one applies.
        var month: Limit? {
            let months = limits.filter { $0.outlook.window == .month }
            return months.count == 1 ? months[0] : nil
        }
    }

    struct Limit: Sendable {
        var outlook: BudgetOutlook
        /// False if pools that the agent may not read can count, too.
        var isComplete: Bool
    }

    let entries: [Entry]

    /// - Parameters:
    ///   - ledgers: those of the present month.
    ///   - onlyNamespace: the only one whose pools the outlooks count; nil if they count all.
    init(_ outlooks: [BudgetOutlook], policies: [CompiledPolicy], ledgers: [SpendLedger], onlyNamespace: String?) {
        entries = policies.sorted { $0.name < $1.name }.compactMap { policy in
            let own = outlooks.filter { $0.policy == policy.name }
            guard let spec = policy.spec, let budget = spec.budget, !own.isEmpty else { return nil }
            let isShared = budget.division == .policy
            let ledger = ledgers.first {
                isShared && $0.spec.policy == policy.name && $0.spec.currency == budget.currency
            }
            let missesPools = isShared && onlyNamespace.map { spec.match.namespaces != [$0] } == true
            let limits = own.map { Limit($0, missesPools: missesPools, ledger: ledger?.status) }
            return Entry(policy: policy.name, budget: budget, limits: limits, ledger: ledger?.status)
        }
    }

    static let member = Shape<BudgetList>.Member.list("budgets", "Budgets that apply to your changes.", of: entry) {
        $0.entries
    }
    static let shape = Shape<BudgetList>([member])

    private static let entry = Shape<Entry>([
        .always("policy", "Name of the policy.") { $0.policy },
        .always("currency", "Currency of all amounts.") { $0.budget.currency },
        .always("per", "Scope of the amounts: shared by all, or per team, namespace, agent or task.") {
            $0.budget.division
        },
        .optional("maxHourly", "Hourly limit.") { $0.budget.maxHourly },
        .optional("maxDaily", "Daily limit.") { $0.budget.maxDaily },
        .optional("maxPerTask", "Hourly cost that one task may add.") { $0.budget.maxPerTask },
        .optional("budget", "Monthly limit.") { $0.budget.maxMonthly },
        .optional("spent", "Spent this month.") { $0.month?.outlook.spent ?? $0.ledger?.spent },
        .optional("committed", "Committed this month.") { $0.month?.outlook.committed ?? $0.ledger?.committed },
        .optional("left", "Left this month.") { $0.month?.outlook.left },
        .list("limits", "Each limit and its remaining amount.", of: limit) { $0.limits },
    ])

    private static let limit = Shape<Limit>([
        .always("window", "Task, Hour, Day or Month.") { $0.outlook.window.rawValue },
        .optional("of", "Its namespace, agent or task.") { $0.outlook.of },
        .always("limit", "The amount.") { $0.outlook.limit },
        .optional("spent", "Spent in the day or month.") { $0.outlook.spent },
        .optional("committed", "Admitted: per hour, or until the day or month ends.") { $0.outlook.committed },
        .optional("left", "Remaining amount. Omitted if unknown.") { $0.outlook.left },
        .optional("problem", "Why it is unknown.") { $0.outlook.problem },
        .optional("caveat", "Why less may be left.") { (limit: Limit) -> String? in
            limit.isComplete ? nil : "pools in other namespaces may also count, and you may not read them"
        },
    ])
}

extension BudgetList.Limit {
    /// The ledger has the month of all namespaces. It lags behind an admission, and then leaves more than the agent's own pools do.
    fileprivate init(_ outlook: BudgetOutlook, missesPools: Bool, ledger: SpendLedgerStatus?) {
        self.init(outlook: outlook, isComplete: !missesPools || outlook.window == .task)
        guard missesPools, outlook.window == .month, let ledger, ledger.budget == outlook.limit,
            let counted = ledger.left, let seen = outlook.left, counted <= seen
        else { return }
        (self.outlook.spent, self.outlook.committed, self.outlook.left) = (ledger.spent, ledger.committed, counted)
        isComplete = true
    }
}
