import InterlockAPI
import KubeCore

/// The totals over all pools that one policy matches, updated incrementally as pools are added, changed and removed.
struct PolicyLedger: Sendable {
    private let policy: CompiledPolicy
    /// The sums that the policy's bounds need, and those that its status reports.
    private var kept: [ScopeSums] = []
    private let dates: [Timestamp]
    private(set) var pools = 0
    /// For each date, how many pools have no price from then on.
    private(set) var endings: [Int]
    private var admittedCost: Int128 = 0
    private var unpricedAdmitted = 0
    /// How many pools have no price now.
    private(set) var unpriced = 0

    /// - Parameter dates: on which prices change; the first is now.
    init(_ policy: CompiledPolicy, dates: [Timestamp]) {
        self.dates = dates
        endings = dates.map { _ in 0 }
        self.policy = policy
        // Rules in CEL read the budget's sum, too.
        let perBudget = policy.spec?.budget?.division ?? .policy
        var wanted: [(Measure, BudgetDivision)] = [(.cost, .policy), (.cost, perBudget), (.count(.gpus), .policy)]
        if policy.spec?.budget?.chargesRunning == true { wanted += [(.closable, perBudget), (.closing, perBudget)] }
        wanted += policy.limits.totals.map { ($0.measure, $0.per) }
        for (measure, per) in wanted where place(of: measure, per: per) == nil {
            let ceilings = policy.limits.totals.filter { $0.measure == measure && $0.per == per }.compactMap(\.ceiling)
            kept.append(ScopeSums(of: measure, per: per, ceiling: ceilings.min()))
        }
    }

    var teams: Teams { policy.teams }

    private func place(of measure: Measure, per: BudgetDivision) -> Int? {
        kept.indices.first { kept[$0].measure == measure && kept[$0].per == per }
    }

    /// Whether the policy matches the pool. A policy that cannot be read matches all.
    func counts(_ entry: Commitments.Entry) -> Bool {
        policy.content.match.covers(
            .gpuNodePool, labels: entry.pool.labels, namespace: entry.pool.key.namespace,
            namespaceLabels: entry.pool.namespaceLabels)
    }

    mutating func replace(_ old: Commitments.Entry?, by new: Commitments.Entry?) {
        if let old, counts(old) { add(old, times: -1) }
        if let new, counts(new) { add(new, times: 1) }
    }

    private mutating func add(_ entry: Commitments.Entry, times sign: Int) {
        pools += sign
        for (index, later) in entry.laterCosts.enumerated() where later.ending != nil { endings[index + 1] += sign }
        for index in kept.indices { kept[index].add(entry, of: teams, times: Int128(sign)) }
        admittedCost += entry.cost.admitted * Int128(sign)
        if !entry.cost.isAdmittedPriced { unpricedAdmitted += sign }
        if !entry.cost.problems.isEmpty { unpriced += sign }
    }

    /// The sum for a scope; nil if the policy does not keep it.
    func forecast(_ measure: Measure, of scope: SpendScope) -> CostForecast? {
        guard let place = place(of: measure, per: scope.per) else { return nil }
        return kept[place][scope] ?? CostForecast(dates.map { _ in .nothing }, from: dates)
    }

    /// The scopes whose sum is not zero.
    func scopes(of measure: Measure, per: BudgetDivision) -> Set<SpendScope> {
        place(of: measure, per: per).map { kept[$0].scopes } ?? []
    }

    /// The scope with the largest sum now, if that exceeds the limit.
    ///
    /// - Parameter limit: the `ceiling` of one of the policy's checks on this sum.
    func largest(_ measure: Measure, per: BudgetDivision, above limit: Int128) -> (scope: SpendScope, amount: Int128)? {
        place(of: measure, per: per).flatMap { kept[$0].largest(above: limit) }
    }

    /// The cost of admitted pools, without reservations; nil if a price is missing.
    var hourlyAdmitted: Money? { unpricedAdmitted == 0 ? Money(clamping: admittedCost) : nil }
}
