import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// How much of one limit of a budget is used.
struct BudgetGauge: Sendable {
    let policy: String
    let enforcement: Enforcement
    let window: BudgetWindow.Kind
    let currency: String
    let limit: Money
    /// Percentages.
    let alerts: [Int]
    let per: BudgetDivision
    /// For a budget that each namespace, agent or task has for itself: the one that uses most of it.
    var highest: String?
    /// Nil if nobody has counted it.
    var spent: Money?
    /// Until the end of the month; nil without a forecast.
    var committed: Money?
    /// The ledger that counts it.
    var ledger: SpendLedger?

    /// The limits of a policy in a month. Days and hours have a use only in the present month.
    static func all(of policy: GuardPolicy, in month: CostMonth, ledgers: [SpendLedger], now: Timestamp)
        -> [BudgetGauge]
    {
        guard let budget = policy.spec.budget else { return [] }
        let ledger = ledgers.first {
            $0.spec.policy == policy.metadata.name && $0.spec.currency == budget.currency
                && ($0.spec.timeZone ?? "UTC") == (budget.timeZone ?? "UTC") && CostMonth(of: $0.spec) == month
        }
        let isPresent = ledger?.spec.end.map { now < $0 } ?? (month == CostMonth(at: now))
        func use(_ window: BudgetWindow.Kind, _ limit: Money?) -> BudgetGauge? {
            limit.map {
                BudgetGauge(
                    policy: policy.metadata.name, enforcement: policy.spec.enforcement, window: window,
                    currency: budget.currency, limit: $0, alerts: budget.alertAt, per: budget.division, ledger: ledger)
            }
        }
        // The policy may have had another limit in an earlier month.
        var monthly = use(.month, isPresent ? budget.maxMonthly : ledger?.status.budget)
        monthly?.count { $0.month.amount }
        if budget.division == .policy, let spent = ledger?.status.spent {
            monthly?.spent = spent
            monthly?.committed = ledger?.status.forecast.map { max(.zero, $0 - spent) }
        }
        if [.team, .namespace, .agent].contains(budget.division) { monthly?.addForecast() }
        guard isPresent else { return [monthly].compactMap(\.self) }
        var daily = use(.day, budget.maxDaily)
        if daily != nil, let zone = SystemTimeZones().zone(named: budget.timeZone ?? "UTC") {
            let today = BudgetWindow.containing(now, kind: .day, zone: zone).start
            daily?.count { account in account.day.flatMap { $0.since == today ? $0.amount : nil } ?? .zero }
        }
        var hourly = use(.hour, budget.maxHourly)
        if budget.division == .policy { hourly?.spent = policy.status.hourlyCommitted }
        return [monthly, daily, hourly].compactMap(\.self)
    }

    private mutating func count(_ amount: (SpendAccount) -> Money) {
        guard let status = ledger?.status, status.through != nil else { return }
        var sums: [SpendScope: Money] = [:]
        for account in status.accounts {
            // Nodes that no agent or task brought count for none of them.
            if (per == .agent && account.agent == nil) || (per == .task && account.task == nil) { continue }
            let scope = status.scope(of: account, per: per)
            sums[scope] = sums[scope, default: .zero] + amount(account)
        }
        let top = sums.max { ($0.value, $1.key) < ($1.value, $0.key) }
        (highest, spent) = (top?.key.title, top?.value ?? .zero)
    }

    /// Shows the namespace or agent with the highest forecast, if the ledger has the parts. Tasks have none.
    private mutating func addForecast() {
        guard let ledger, let parts = ledger.forecastParts, !parts.isEmpty else { return }
        var sums: [SpendScope: (spent: Money, committed: Money)] = [:]
        func add(_ namespace: String, _ agent: String?, spent: Money, committed: Money, per: BudgetDivision) {
            if namespace.isEmpty || (per == .agent && agent == nil) { return }
            let scope = SpendScope(per, Teams(ledger.status.teams), namespace: namespace, agent: agent, task: nil)
            let sum = sums[scope] ?? (spent: Money.zero, committed: Money.zero)
            sums[scope] = (spent: sum.spent + spent, committed: sum.committed + committed)
        }
        for account in ledger.status.accounts {
            add(account.namespace, account.agent, spent: account.month.amount, committed: .zero, per: per)
        }
        for part in parts { add(part.namespace, part.agent, spent: .zero, committed: part.amount, per: per) }
        let totals: [SpendScope: Money] = sums.mapValues { $0.spent + $0.committed }
        guard let top = totals.max(by: { ($0.value, $1.key) < ($1.value, $0.key) }), let sum = sums[top.key] else {
            return
        }
        highest = top.key.title
        spent = sum.spent
        committed = sum.committed
    }

    /// Spent and committed.
    var used: Money? { spent.map { $0 + (committed ?? .zero) } }

    /// Whether running nodes will take more of the month than `used` says.
    var lacksForecast: Bool {
        window == .month && committed == nil && ledger.map { $0.forecastParts?.isEmpty != true } ?? false
    }

    /// Rounded down; nil where the use is unknown.
    var percent: Int? { used.map { Int(min(9_999, max(0, $0.share * 100 / max(limit.share, 1e-6)))) } }

    var tone: Tone {
        guard let used, let percent else { return .plain }
        return used > limit ? .danger : alerts.contains { percent >= $0 } ? .wait : .info
    }

    /// `20,000 USD per month for each namespace`.
    var limitText: String {
        "\(limit.limitText) \(currency) per \(window.rawValue.lowercased())"
            + (per == .policy ? "" : " for each \(per.rawValue.lowercased())")
    }

    /// `1,200 spent · 300 committed · 500 remaining`.
    var useText: String {
        guard let spent, let used else {
            return window == .hour && per != .policy ? "Checked for each change." : "No data yet."
        }
        // An hourly rate is exact, so it keeps its cents.
        let isRate = window == .hour
        let over: String = isRate ? (used - limit).text : (used - limit).upperBoundText
        let left: String = isRate ? (limit - used).roundedDown.text : (limit - used).remainderText
        let rest: String = used > limit ? "\(over) over" : "\(left) remaining"
        let use: String =
            isRate ? "\(spent.text) admitted" : "\(spent.estimateText) \(window == .day ? "spent today" : "spent")"
        let parts: [String?] = [
            use + (highest.map { " by \($0) (the highest)" } ?? ""),
            committed.flatMap { $0 > .zero ? "\($0.estimateText) committed" : nil },
            rest + (lacksForecast ? " so far" : ""),
        ]
        return parts.compactMap(\.self).joined(separator: " · ")
    }

    /// Empty where the use is unknown.
    var bar: HTML {
        guard let spent else { return "" }
        let marks = alerts.map { limit.share * Double($0) / 100 } + (tone == .danger ? [limit.share] : [])
        return Bar(
            label: "\(limitText): \(useText)",
            parts: [
                .init(amount: spent.share, tone: tone), .init(amount: committed?.share ?? 0, tone: tone, isFaint: true),
            ], total: limit.share, marks: marks
        ).html
    }
}
