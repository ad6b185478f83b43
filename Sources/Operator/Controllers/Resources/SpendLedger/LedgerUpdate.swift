import Gate
import InterlockAPI
import KubeCore

/// Computes a ledger's status at one point in time, without side effects.
struct LedgerUpdate: Sendable {
    let ledger: SpendLedger
    let owner: LedgerOwner
    let now: Timestamp
    private let zone: any TimeZoneRules
    var status: SpendLedgerStatus
    private(set) var newAlerts: [(alert: SpendAlert, use: BudgetUse)] = []
    private(set) var uses: [BudgetUse] = []
    /// What this update added. The accounts do not show it, because old accounts are merged.
    private(set) var added: [SpendPlace: ExactAmount] = [:]
    /// Past and expected usage; nil if the usage could not be counted.
    private(set) var usage: [PoolUsage]?
    /// Nil for the whole cluster, and for a period that is over.
    var closings: BudgetClosings?
    var isWritten = false

    init(_ ledger: SpendLedger, owner: LedgerOwner, zone: any TimeZoneRules, now: Timestamp) {
        self.ledger = ledger
        self.owner = owner
        self.zone = zone
        self.now = now
        status = ledger.status
        status.observedGeneration = ledger.metadata.generation
    }

    private var generation: Int { ledger.metadata.generation }

    /// Adds usage, and checks the budget.
    ///
    /// - Parameter usage: also of the time to come, for the forecast.
    mutating func count(_ usage: [PoolUsage]) {
        self.usage = usage
        status = SpendMeter.advanced(
            status, of: ledger.spec, by: usage, to: now, zone: zone, per: owner.budget?.division ?? .policy)
        owner.recordTeams(in: &status)
        if let from = ledger.status.through ?? ledger.spec.start, let until = status.through {
            for pool in usage {
                for nodes in pool.nodes {
                    let place = SpendPlace(namespace: pool.key.namespace, pool: pool.key.name, agent: nodes.agent)
                    added[place, default: .zero] += nodes.amount(from: from, until: until)
                }
            }
        }
        checkBudget()
        let isFinalized = (ledger.spec.end ?? now) <= (status.through ?? ledger.spec.start ?? now)
        let message = isFinalized ? "all usage of the period is counted" : "usage is counted every minute"
        ReadyState(
            progress: .ready, reason: isFinalized ? ConditionReason.closed : ConditionReason.counting,
            message: message + assumedNote
        ).set(in: &status.conditions, generation: generation, at: now)
    }

    /// The ending of a message about spend, which says how much of it is assumed; empty if none is.
    var assumedNote: String {
        let assumed = SpendMeter.assumed(status)
        guard assumed > .zero else { return "" }
        let causes: String =
            "unobserved time or missing prices"
            + (status.countsNodes == false ? ", or because 0.4.0 did not count whole autoscaled nodes" : "")
        return """
            ; \(assumed.money.text) \(owner.currency) of this month's spend is assumed, because of \(causes); it can block increases, but never removes nodes
            """
    }

    /// Reports the nodes that are charged a substitute price.
    mutating func report(_ missing: [MissingPrice]) {
        let bounded = missing.filter(\.isUpperBound).map(\.message).sorted()
        let all: [String] = bounded + missing.filter { !$0.isUpperBound }.map(\.message).sorted()
        var parts: [String] = ["increases that depend on a missing price are blocked"]
        parts += all.prefix(3)
        if all.count > 3 { parts.append("and \(all.count - 3) more") }
        status.conditions.mark(
            ConditionType.priceMissing,
            reason: bounded.isEmpty ? ConditionReason.lastKnownPrice : ConditionReason.upperBound,
            message: all.isEmpty ? nil : parts.joined(separator: "; "), generation: generation, at: now)
    }

    /// Reports why usage cannot be counted now. A later update counts it.
    mutating func stall(_ message: String) {
        checkBudget()
        ReadyState(
            progress: .stalled, reason: ConditionReason.unknown,
            message:
                "usage since \(status.through?.description ?? "the start of the period") is not counted yet: \(message)"
        ).set(in: &status.conditions, generation: generation, at: now)
    }

    mutating func setReservations(_ reservations: [Reservation]) {
        status.reservations = reservations
        status.reserved = reservations.reduce(.zero) { $0 + $1.hourly }
    }

    private mutating func checkBudget() {
        let limit = owner.budget.flatMap { $0.division == .policy ? $0.maxMonthly : nil }
        status.setBudget(limit)
        // A period that is over gets no alerts.
        guard let budget = owner.budget, now < ledger.spec.end ?? now else {
            status.conditions.remove(Self.exhausted)
            status.alerts = []
            return
        }
        uses = BudgetUse.all(of: budget, status, at: now, zone: zone)
        (status.alerts, newAlerts) = status.alerts.updated(for: uses, at: budget.alertAt, now: now)
        let (used, note) = (exhausted, assumedNote)
        let message: String? = Self.message(on: used, in: owner.currency).map { $0 + note }
        status.conditions.mark(
            Self.exhausted, reason: used.contains { $0.window.kind == .month } ? "Month" : "Day",
            message: message, generation: generation, at: now)
    }

    /// The budget limits that are exhausted.
    var exhausted: [BudgetUse] { uses.filter(\.isExhausted) }

    /// The limits that measured node spend alone has exhausted. Empty while the ledger cannot count.
    var exhaustedByNodes: [BudgetUse] {
        guard let budget = owner.budget, usage != nil, !exhausted.isEmpty else { return [] }
        return BudgetUse.all(of: budget, status.ofNodes, at: now, zone: zone).filter(\.isExhausted)
    }

    /// Those that became exhausted with this update. Each agent, task or namespace with its own amount gets its own
    /// event.
    var newlyExhausted: [BudgetUse] {
        guard let budget = owner.budget, ledger.status.conditions[Self.exhausted] != nil else { return exhausted }
        let before = BudgetUse.all(of: budget, ledger.status, at: now, zone: zone).filter(\.isExhausted)
        return exhausted.filter { use in !before.contains { $0.window == use.window && $0.scope == use.scope } }
    }

    static func message(on uses: [BudgetUse], in currency: String) -> String? {
        uses.isEmpty ? nil : uses.prefix(8).map { $0.title(in: currency) }.joined(separator: "; ") + " are spent"
    }

    static let exhausted: String = ConditionType.exhausted

    /// Whether more than `through` changed, or `through` was written too long ago.
    func isWorthWriting(over written: SpendLedgerStatus) -> Bool {
        var same = status
        same.through = written.through
        guard same == written else { return true }
        guard let before = written.through, let through = status.through else { return status.through != nil }
        return through - before >= SpendLedgerReconciler.longestSilence
            || through >= ledger.spec.end ?? through
                && through > before
    }
}
