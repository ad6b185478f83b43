import Findings
import InterlockAPI
import KubeCore

/// The total over the pools and workloads of one scope that a policy matches, before and after a request.
///
/// Each pool counts with the largest of its admitted, reserved and running amounts. Pools that the request does not
/// change are read from a precomputed sum. 128-bit integers keep sums of 64-bit values from overflowing.
struct PolicyTotal {
    let policy: CompiledPolicy
    let scope: SpendScope
    let context: GateContext
    private let request: ChangeRequest
    /// With the prices that are known for later dates.
    private(set) var forecastBefore = CostForecast([], from: [])
    private(set) var forecastAfter = CostForecast([], from: [])
    /// The first date from which a price in `forecastAfter` is missing, and a message about it; nil if none is.
    private(set) var ending: (from: Timestamp, message: String)?
    /// What the request adds to admitted pools, without reservations.
    private(set) var increase: Int128 = 0
    /// The first price that is missing now; nil if none is.
    private(set) var problem: String?
    /// The first other pool that counts at an upper bound, and the price that it lacks; nil if there is none.
    private(set) var assumption: String?

    /// Why it is not known what the request adds; nil if it is.
    private(set) var unknownIncrease: ChangeProblem?
    private var hasWorkloads = false
    /// Why the amount of a workload that the request does not change is not known.
    private var otherWorkloadProblem: String?
    let measure: Measure
    /// For a budget with `charge: Running`, the cost that its daily and monthly limits count; nil for any other total.
    private var running: (before: ChargedCost, after: ChargedCost)?

    init(of policy: CompiledPolicy, _ measure: Measure, for scope: SpendScope, input: GateInput) {
        (self.policy, self.measure, self.scope, context) = (policy, measure, scope, input.context)
        request = input.request
        let ledger = context.commitments.ledger(of: policy)
        var others = context.commitments.forecast(measure, of: scope, ledger)
        var unpriced = ledger.unpriced
        var endings = ledger.endings
        for pool in input.pools {
            if let entry = pool.committed, ledger.counts(entry) {
                others.add(entry.forecast(measure, of: scope), times: -1)
                for (index, later) in entry.laterCosts.enumerated() where later.ending != nil {
                    endings[index + 1] -= 1
                }
                if !entry.cost.problems.isEmpty { unpriced -= 1 }
            }
            let isCounted = policy.content.match.covers(
                .gpuNodePool, labels: pool.change.change.labels, unknown: pool.change.change.unprovenLabels,
                namespace: pool.key.namespace, namespaceLabels: input.request.namespaceLabels)
            if isCounted { add(pool) }
        }
        var changed: Set<ObjectKey> { Set(input.pools.map(\.key)) }
        let unknown =
            unpriced > 0 ? addUpperBounds(of: context.commitments.unpriced(without: changed, ledger), to: &others) : nil
        forecastBefore.add(others)
        forecastAfter.add(others)
        // Closing a budget scales down only pools, so workloads do not count toward these measures.
        if measure == .closable || measure == .closing { return }
        add(WorkloadTotal(of: policy, measure, for: scope, input.workloads, request: request, in: context))
        guard measure == .cost else { return }
        if let budget = policy.content.budget, budget.chargesRunning, budget.division == scope.per {
            let closable = PolicyTotal(of: policy, .closable, for: scope, input: input)
            let closing = PolicyTotal(of: policy, .closing, for: scope, input: input)
            running = (
                ChargedCost(forecastBefore, closable: closable.forecastBefore, closing: closing.forecastBefore),
                ChargedCost(forecastAfter, closable: closable.forecastAfter, closing: closing.forecastAfter)
            )
        }
        if let index = endings.firstIndex(where: { $0 > 0 }),
            let (key, problem) = context.commitments.ending(index, without: changed, ledger)
        {
            note(context.commitments.dates[index], message(key, problem))
        }
        problem = problem ?? unknown
    }

    /// Counts other pools without a price at an upper bound, so that they do not block the pools that have one.
    ///
    /// - Returns: the problem of the first pool that has no upper bound either.
    private mutating func addUpperBounds(of pools: some Sequence<Commitments.Entry>, to total: inout CostForecast)
        -> String?
    {
        if case .count = measure { return nil }
        for entry in pools {
            let missing = entry.cost.problems.min { $0.message < $1.message }.map { message(entry.pool.key, $0) }
            guard let assumed = entry.assumed else { return missing }
            if assumed.forecast(measure, of: scope).now.peak > 0 { assumption = assumption ?? missing }
            total.add(assumed.forecast(measure, of: scope))
            total.add(entry.forecast(measure, of: scope), times: -1)
        }
        return nil
    }

    /// Workloads count with today's prices on later dates, too.
    private mutating func add(_ workloads: WorkloadTotal) {
        increase += workloads.increase
        problem = problem ?? workloads.problems.first
        otherWorkloadProblem = workloads.problems.first
        unknownIncrease = workloads.unknownIncrease
        hasWorkloads = !workloads.isNothing
        guard hasWorkloads else { return }
        let dates = context.commitments.dates
        forecastBefore.add(CostForecast(dates.map { _ in workloads.before }, from: dates))
        forecastAfter.add(CostForecast(dates.map { _ in workloads.after }, from: dates))
    }

    /// Adds a pool that the request changes.
    private mutating func add(_ pool: ChangedPool) {
        forecastBefore.add(pool.before.forecast(measure, of: scope))
        forecastAfter.add(pool.after.forecast(measure, of: scope))
        increase += pool.increase(of: measure)
        guard measure == .cost else { return }
        problem = problem ?? pool.after.cost.problems.first.map { message(pool.key, $0) }
        for (date, later) in zip(context.commitments.dates.dropFirst(), pool.after.laterCosts) {
            if let problem = later.ending { note(date, message(pool.key, problem)) }
        }
    }

    private mutating func note(_ date: Timestamp, _ message: String) {
        if ending.map({ date < $0.from }) ?? true { ending = (date, message) }
    }

    /// The outcome for a total that has a `problem`. A request cannot fix another workload, so in that case it is held
    /// instead of denied.
    func unknown(_ finding: Finding) -> TotalCheck.Outcome {
        problem == otherWorkloadProblem ? .held(finding) : .denied(finding)
    }

    /// The pools that are added up, for display.
    var title: String { scope.title ?? (hasWorkloads ? "all matching pools and workloads" : "all matching pools") }
    /// The cost that daily and monthly limits count.
    var chargedBefore: ChargedCost { running?.before ?? ChargedCost(forecastBefore) }
    var chargedAfter: ChargedCost { running?.after ?? ChargedCost(forecastAfter) }
    var costBefore: HourlyCost { forecastBefore.now }
    var costAfter: HourlyCost { forecastAfter.now }
    var before: Int128 { costBefore.peak }
    var after: Int128 { costAfter.peak }
    /// What the request adds, with reservations.
    var raise: Int128 { after - before }

    private func message(_ key: ObjectKey, _ problem: PriceProblem) -> String {
        let standIn = key.namespace == request.namespace ? request.standIns[key.name] : nil
        return "\(standIn?.title ?? "GPUNodePool \(key)"): \(standIn?.missingPrice ?? problem.message)"
    }
}
