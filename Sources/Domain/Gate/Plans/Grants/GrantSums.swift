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
    /// By the tasks of the grants.
    private let mostRates: [Side: [ObjectKey: Money]]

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
        (now, mostRates) = (context.now, survey.grantRates)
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
        (reserves[side] ?? []).reduce(into: .nothing) { sum, entry in
            let most: Money? = mostRates[side]?[ObjectKey(namespace: entry.grant.namespace, name: entry.grant.task)]
            sum.add(entry.grant.cost(running: min(entry.rate, Int128(most?.millionths ?? .max)), at: now))
        }
    }
}

extension GateContext {
    /// The most that the workloads of each grant cost per hour together. The estimate of a single one has whole nodes, although it
    /// shares them with the others, and counts while the grant holds it in its queue.
    func grantRates(with changed: [WorkloadChange] = [], under grant: ActiveGrant? = nil) -> [ObjectKey: Money] {
        func rate(_ all: [LeasedNodes]) -> Money {
            Dictionary(grouping: all) { "\($0.selection) \($0.nodeHourly)" }.values.reduce(.zero) { sum, group in
                let (used, node) = (
                    group.reduce(Int128(0)) { $0 + Int128($1.hourly.millionths) },
                    Int128(max(1, group[0].nodeHourly.millionths))
                )
                return sum + Money(clamping: (used + node - 1) / node * node)
            }
        }
        guard !commitments.runningGrants.isEmpty else { return [:] }
        let leases: [String?: [WorkloadLease]] = Dictionary(grouping: commitments.leases, by: \.grant)
        var rates: [ObjectKey: Money] = [:]
        for (key, status) in commitments.runningGrants {
            let own: [WorkloadChange] = grant?.status.id == status.id ? changed.filter(\.mayGrow) : []
            let others: [LeasedNodes?] = leases[status.id, default: []].filter { lease in
                lease.endedAt == nil && lease.isHeld != true && lease.size?.pods != 0
                    && !own.contains { lease.isAbout($0.change, in: key.namespace) }
            }.map { $0.nodes ?? ($0.size?.gpus == 0 ? LeasedNodes() : nil) }
            guard !others.contains(nil) else { continue }
            let (known, added) = (others.compactMap(\.self), own.map(\.most.after.leasedNodes))
            let queued: Money? = own.allSatisfy(\.isWaiting) ? max(rate(known), rate(added), status.maxHourly) : nil
            rates[key] = max(status.hourly, min(rate(known + added), queued ?? rate(known + added)))
        }
        return rates
    }
}
