import InterlockAPI
import KubeCore

/// How a ledger update changes the closing state of one scope and window.
extension BudgetClosing {
    func isFor(_ other: BudgetWindow) -> Bool { window == other.kind.rawValue && until == other.end }

    /// Whether the scope stays closed: its budget is exhausted, and the limit has not been increased since.
    func staysClosed(under limit: Money) -> Bool { isClosed && amount.map { limit <= $0 } == true }

    func staysClosed(under budget: Budget) -> Bool {
        let limit: Money? = window == BudgetWindow.Kind.day.rawValue ? budget.maxDaily : budget.maxMonthly
        return limit.map { staysClosed(under: $0) } == true
    }

    /// Closes the scope, keeps it closed, or predicts its closing, based on an up-to-date ledger.
    ///
    /// - Parameter isPriced: false if a pool of the scope has no price. That pool commits nothing in the outlook, so the
    ///   margin is too high: a negative one is still certain, but a positive one is no reason to open.
    mutating func updateFromCurrentLedger(_ limit: ScopeOutlook.Amount, _ outlook: ScopeOutlook, isPriced: Bool) {
        let margin = outlook.margin(limit)
        // Money that others leave unspent trickles back. Opening for it would start nodes only to drain them.
        let isFreed: Bool = isPriced && margin * 10 >= Balance(limit.limit)
        if staysClosed(under: limit.limit), !isFreed {
            amount = limit.limit
        } else if margin < .zero, isClosed || !isPriced || outlook.cost.worstRate(until: limit.window.end) > .zero {
            if !isClosed { at = outlook.now }
            (isClosed, amount) = (true, limit.limit)
        } else {
            expect(at: outlook.closingTime(limit), for: limit, now: outlook.now)
        }
    }

    /// Updates the state while the ledger is stalled. Nothing new is closed, and the last decision remains where it
    /// still applies.
    mutating func keep(under limit: Money, at now: Timestamp) {
        if staysClosed(under: limit) { return }
        if isClosed || amount != limit || (at ?? now) <= now { at = nil }
        isClosed = false
    }

    private mutating func expect(at time: Timestamp?, for limit: ScopeOutlook.Amount, now: Timestamp) {
        // Reopening or changing the limit resets the warning, so that it is issued again.
        if isClosed || amount != limit.limit { warnedAt = nil }
        (isClosed, at, amount) = (false, time, limit.limit)
        let notice = Duration.seconds(limit.window.kind == .month ? 86_400 : 3_600)
        if let time, time - now <= notice { warnedAt = warnedAt ?? now }
    }
}
