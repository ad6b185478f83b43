import InterlockAPI
import KubeCore

/// The remaining budget of one scope of a budget with `charge: Running`, from now until the end of the day and month.
struct ScopeOutlook {
    /// One daily or monthly limit of the budget.
    struct Amount {
        let window: BudgetWindow
        let limit: Money
        let spent: ExactAmount

        /// The unspent amount; negative if the budget is overspent.
        var rest: Balance { Balance(limit) - Balance(spent) }

        /// The most that can be spent until a given time. Each day that begins before that time adds its own limit.
        func allowed(until time: Timestamp) -> Balance {
            // A part of a day counts as a day, except for the hour that the end of daylight saving time adds.
            let shortestDay: Int64 = 23 * 60 * 60
            let days = (max(0, time.second - window.end.second) + shortestDay - 1) / 86_400
            return max(.zero, rest) + Balance(limit) * Int(days)
        }

        /// The daily and the monthly amount of a scope, where the budget has them.
        static func all(
            of budget: Budget, for scope: SpendScope, in ledger: SpendLedgerStatus, at now: Timestamp,
            zone: any TimeZoneRules
        ) -> [Amount] {
            let limits: [(BudgetWindow.Kind, Money?)] = [(.day, budget.maxDaily), (.month, budget.maxMonthly)]
            return limits.compactMap { kind, limit in
                let window = BudgetWindow.containing(now, kind: kind, zone: zone)
                return limit.map { Amount(window: window, limit: $0, spent: ledger.spent(in: window, by: scope)) }
            }
        }
    }

    let cost: ChargedCost
    let amounts: [Amount]
    /// The nodes and workloads that run, until their known end.
    let running: [NodeCostInterval]
    let now: Timestamp

    /// How much the open pools can still spend before they must close. They close when the margin is negative.
    func margin(_ amount: Amount) -> Balance {
        amount.rest - cost.amount(from: now, until: amount.window.end, closingAt: now)
    }

    /// The minute in which the margin runs out if the same nodes go on running; nil if it lasts for the window.
    func closingTime(_ amount: Amount) -> Timestamp? {
        let end = amount.window.end
        func lasts(until time: Timestamp) -> Bool {
            expected(until: time, within: amounts.filter { $0.window.end < end })
                + cost.amount(from: time, until: end, closingAt: time, at: now) <= amount.rest
        }
        if lasts(until: end) { return nil }
        var (early, late) = (now.second, end.second)
        while late - early > 1 {
            let middle = early + (late - early) / 2
            if lasts(until: Timestamp(seconds: middle)) { early = middle } else { late = middle }
        }
        return max(now, Timestamp(seconds: early - early % 60))
    }

    /// What is spent from now until a time, if these amounts close the pools.
    private func expected(until time: Timestamp, within limits: [Amount]) -> Balance {
        let unlimited = running.reduce(Balance.zero) { $0 + Balance($1.amount(from: now, until: time)) }
        guard let most = limits.map({ $0.allowed(until: time) }).min() else { return unlimited }
        return min(unlimited, max(most, cost.kept.amount(from: now, until: time, at: now)))
    }
}

extension ScopeOutlook {
    init(
        _ scope: SpendScope, of policy: CompiledPolicy, _ budget: Budget, _ zone: any TimeZoneRules,
        _ totals: PolicyLedger, _ ledger: SpendLedgerStatus, _ count: BudgetClosings.Count, _ context: GateContext
    ) {
        let commitments = context.commitments
        // What workloads will cost is an estimate, so they close pools only through what their pods have spent.
        cost = ChargedCost(
            commitments.forecast(.cost, of: scope, totals),
            closable: commitments.forecast(.closable, of: scope, totals),
            closing: commitments.forecast(.closing, of: scope, totals))
        now = context.now
        amounts = Amount.all(of: budget, for: scope, in: ledger, at: context.now, zone: zone)
        switch count {
        case .stalled: running = []
        case .current(let usage):
            running = usage.flatMap { pool in
                pool.nodes.filter { scope.counts(namespace: pool.key.namespace, agent: $0.agent, task: $0.task) }
            }
        }
    }
}
