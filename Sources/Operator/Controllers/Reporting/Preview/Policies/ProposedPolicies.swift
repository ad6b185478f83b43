import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// A cluster's policies, with proposed ones enforced in the place of those of the same name.
struct ProposedPolicies: Sendable {
    /// In the order in which they were given.
    let proposed: [CompiledPolicy]
    let all: PolicySet
    /// This month's, by policy: the one that it has, or the one with which it would begin.
    let ledgers: [String: SpendLedger]
    let spend: SpendBook

    init(_ policies: [GuardPolicy], in context: ControllerContext, at now: Timestamp) {
        proposed = policies.map { policy in
            var policy = policy
            policy.spec.enforcement = .enforce
            return PolicySet.compile(policy)
        }
        let names = Set(proposed.map(\.name))
        all = PolicySet(context.cluster.policySetNow.policies.filter { !names.contains($0.name) } + proposed)
        var ledgers: [String: SpendLedger] = [:]
        for policy in proposed { ledgers[policy.name] = Self.ledger(of: policy, in: context, at: now) }
        self.ledgers = ledgers
        spend = context.cluster.spendBookNow.with(Array(ledgers.values))
    }

    /// The same gate context with these policies.
    func applied(to context: GateContext) -> GateContext {
        GateContext(
            policies: all, prices: context.prices, commitments: context.commitments, spend: spend,
            signers: context.signers, now: context.now)
    }

    private static func ledger(of policy: CompiledPolicy, in context: ControllerContext, at now: Timestamp)
        -> SpendLedger?
    {
        guard let identity = LedgerOwner(policy)?.identity(at: now), let name = identity.names.last else { return nil }
        if case .ledger(let ledger) = context.cluster.ledgerCache[identity], ledger.status.through != nil {
            return ledger
        }
        return context.withEarlierAccounts(
            SpendLedger(metadata: ObjectMeta(name: name), spec: identity.spec), for: policy)
    }
}
