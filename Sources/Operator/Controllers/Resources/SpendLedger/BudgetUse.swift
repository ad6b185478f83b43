import Gate
import InterlockAPI
import KubeCore

/// How much of one budget limit is spent.
struct BudgetUse: Sendable, Hashable {
    var window: BudgetWindow
    var scope: SpendScope
    var limit: Money
    var spent: ExactAmount

    /// Returns the daily and monthly amounts of a budget, one for each scope that has its own amount.
    static func all(of budget: Budget, _ status: SpendLedgerStatus, at now: Timestamp, zone: any TimeZoneRules)
        -> [Self]
    {
        let limits: [(BudgetWindow.Kind, Money?)] = [(.day, budget.maxDaily), (.month, budget.maxMonthly)]
        return limits.flatMap { kind, limit -> [Self] in
            guard let limit else { return [] }
            let window = BudgetWindow.containing(now, kind: kind, zone: zone)
            let sums = status.spent(in: window, per: budget.division)
            return status.scopes(budget.division).sorted().map { scope in
                let spent = scope.accounts.reduce(ExactAmount.zero) { $0 + (sums[$1] ?? .zero) }
                return Self(window: window, scope: scope, limit: limit, spent: spent)
            }
        }
    }

    /// Whether at least `percent` of the amount is spent. Any cost exhausts an amount of zero.
    func hasReached(_ percent: Int) -> Bool {
        spent > .zero && Balance(spent) * 100 >= Balance(limit) * percent
    }

    var isExhausted: Bool { hasReached(100) }

    /// The amount's field in the policy.
    var field: String { window.kind == .day ? "maxDaily" : "maxMonthly" }

    /// For messages: `120 of the 100 USD of budget.maxDaily`.
    func title(in currency: String) -> String {
        let owner = scope.title.map { " of \($0)" } ?? ""
        return "\(spent.money.text) of the \(limit.text) \(currency) of budget.\(field)\(owner)"
    }
}

extension [SpendAlert] {
    /// The maximum number of stored alerts. Further alerts are not reported, because an unstored one would repeat every
    /// minute.
    private static let limit = 512

    /// Returns the alerts of the current windows, and the new ones among them. Each percentage is reported once per
    /// window.
    func updated(for uses: [BudgetUse], at percentages: [Int], now: Timestamp) -> (
        all: Self, new: [(SpendAlert, BudgetUse)]
    ) {
        var all = filter { alert in
            uses.contains { $0.window.kind.rawValue == alert.window && $0.window.start == alert.since }
        }
        let known = Set(all.map { AlertKey($0) })
        var new: [(SpendAlert, BudgetUse)] = []
        for use in uses {
            for percent in percentages.sorted() where use.hasReached(percent) {
                var alert = SpendAlert()
                alert.window = use.window.kind.rawValue
                alert.since = use.window.start
                alert.of = use.scope.title
                alert.percent = percent
                alert.at = now
                if known.contains(AlertKey(alert)) || all.count >= Self.limit { continue }
                all.append(alert)
                new.append((alert, use))
            }
        }
        return (all, new)
    }

    private struct AlertKey: Hashable {
        var window: String
        var since: Timestamp?
        var of: String?
        var percent: Int

        init(_ alert: SpendAlert) {
            window = alert.window
            since = alert.since
            of = alert.of
            percent = alert.percent
        }
    }
}
