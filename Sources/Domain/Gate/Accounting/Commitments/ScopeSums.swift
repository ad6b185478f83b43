import HashTreeCollections
import InterlockAPI

/// The sums of one measure, for each namespace, agent or task, or for all pools together.
///
/// Copying it and changing one sum takes the same time for any number of scopes.
struct ScopeSums: Sendable {
    let measure: Measure
    let per: BudgetDivision
    /// The lowest limit that a policy reports when a sum exceeds it; nil if it reports none.
    private let ceiling: Int128?
    /// Without those that are zero.
    private var sums: TreeDictionary<SpendScope, CostForecast> = [:]
    /// The scopes whose sum exceeds `ceiling`. There are few, because the policy denies requests that would exceed it.
    private var exceeding: TreeSet<SpendScope> = []

    init(of measure: Measure, per: BudgetDivision, ceiling: Int128?) {
        self.measure = measure
        self.per = per
        self.ceiling = ceiling
    }

    /// Nil if it is zero.
    subscript(scope: SpendScope) -> CostForecast? { sums[scope] }

    var scopes: Set<SpendScope> { Set(sums.keys) }

    mutating func add(_ entry: Commitments.Entry, of teams: Teams, times sign: Int128) {
        for scope in entry.cost.amounts.scopes(per, teams) {
            var sum = sums[scope] ?? CostForecast([], from: [])
            sum.add(entry.forecast(measure, of: scope), times: sign)
            sums[scope] = sum.isNothing ? nil : sum
            guard let ceiling else { continue }
            if !sum.isNothing, sum.now.peak > ceiling, scope.hasOwner {
                exceeding.insert(scope)
            } else {
                exceeding.remove(scope)
            }
        }
    }

    /// The scope with the largest sum now, if that exceeds the limit.
    ///
    /// - Parameter limit: not below `ceiling`.
    func largest(above limit: Int128) -> (scope: SpendScope, amount: Int128)? {
        exceeding.map { (scope: $0, amount: sums[$0]?.now.peak ?? 0) }.filter { $0.amount > limit }
            .max { ($0.amount, $1.scope) < ($1.amount, $0.scope) }
    }
}
