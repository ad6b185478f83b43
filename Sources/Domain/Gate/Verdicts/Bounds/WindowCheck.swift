import InterlockAPI
import KubeCore

/// Checks a request against the daily or monthly limit of a budget.
struct WindowCheck {
    let kind: BudgetWindow.Kind
    let window: BudgetWindow
    let limit: ExactAmount
    /// What was spent in the window; nil if `unknown` has the reason why that is not known.
    private(set) var spent: ExactAmount?
    private(set) var unknown: String?
    /// Whether the next update of the ledger will provide the missing amount.
    private(set) var isUncounted = false
    /// What admitted, reserved and running nodes cost until the window ends, without the request.
    let committed: ExactAmount
    /// The cost that the request adds to `committed`; negative if it lowers the cost.
    let need: Balance
    /// The committed cost of the most expensive future window that the request adds to, without the request and with it.
    let lastingBefore: ExactAmount
    let lastingAfter: ExactAmount
    /// For a budget with `charge: Running`, the highest hourly cost of open pools above their minimum sizes, before and
    /// after the request. `committed` and `need` include this cost only for the time that closing the pools takes.
    let closable: (before: HourlyRate, after: HourlyRate)
    /// Nil while the budget has not closed the pools of the scope.
    let closing: BudgetClosing?

    /// Nil if the policy has no budget, or its time zone does not exist.
    init?(_ kind: BudgetWindow.Kind, limit: Money, of total: PolicyTotal) {
        guard let budget = total.policy.spec?.budget, let zone = total.policy.budgetZone else { return nil }
        let (context, before, after) = (total.context, total.chargedBefore, total.chargedAfter)
        self.kind = kind
        self.limit = ExactAmount(Balance(limit))
        let instant = context.spend.instant(of: total.policy.name, budget, at: context.now)
        let window = BudgetWindow.containing(instant, kind: kind, zone: zone)
        self.window = window
        closable = (before.worstRate(until: window.end), after.worstRate(until: window.end))
        closing = context.spend.closing(
            policy: total.policy.name, budget: budget, window: window, scope: total.scope, limit: limit)
        var through = instant
        switch context.spend.spent(
            policy: total.policy.name, budget: budget, window: window, scope: total.scope, at: context.now, zone: zone)
        {
        case .known(let amount, let counted): (spent, through) = (amount, counted)
        case .unknown(let message): (unknown, isUncounted) = (message, true)
        }
        // A future window may use an expired price, because it is checked again when it begins. The current window may
        // not.
        if unknown == nil, let ending = total.ending, ending.from < window.end { unknown = ending.message }
        // Starts at `through`, because the ledger has not yet recorded the usage since then.
        committed = ExactAmount(before.amount(from: through, until: window.end, closingAt: instant))
        need =
            after.amount(from: instant, until: window.end, closingAt: instant)
            - before.amount(from: instant, until: window.end, closingAt: instant)
        let length = Duration.seconds(BudgetWindow.longestSeconds(kind, zone: zone, near: instant))
        let future = Self.mostExpensive(from: window.end, lasting: length, before, after, at: instant)
        (lastingBefore, lastingAfter) = (ExactAmount(future.before), ExactAmount(future.after))
    }

    /// The committed cost of the most expensive window from `start` on, of those that the request adds to.
    private static func mostExpensive(
        from start: Timestamp, lasting length: Duration, _ before: ChargedCost, _ after: ChargedCost,
        at now: Timestamp
    ) -> (before: Balance, after: Balance) {
        // Leases can only end, so the cost of a sliding window peaks where its start or end coincides with a price
        // change.
        let changes = after.kept.pieces.dropFirst().map(\.from).filter { $0 > start }
        let begins = Set([start] + changes + changes.map { max(start, $0 + (.zero - length)) })
        let windows = begins.sorted().map { begin in
            (
                before: before.amount(from: begin, until: begin + length, closingAt: now),
                after: after.amount(from: begin, until: begin + length, closingAt: now)
            )
        }
        let raised = windows.filter { $0.after > $0.before }
        return (raised.isEmpty ? windows : raised).max { $0.after < $1.after } ?? (.zero, .zero)
    }

    /// Whether the request costs more, in this window or in a future one.
    var raises: Bool { need > .zero || lastingAfter > lastingBefore }

    /// What is left of the amount without the request; negative where more is committed.
    var left: Balance? { spent.map { Balance(limit) - Balance($0) - Balance(committed) } }

    /// Whether the request fits into the rest of this window.
    var fits: Bool { need <= .zero || left.map { need <= $0 } == true }

    /// Whether the scope's pools are closed and the request would increase their cost or size.
    var isShutOut: Bool { closing != nil && (closable.after > closable.before || !fits) }

    /// Whether its permanent cost fits into every future window.
    var lasts: Bool { lastingAfter <= lastingBefore || lastingAfter <= limit }
}

extension WindowCheck {
    /// For the day and the month, where the budget has an amount for them.
    static func all(of total: PolicyTotal) -> [WindowCheck] {
        let budget = total.policy.spec?.budget
        return [(BudgetWindow.Kind.day, budget?.maxDaily), (.month, budget?.maxMonthly)].compactMap { kind, limit in
            limit.flatMap { WindowCheck(kind, limit: $0, of: total) }
        }
    }
}
