import InterlockAPI
import KubeCore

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
