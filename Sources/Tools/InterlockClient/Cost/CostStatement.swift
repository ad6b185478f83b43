import InterlockAPI
import KubeCore

/// The costs of a month by namespace, team, agent, pool or policy.
package struct CostStatement: Hashable {
    package enum Grouping: String, CaseIterable {
        case namespace, team, agent, pool, policy
    }

    package struct Row: Hashable {
        package var name: String
        package var currency: String
        package var spent: Money
        /// The future cost until the month ends; nil without a forecast.
        package var committed: Money?
        package var budget: Money?
        /// The budget minus spent and committed money. It can be negative.
        package var left: Money?
        /// False if the spend is unknown, as for a ledger that has counted nothing yet.
        package var isCounted: Bool = true
        /// Whether the forecast leaves out pools without a price.
        package var hasUnpricedPools: Bool = false

        package var forecast: Money? { isCounted ? committed.map { spent + $0 } : nil }
    }

    package let month: CostMonth
    package let grouping: Grouping
    /// Nil for all namespaces.
    package let namespace: String?
    package private(set) var rows: [Row] = []
    /// One for each currency. Policies have no total, because they overlap.
    package private(set) var totals: [Row] = []
    /// The rows and totals include only the shares of these nodes that pods hold. Only for the whole cluster.
    package private(set) var ungoverned: [UngovernedCost] = []
    /// What the pods outside of pools cost per hour now, by currency. Empty for a statement by policy.
    package private(set) var hourlyOfPods: [String: Money] = [:]
    /// The time until which all rows are counted.
    package private(set) var through: Timestamp?
    package private(set) var warnings: [String] = []
    /// When budgets that charge what runs have closed their pools or expect to, by the name of the policy.
    package private(set) var closings: [String: [BudgetClosing]] = [:]

    /// A ledger that is further behind causes a warning.
    static let staleAfter: Duration = .seconds(600)

    /// - Parameters:
    ///   - ledgers: of any month.
    ///   - namespace: nil for all namespaces.
    package init(
        _ grouping: Grouping, of month: CostMonth, ledgers: [SpendLedger], policies: [GuardPolicy],
        in namespace: String? = nil, now: Timestamp
    ) {
        self.month = month
        self.grouping = grouping
        self.namespace = namespace
        let ledgers = ledgers.filter { CostMonth(of: $0.spec) == month }.sorted { $0.metadata.name < $1.metadata.name }
            .map { $0.only(in: namespace.map { [$0] }) }
        let budgets = Dictionary(policies.map { ($0.metadata.name, $0.spec.budget) }) { first, _ in first }
        let whole = ledgers.filter { $0.spec.policy == nil }
        if grouping == .policy {
            rows = ledgers.compactMap { ledger in
                ledger.spec.policy.map { Self.row(of: ledger, named: $0, budget: budgets[$0] ?? nil) }
            }.sorted { $0.name < $1.name }
        } else {
            for var ledger in whole {
                // A cluster-wide ledger of version 0.3.0 has no teams, but those of its budgets have.
                for other in ledgers where ledger.status.teams.isEmpty { ledger.status.teams = other.status.teams }
                add(
                    ledger, Self.limits(grouping, in: ledger.spec.currency, ledgers, budgets), total: namespace ?? "all"
                )
            }
        }
        // Budgets have their own ledgers, which are behind if nothing runs.
        let current = ledgers.filter { Self.isCurrent($0, budgets) }
        for ledger in current {
            let due = ledger.status.closings.filter { $0.at != nil && now < $0.until ?? now }
            if let policy = ledger.spec.policy, !due.isEmpty { closings[policy] = due }
        }
        let counted = grouping == .policy ? current.filter { $0.spec.policy != nil } : whole
        through = counted.map { $0.status.through ?? $0.spec.start }.compactMap(\.self).min()
        warn(ledgers, current, whole, now)
        warnAboutPrices(counted)
    }

    /// Adds the rows and the total of a ledger that counts the whole cluster.
    private mutating func add(_ ledger: SpendLedger, _ limits: [String: Limit], total name: String) {
        let unpriced: [String] = ledger.status.breakdown?.unpricedPools ?? []
        let places: Set<String> = Set(
            unpriced.map { pool in
                let namespace = String(pool.prefix { $0 != "/" })
                if grouping == .team { return grouping.name(namespace: namespace, pool: "", agent: nil, in: ledger) }
                return grouping == .pool ? pool : namespace
            })
        rows += CostSums(grouping, of: ledger).rows(in: ledger.spec.currency).map { row in
            var row = row
            (row.budget, row.left) = (limits[row.name]?.budget, limits[row.name]?.left)
            row.hasUnpricedPools = places.contains(row.name)
            return row
        }
        totals.append(Self.row(of: ledger, named: name, budget: nil))
        for pods in ledger.status.running {
            hourlyOfPods[ledger.spec.currency] = hourlyOfPods[ledger.spec.currency, default: .zero] + pods.hourly
        }
        if let cost = UngovernedCost(of: ledger) { ungoverned.append(cost) }
        if ledger.status.through != nil, ledger.forecastParts == nil {
            warnings.append("SpendLedger \(ledger.metadata.name) has no forecast by \(grouping.rawValue)")
        }
    }

    /// Whether the ledger is still updated. That ends if its budget is deleted, or changes its currency or time zone.
    private static func isCurrent(_ ledger: SpendLedger, _ budgets: [String: Budget?]) -> Bool {
        guard let policy = ledger.spec.policy else { return true }
        guard let budget = budgets[policy] ?? nil else { return false }
        return budget.currency == ledger.spec.currency
            && (budget.timeZone ?? "UTC") == (ledger.spec.timeZone ?? "UTC")
    }

    private mutating func warnAboutPrices(_ ledgers: [SpendLedger]) {
        let unpriced: [String] = Set(ledgers.flatMap { $0.status.breakdown?.unpricedPools ?? [] }).sorted()
        let conditions = ledgers.compactMap { $0.status.conditions[ConditionType.priceMissing] }
        if unpriced.isEmpty, let missing = conditions.first { warnings.append(missing.message) }
        guard let first = unpriced.first else { return }
        let others = unpriced.count > 1 ? " and \(unpriced.count - 1) more" : ""
        warnings.append("the forecast does not include GPUNodePool \(first)\(others), because no price is known")
    }

    private mutating func warn(
        _ ledgers: [SpendLedger], _ current: [SpendLedger], _ whole: [SpendLedger], _ now: Timestamp
    ) {
        if ledgers.isEmpty {
            warnings.append("there is no SpendLedger for \(month); the controller writes them while it runs")
        } else if whole.isEmpty, grouping != .policy {
            warnings.append("the SpendLedger for the whole cluster is missing for \(month)")
        }
        for ledger in current {
            let name = ledger.metadata.name
            guard let end = ledger.spec.end else { continue }
            guard let through = ledger.status.through else {
                warnings.append("SpendLedger \(name) contains no costs yet")
                continue
            }
            if min(now, end) - through > Self.staleAfter {
                warnings.append("SpendLedger \(name) contains costs only until \(through)")
            }
        }
    }

    private static func row(of ledger: SpendLedger, named name: String, budget: Budget?) -> Row {
        let (spent, forecast) = (ledger.status.spent ?? .zero, ledger.status.forecast)
        var row = Row(name: name, currency: ledger.spec.currency, spent: spent, committed: forecast.map { $0 - spent })
        row.isCounted = ledger.status.through != nil || ledger.status.spent != nil
        row.hasUnpricedPools = ledger.status.breakdown?.unpricedPools.isEmpty == false
        // A budget for each namespace or agent is no budget for the policy as a whole.
        guard let limit = budget?.maxMonthly, budget?.currency == ledger.spec.currency, budget?.division == .policy
        else {
            return row
        }
        (row.budget, row.left) = (limit, forecast.map { limit - $0 })
        return row
    }

    private struct Limit {
        var budget: Money
        /// Without a forecast, only spent money is subtracted.
        var rest: Money
        var left: Money?
    }

    /// The budget of each namespace, team or agent; of several, the one with the least money left.
    private static func limits(
        _ grouping: Grouping, in currency: String, _ ledgers: [SpendLedger], _ budgets: [String: Budget?]
    ) -> [String: Limit] {
        let scope: BudgetDivision
        switch grouping {
        case .namespace: scope = .namespace
        case .team: scope = .team
        case .agent: scope = .agent
        case .pool, .policy: return [:]
        }
        var limits: [String: Limit] = [:]
        for ledger in ledgers where ledger.spec.currency == currency {
            guard let policy = ledger.spec.policy, let budget = budgets[policy] ?? nil, budget.division == scope,
                let limit = budget.maxMonthly, budget.currency == currency
            else { continue }
            let sums = CostSums(grouping, of: ledger)
            for row in sums.rows(in: currency) where sums.hasOwnBudget(row.name) {
                let rest = limit - (row.forecast ?? row.spent)
                if let known = limits[row.name], known.rest <= rest { continue }
                limits[row.name] = Limit(budget: limit, rest: rest, left: row.forecast.map { limit - $0 })
            }
        }
        return limits
    }
}
