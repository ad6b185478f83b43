import InterlockAPI

/// The use of a policy's hourly budget.
struct BudgetAlert: Sendable, Hashable {
    /// In per cent, rounded down; nil without a budget or with an unknown cost.
    let used: Int?
    /// The highest threshold of `alertAt` that is reached.
    let reached: Int?
    let message: String?

    init(_ budget: Budget?, committed: Money?) {
        guard let budget, let limit = budget.maxHourly, let committed else {
            used = nil
            reached = nil
            message = nil
            return
        }
        let part = Int128(committed.millionths) * 100
        // Any cost exceeds a budget of 0.
        let share = limit > .zero ? part / Int128(limit.millionths) : (committed > .zero ? Int128(Int.max) : 0)
        used = min(Int(clamping: share), 1_000_000)
        reached = budget.alertAt.filter { Int128($0) <= share }.max()
        message = reached.map {
            """
            \($0)% of budget.maxHourly reached: \(committed.text) of \(limit.text) \(budget.currency) per hour are \
            committed
            """
        }
    }

    /// Different for each threshold, so that each has an event.
    var reason: String { reached.map { "At\($0)Percent" } ?? "" }
}
