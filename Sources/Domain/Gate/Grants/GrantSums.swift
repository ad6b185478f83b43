import InterlockAPI
import KubeCore

/// What a grant can still spend. Budgets count it as committed.
package struct GrantReserve: Sendable, Hashable {
    let namespace: String
    let task: String
    let agent: String
    var until: Timestamp
    var left: Money = .zero
    var spent: Money = .zero
    var maxHourly: Money = .zero
    var gpus: Int = 0

    package func isSame(as other: GrantReserve) -> Bool { namespace == other.namespace && task == other.task }

    /// The rest of its money as one block: at the rate of its workloads, or slower if they could not spend it in time.
    /// The area is the same whatever runs, so a write under the grant takes nothing more from a monthly budget.
    fileprivate func cost(running rate: Int128, at now: Timestamp) -> HourlyCost {
        let seconds = Int128(max(1, until.second - now.second))
        let money: Int128 = Int128(left.millionths) * 3_600
        let level: Int128 = max(rate, min(money / seconds, Int128(maxHourly.millionths)))
        guard level > 0 else { return .nothing }
        return HourlyCost(mostOf: [(amount: level, until: now + .seconds(Int64(max(1, min(seconds, money / level)))))])
    }
}

extension GrantReserve {
    /// Nil if the grant allows no more writes.
    package init?(_ status: GrantStatus, of task: ObjectKey) {
        guard status.stoppedAt == nil else { return nil }
        self.init(
            namespace: task.namespace, task: task.name, agent: status.agent, until: status.until,
            left: status.left(at: status.through) ?? .zero, spent: status.spent + status.assumed,
            maxHourly: status.maxHourly,
            gpus: status.gpus)
    }
}

/// The part of a policy's total that belongs to grants. Their workloads count within the grant's money, and not beside it.
struct GrantSums {
    enum Side: CaseIterable {
        case before, after
    }

    private var reserves: [Side: [(grant: GrantReserve, rate: Int128)]] = [:]
    /// Whether the policy counts the grant that the request asks for.
    let countsRequested: Bool
    private let now: Timestamp

    init(
        of policy: CompiledPolicy, _ measure: Measure, for scope: SpendScope, _ survey: WorkloadSurvey,
        in context: GateContext
    ) {
        func isCounted(_ grant: GrantReserve) -> Bool {
            grant.until > context.now && scope.counts(namespace: grant.namespace, agent: grant.agent, task: grant.task)
                && policy.countsPods(
                    in: grant.namespace, labels: survey.labels(grant.namespace, context), context.policies.workloadKinds
                )
        }
        now = context.now
        let requested: GrantReserve? = survey.grant.flatMap { isCounted($0.reserve) ? $0.reserve : nil }
        countsRequested = requested != nil
        guard measure == .cost, requested != nil || !context.commitments.grants.isEmpty else { return }
        let running: [GrantReserve] = context.commitments.grants.filter(isCounted)
        let later: [GrantReserve] =
            running.filter { requested?.isSame(as: $0) != true } + [requested].compactMap(\.self)
        reserves = [.before: running.map { ($0, 0) }, .after: later.map { ($0, 0) }]
    }

    /// - Returns: whether the workload belongs to a grant.
    mutating func add(_ rate: Int128, of task: String?, in namespace: String, to sides: [Side]) -> Bool {
        guard let task, !reserves.isEmpty else { return false }
        let places: [Int] = sides.compactMap { side in
            reserves[side]?.firstIndex { $0.grant.task == task && $0.grant.namespace == namespace }
        }
        guard places.count == sides.count else { return false }
        for (side, place) in zip(sides, places) { reserves[side]?[place].rate += rate }
        return true
    }

    func total(_ side: Side) -> HourlyCost {
        (reserves[side] ?? []).reduce(into: .nothing) { $0.add($1.grant.cost(running: $1.rate, at: now)) }
    }
}
