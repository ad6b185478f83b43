import InterlockAPI
import KubeCore

/// How the closing of one scope and window changes with a count.
extension BudgetClosing {
    func isFor(_ other: BudgetWindow) -> Bool { window == other.kind.rawValue && until == other.end }

    /// Whether it is closed for lack of money, and the amount was not raised since.
    func holds(under limit: Money) -> Bool { isClosed && amount.map { limit <= $0 } == true }

    /// Closes the scope, keeps it closed, or predicts its closing, from a ledger that has counted until now.
    ///
    /// - Parameter isPriced: false if a pool of the scope has no price. That pool commits nothing in the outlook, so the
    ///   margin is too high: a negative one is still certain, but a positive one is no reason to open.
    mutating func follow(_ limit: ScopeOutlook.Amount, _ outlook: ScopeOutlook, isPriced: Bool) {
        let margin = outlook.margin(limit)
        // Money that others leave unspent trickles back. Opening for it would start nodes only to drain them.
        let isFreed: Bool = isPriced && margin * 10 >= Balance(limit.limit)
        if holds(under: limit.limit), !isFreed {
            amount = limit.limit
        } else if margin < .zero, isClosed || !isPriced || outlook.cost.worstRate(until: limit.window.end) > .zero {
            if !isClosed { at = outlook.now }
            (isClosed, amount) = (true, limit.limit)
        } else {
            expect(at: outlook.closingTime(limit), for: limit, now: outlook.now)
        }
    }

    /// When the ledger cannot count. Nothing closes, and the last decision remains as far as it still applies.
    mutating func keep(under limit: Money, at now: Timestamp) {
        if holds(under: limit) { return }
        if isClosed || amount != limit || (at ?? now) <= now { at = nil }
        isClosed = false
    }

    private mutating func expect(at time: Timestamp?, for limit: ScopeOutlook.Amount, now: Timestamp) {
        // Another amount warns again.
        if isClosed || amount != limit.limit { warnedAt = nil }
        (isClosed, at, amount) = (false, time, limit.limit)
        let notice = Duration.seconds(limit.window.kind == .month ? 86_400 : 3_600)
        if let time, time - now <= notice { warnedAt = warnedAt ?? now }
    }
}
