import InterlockAPI
import KubeCore

/// What was spent from the budgets, as the spend ledgers have it.
public struct SpendBook: Sendable {
    /// What the ledger knows about a window.
    public enum Answer: Sendable, Hashable {
        /// Spent in the window until `through`.
        case known(ExactAmount, through: Timestamp)
        /// Why it is not known, and what to do.
        case unknown(String)
    }

    /// A ledger whose last update is older than this is not used.
    public static let freshness: Duration = .seconds(600)

    private var ledgers: [String: [SpendLedger]]
    private var unknown: [String: String] = [:]
    private var assumesNothing = false

    public init(_ ledgers: [SpendLedger]) {
        self.ledgers = Dictionary(grouping: ledgers.filter { $0.spec.policy != nil }) { $0.spec.policy ?? "" }
            .mapValues { $0.sorted { ($0.spec.start ?? $0.sortKey) < ($1.spec.start ?? $1.sortKey) } }
    }

    /// A copy with newer ledgers, whose writes may not have arrived yet.
    ///
    /// - Parameter doubts: by policy, why its spending is not known.
    public func with(_ newer: [SpendLedger], unknown: [String: String] = [:]) -> SpendBook {
        if assumesNothing { return self }
        var book = self
        for (policy, ledgers) in Dictionary(grouping: newer, by: { $0.spec.policy ?? "" }) {
            let names = Set(ledgers.map(\.metadata.name))
            let others = (book.ledgers[policy] ?? []).filter { !names.contains($0.metadata.name) }
            book.ledgers[policy] = SpendBook(others + ledgers).ledgers[policy]
        }
        book.unknown.merge(unknown) { _, new in new }
        return book
    }

    func isSame(as other: SpendBook) -> Bool {
        ledgers == other.ledgers && unknown == other.unknown && assumesNothing == other.assumesNothing
    }

    public static let empty = SpendBook([])

    /// For checks without a cluster: nothing was spent.
    public static let nothingSpent = {
        var book = SpendBook([])
        book.assumesNothing = true
        return book
    }()

    /// The time to use for a budget: the clock, or the ledger's last update if that is later.
    public func instant(of policy: String, _ budget: Budget, at now: Timestamp) -> Timestamp {
        let counted = matching(policy, budget).compactMap(\.status.through).filter { $0 <= now + Self.freshness }
        return max(now, counted.max() ?? now)
    }

    /// What a scope spent in a window.
    ///
    /// - Parameter window: in the time zone of the budget.
    public func spent(
        policy: String, budget: Budget, window: BudgetWindow, scope: SpendScope, at now: Timestamp,
        zone: any TimeZoneRules
    ) -> Answer {
        if assumesNothing { return .known(.zero, through: min(max(now, window.start), window.end)) }
        if let reason = unknown[policy] { return .unknown(reason) }
        let month = BudgetWindow.containing(window.start, kind: .month, zone: zone)
        let known = matching(policy, budget)
        guard let ledger = known.last(where: { $0.spec.start == month.start }) else {
            return unbegun(policy, known, month: month, window: window, at: now)
        }
        let name = ledger.metadata.name
        guard let through = ledger.status.through else {
            return .unknown("SpendLedger \(name) has not been updated yet; try again in a minute")
        }
        if let problem = staleness(of: ledger, through, at: now) { return .unknown(problem) }
        guard through < window.end || window.kind == .month else {
            return .unknown("SpendLedger \(name) records spend through \(through), which is in the future")
        }
        return .known(ledger.status.spent(in: window, by: scope), through: min(max(through, window.start), window.end))
    }

    /// The closing of a scope in a window, if the amount was not raised since; nil while its pools are open.
    func closing(
        policy: String, budget: Budget, window: BudgetWindow, scope: SpendScope, limit: Money
    ) -> BudgetClosing? {
        guard budget.chargesRunning else { return nil }
        return matching(policy, budget).lazy.flatMap(\.status.closings).first {
            $0.isFor(window) && $0.of == scope.title && $0.staysClosed(under: limit)
        }
    }

    /// At the start of a month, its ledger does not exist yet. Nothing has been spent if the previous month's ledger is
    /// up to date.
    private func unbegun(
        _ policy: String, _ known: [SpendLedger], month: BudgetWindow, window: BudgetWindow, at now: Timestamp
    ) -> Answer {
        if let before = known.last(where: { $0.spec.end == month.start }), let through = before.status.through,
            through + Self.freshness >= now, window.start == month.start
        {
            return .known(.zero, through: window.start)
        }
        return .unknown(
            """
            there is no SpendLedger for policy \(policy) for the month that began at \(month.start); the controller \
            creates it within a minute
            """)
    }

    private func staleness(of ledger: SpendLedger, _ through: Timestamp, at now: Timestamp) -> String? {
        let name = ledger.metadata.name
        if through + Self.freshness < min(now, ledger.spec.end ?? now) {
            return
                "SpendLedger \(name) only records spend through \(through), more than 10m ago; check why the controller is not updating it"
        }
        if now + Self.freshness < through {
            return
                "SpendLedger \(name) records spend through \(through), which is more than 10m after the current time, \(now)"
        }
        return nil
    }

    /// The ledgers that match the budget's currency and month boundaries. Changing either gives the budget new ledgers.
    func matching(_ policy: String, _ budget: Budget) -> [SpendLedger] {
        (ledgers[policy] ?? []).filter {
            $0.spec.currency == budget.currency && ($0.spec.timeZone ?? "UTC") == (budget.timeZone ?? "UTC")
        }
    }
}

extension SpendLedgerStatus {
    /// What a scope spent in a window of this ledger's month.
    func spent(in window: BudgetWindow, by scope: SpendScope) -> ExactAmount {
        accounts.reduce(.zero) { sum, account in
            let wasInTeam =
                scope.per == .team && teams[account.namespace] != nil && self.scope(of: account, per: .team) == scope
            guard wasInTeam || scope.counts(namespace: account.namespace, agent: account.agent, task: account.task)
            else {
                return sum
            }
            switch window.kind {
            case .month: return sum + ExactAmount(account.month)
            case .day: return sum + (account.day.flatMap { $0.since == window.start ? ExactAmount($0) : nil } ?? .zero)
            case .hour:
                return sum + (account.hour.flatMap { $0.since == window.start ? ExactAmount($0) : nil } ?? .zero)
            }
        }
    }
}

extension SpendLedger {
    fileprivate var sortKey: Timestamp { Timestamp(seconds: 0) }
}
