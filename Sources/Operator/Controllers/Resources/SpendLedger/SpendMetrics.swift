import Gate
import InterlockAPI
import KubeCore
import Metrics
import Synchronization

/// The pool and agent that a cost belongs to.
struct SpendPlace: Sendable, Hashable {
    var namespace: String
    var pool: String
    var agent: String?
}

/// The ledgers as metrics.
///
/// Amounts are in whole units of the currency. Metrics are binary floating-point numbers, so decisions use the ledgers
/// instead.
final class SpendMetrics: Sendable {
    static let help = [
        // counter: policy, namespace, agent, pool
        "interlock_spend_total":
            "Spend since this process started; policy is empty for the whole cluster.",
        // gauge: policy, currency, window
        "interlock_budget_limit": "The limit of a budget in a window: hour, day or month.",
        // gauge: policy, currency, window
        "interlock_budget_spent": "The part of a budget that is spent in a window.",
        // gauge: policy, currency, window
        "interlock_budget_forecast": "The forecast spend for the month, if nothing changes.",
        // gauge: policy, currency
        "interlock_budget_reserved": "The cost per hour of admitted changes that are not running yet.",
        // counter: policy, window, percent
        "interlock_budget_alerts_total": "Budget alerts, by percentage.",
    ]

    private struct Series: Hashable {
        var name: String
        var dimensions: [String]
    }

    private let factory: any MetricsFactory
    // A mutex: ledgers are updated at the same time. The gauges are kept so that they can be removed with their policy.
    private let gauges = Mutex<[String: [Series: Meter]]>([:])

    init(factory: any MetricsFactory = MetricsSystem.factory) {
        self.factory = factory
    }

    func count(_ added: [SpendPlace: ExactAmount], policy: String?) {
        for (place, amount) in added where amount > .zero {
            FloatingPointCounter(
                label: "interlock_spend_total",
                dimensions: [
                    ("policy", policy ?? ""), ("namespace", place.namespace), ("agent", place.agent ?? ""),
                    ("pool", place.pool),
                ], factory: factory
            ).increment(by: Balance(amount).units)
        }
    }

    func count(_ alert: SpendAlert, policy: String) {
        Counter(
            label: "interlock_budget_alerts_total",
            dimensions: [("policy", policy), ("window", alert.window.lowercased()), ("percent", "\(alert.percent)")],
            factory: factory
        ).increment()
    }

    /// Updates the gauges of a budget. If each scope has its own amount, `spent` is the sum of all scopes.
    func show(_ status: SpendLedgerStatus, of owner: LedgerOwner, at now: Timestamp) {
        let name = owner.policy ?? ""
        func set(_ metric: String, _ window: BudgetWindow.Kind?, _ amount: Balance?) {
            guard let amount else { return }
            let dimensions =
                [("policy", name), ("currency", owner.currency)]
                + (window.map { [("window", $0.rawValue.lowercased())] } ?? [])
            meter(of: owner.policy ?? LedgerOwner.clusterKey.name, metric, dimensions).set(amount.units)
        }
        for (kind, limit) in [
            (BudgetWindow.Kind.hour, owner.budget?.maxHourly), (.day, owner.budget?.maxDaily),
            (.month, owner.budget?.maxMonthly),
        ] {
            set("interlock_budget_limit", kind, limit.map(Balance.init))
        }
        guard let zone = owner.zone else { return }
        for kind in [BudgetWindow.Kind.day, .month] {
            let window = BudgetWindow.containing(now, kind: kind, zone: zone)
            set("interlock_budget_spent", kind, Balance(status.spent(in: window, per: .policy)[.all] ?? .zero))
        }
        set("interlock_budget_forecast", .month, status.forecast.map(Balance.init))
        set("interlock_budget_reserved", nil, status.reserved.map(Balance.init))
    }

    private func meter(of owner: String, _ label: String, _ dimensions: [(String, String)]) -> Meter {
        gauges.withLock { gauges in
            let series = Series(name: label, dimensions: dimensions.map { "\($0.0)=\($0.1)" })
            if let known = gauges[owner]?[series] { return known }
            let meter = Meter(label: label, dimensions: dimensions, factory: factory)
            gauges[owner, default: [:]][series] = meter
            return meter
        }
    }

    /// Removes the gauges of a policy that was deleted or has no budget any more.
    func forget(_ policy: String) {
        for meter in gauges.withLock({ $0.removeValue(forKey: policy) ?? [:] }).values { meter.destroy() }
    }
}
