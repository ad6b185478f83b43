import InterlockAPI
import KubeCore

/// An upcoming scale-down of a pool. The notice period for its nodes runs before that time, so that the nodes incur
/// cost no longer than the plan or the budget allows.
package struct ForeseenEnd: Sendable, Hashable {
    package var at: Timestamp
    package var size: Int
    /// For a lease: when it started.
    package var leasedSince: Timestamp?
    /// For a lease, the notice period of the nodes that it added.
    package var notice: Duration = .zero
    /// What happens, and how to keep a node.
    package var cause: DrainCause
}

extension GPUNodePoolStatus {
    /// The end of the leases that are in their warning period; nil if there are none.
    ///
    /// A lease that has just expired counts until the status records its end. Otherwise its notice would start again.
    package func endOfLeases(at now: Timestamp) -> ForeseenEnd? {
        let ending = activeLeases.filter { $0.term.map { $0.warning <= now } == true }
        var rest = self
        _ = rest.endLeases(of: Set(ending.map(\.taskUID)), at: now)
        var ends = ending.compactMap { lease in
            lease.term.map {
                (
                    term: $0,
                    cause: DrainCause("the lease of AgentTask \(lease.task) ends", remedy: "extend its spec.lease")
                )
            }
        }
        var scaleDown = ScaleDown()
        scaleDown.reason = .leaseEnded
        if let own = ownLease, own.warning <= now,
            let ended = rest.scaledDown(by: scaleDown, since: own.until, at: now)
        {
            rest = ended
            ends.append((own, DrainCause("the pool's own lease ends", remedy: "edit the pool's spec")))
        }
        guard let first = ends.min(by: { $0.term.until < $1.term.until }), let size = rest.admitted?.desiredReplicas,
            size < admitted?.desiredReplicas ?? 0
        else { return nil }
        return ForeseenEnd(
            at: first.term.until, size: size, leasedSince: ends.map(\.term.from).min(),
            notice: first.term.until - first.term.warning, cause: first.cause)
    }

    /// The budget closing that a policy's ledger predicts within the pool's notice period; nil if it predicts none that
    /// removes nodes.
    ///
    /// - Parameter policy: enforced, and matches the pool.
    package func end(
        by closings: [BudgetClosing], of policy: CompiledPolicy, in namespace: String, at now: Timestamp
    ) -> ForeseenEnd? {
        guard let budget = policy.spec?.budget, budget.chargesRunning, isClosable, let admitted else { return nil }
        let horizon = now + (admitted.removal?.notice?.duration ?? GPUNodePoolSpec.defaultNotice)
        // The ledger closes a moment before the pool does, and a running notice must not start again in between.
        let coming: [BudgetClosing] = closings.filter { !$0.isClosed || $0.staysClosed(under: budget) }
        let owners = [(admittedBy?.agent, admittedBy?.task)] + activeLeases.map { ($0.agent, Optional($0.task)) }
        let ends = owners.enumerated().compactMap { place, owner -> ForeseenEnd? in
            let scope = SpendScope(
                budget.division, policy.teams, namespace: namespace, agent: owner.0,
                task: owner.1.map(PoolOwners.taskName))
            guard let at = coming.filter({ $0.of == scope.title }).compactMap(\.at).min(), at <= horizon
            else { return nil }
            var budgetClosing = ScaleDown(closing: scope, in: namespace)
            budgetClosing.policy = policy.name
            budgetClosing.replicas = admittedBase?.desiredReplicas ?? 0
            budgetClosing.until = place == 0 ? at : nil
            let after = place == 0 ? closed(by: budgetClosing, at: now) : scaledDown(by: budgetClosing, at: now)
            guard let size = after?.admitted?.desiredReplicas, size < admitted.desiredReplicas else { return nil }
            let cause = DrainCause("the budget of policy \(policy.name) runs out", remedy: "increase the budget")
            return ForeseenEnd(at: at, size: size, cause: cause)
        }
        return ends.min { ($0.at, $0.size) < ($1.at, $1.size) }
    }
}
