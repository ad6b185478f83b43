import Gate
import InterlockAPI
import KubeCore

extension SpendLedger {
    func isOver(at now: Timestamp) -> Bool { spec.end.map { $0 <= now } ?? false }

    /// Whether the ledger is finalized: all usage of its period is counted.
    var isFinalized: Bool {
        guard let end = spec.end, let through = status.through else { return false }
        return through >= end
    }
}

extension SpendLedgerStatus {
    /// What each scope spent in a window.
    func spent(in window: BudgetWindow, per: BudgetDivision) -> [SpendScope: ExactAmount] {
        accounts.reduce(into: [:]) { sums, account in
            let scope = self.scope(of: account, per: per)
            switch window.kind {
            case .month: sums[scope, default: .zero] += ExactAmount(account.month)
            case .day: sums[scope, default: .zero] += Self.amount(account.day, since: window.start)
            case .hour: sums[scope, default: .zero] += Self.amount(account.hour, since: window.start)
            }
        }
    }

    /// Sets `budget`, `committed` and `left`, so that spent, committed and left add up to the budget.
    ///
    /// - Parameter limit: the monthly amount for all scopes together; nil if there is none.
    mutating func setBudget(_ limit: Money?) {
        committed = forecast.map { $0 - (spent ?? .zero) }
        budget = limit
        left = limit.flatMap { limit in forecast.map { limit - $0 } }
    }

    private static func amount(_ amount: SpentAmount?, since start: Timestamp) -> ExactAmount {
        guard let amount, amount.since == start else { return .zero }
        return ExactAmount(amount)
    }
}
