import InterlockAPI

/// The sums of the pools and workloads that a policy matches.
public struct CommittedTotals: Sendable, Hashable {
    public let pools: Int
    /// With reservations.
    public let gpus: Int
    /// Without reservations; nil if a price is missing.
    public let hourlyAdmitted: Money?
    /// Sums that exceed a bound or the budget of the policy already, a message each. The policy may have changed, or match
    /// more pools than before. Empty for a policy that is not enforced.
    public let overruns: [String]
    /// For a budget that each team, namespace, agent or task has for itself: the highest of their hourly costs.
    package var hourlyOfLargestScope: Money?
    /// One message for each workload whose size or price a limit needs but is unknown. While there are any, all
    /// increases are held.
    package var unknownWorkloads: [String] = []
    /// The kinds that the policy limits, and whose objects cannot be counted.
    package var undefinedKinds: [TargetKind] = []

    init(_ ledger: PolicyLedger, _ policy: CompiledPolicy, adding workloads: (gpus: Int128, cost: Int128) = (0, 0)) {
        pools = ledger.pools
        gpus = Int(clamping: (ledger.forecast(.count(.gpus), of: .all)?.now.peak ?? 0) + workloads.gpus)
        hourlyAdmitted = ledger.hourlyAdmitted.map { $0 + Money(clamping: workloads.cost) }
        overruns = policy.isEnforced ? policy.bounds.totalChecks.compactMap { $0.overrun(ledger) } : []
    }
}

extension CompiledPolicy {
    /// The sums of the pools that the policy matches; nil if the commitments are not prepared for the policy.
    public func totals(in commitments: Commitments) -> CommittedTotals? {
        commitments.hasLedger(of: self) ? CommittedTotals(commitments.ledger(of: self), self) : nil
    }

    /// The same with its workloads, as the gate counts them.
    ///
    /// - Parameter others: all policies, for their definitions of kinds.
    public func totals(in commitments: Commitments, prices: PriceTable, among others: PolicySet = PolicySet([]))
        -> CommittedTotals?
    {
        let policies = PolicySet(others.policies.filter { $0.name != name } + [self])
        let context = GateContext(policies: policies, prices: prices, commitments: commitments, now: prices.instant)
        return totals(within: context)
    }

    /// Throws if some of its workloads are unread.
    package func totals(in snapshot: Snapshot) throws(NotReady) -> CommittedTotals {
        let all: [CompiledPolicy] = snapshot.policies.policies
        let context: GateContext =
            all.contains { $0 === self }
            ? snapshot.context : snapshot.context.with(PolicySet(all.filter { $0.name != name } + [self]))
        try context.unread(forTotalOf: self) { covers(namespace: $0, labels: context.commitments.namespaceLabels[$0]) }
            .requireNone()
        return totals(within: context)
    }

    private func totals(within context: GateContext) -> CommittedTotals {
        let policies: PolicySet = context.policies
        let (ledger, survey) = (context.commitments.ledger(of: self), WorkloadSurvey(for: self, in: context))
        func workloads(_ measure: Measure, _ scope: SpendScope = .all) -> WorkloadTotal {
            WorkloadTotal(of: self, measure, for: scope, survey, request: nil, in: context)
        }
        let (gpus, cost) = (workloads(.count(.gpus)), workloads(.cost))
        var totals = CommittedTotals(ledger, self, adding: (gpus.before.peak, cost.before.peak))
        if let per = content.budget?.division, per != .policy, totals.hourlyAdmitted != nil {
            var scopes = ledger.scopes(of: .cost, per: per)
            survey.forEachOther(of: self, in: context) { namespace, traits, _, _ in
                scopes.insert(SpendScope(per, teams, namespace: namespace, agent: traits.agent, task: traits.task))
            }
            let costs = scopes.filter(\.hasOwner).map { scope in
                (ledger.forecast(.cost, of: scope)?.now.peak ?? 0) + workloads(.cost, scope).before.peak
            }
            totals.hourlyOfLargestScope = Money(clamping: costs.max() ?? 0)
        }
        guard !limits.totals.isEmpty else { return totals }
        totals.unknownWorkloads = (limits.totals.contains { $0.measure == .cost } ? cost : gpus).problems
        totals.undefinedKinds = namedKinds.filter {
            policies.workloadKinds.mayRunPods($0) && policies.workloadKinds[$0] == nil
        }
        return totals
    }
}
