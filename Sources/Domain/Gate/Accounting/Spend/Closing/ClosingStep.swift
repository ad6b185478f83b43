import InterlockAPI
import KubeCore

/// What one pool has to do to follow the closings of one policy.
public enum ClosingStep: Sendable, Hashable {
    /// The pool closes, or its closing changes. This is the new status, whose last scale-down is the closing.
    case close(GPUNodePoolStatus)
    /// The closed agent or task has only leases on this pool. They end permanently.
    case endLeases(ScaleDown)
    /// The pool returns to its admitted size, unless a halt delays that.
    case open
    /// The budget no longer charges this pool by its running nodes, and has never reserved its full size. The pool
    /// stays scaled down until a change to it is admitted.
    case keepLow
}

extension BudgetClosings {
    /// The next step; nil if the pool is as it should be.
    ///
    /// - Parameters:
    ///   - policy: the enforced policy that made these closings, and matches the pool.
    ///   - mayOpen: whether the spending is known.
    public func step(for pool: GPUNodePool, by policy: CompiledPolicy, mayOpen: Bool, at now: Timestamp) -> ClosingStep?
    {
        let (status, namespace) = (pool.status, pool.metadata.namespace)
        guard let budget = policy.spec?.budget, let open = status.whenOpen else { return nil }
        let current = status.closingScaleDown(by: policy.name)
        // Removing the autoscaler from a closed pool must not reopen the pool.
        guard budget.chargesRunning, status.isClosable else { return current == nil ? nil : .keepLow }
        func scope(agent: String?, task: String?) -> SpendScope {
            SpendScope(
                budget.division, policy.teams, namespace: namespace, agent: agent, task: task.map(PoolOwners.taskName))
        }
        let owner = scope(agent: status.admittedBy?.agent, task: status.admittedBy?.task)
        if let closing = closed[owner] {
            var budgetClosing = ScaleDown(closing: owner, in: namespace)
            (budgetClosing.policy, budgetClosing.until, budgetClosing.message) = (
                policy.name, closing.until, closing.message
            )
            (budgetClosing.at, budgetClosing.digest) = (current?.at ?? now, current?.digest ?? "")
            let next = status.closed(by: budgetClosing, at: now)
            let isSame = next.closingScaleDown(by: policy.name) == current && next.activeLeases == status.activeLeases
            if !isSame, current != nil || open.desiredReplicas > open.floor { return .close(next) }
        }
        for lease in status.activeLeases {
            let leaseOwner = scope(agent: lease.agent, task: lease.task)
            guard leaseOwner != owner, let closing = closed[leaseOwner] else { continue }
            var scaleDown = ScaleDown(closing: leaseOwner, in: namespace)
            (scaleDown.policy, scaleDown.message) = (policy.name, closing.message)
            scaleDown.replicas = status.admittedBase?.desiredReplicas ?? 0
            return .endLeases(scaleDown)
        }
        return current != nil && closed[owner] == nil && mayOpen ? .open : nil
    }
}

extension ScaleDown {
    init(closing scope: SpendScope, in namespace: String) {
        self.init()
        reason = .budgetExhausted
        if case .agent(_, let name?) = scope { agent = name }
        if case .task(_, let name?) = scope { task = "\(namespace)/\(name)" }
    }
}
