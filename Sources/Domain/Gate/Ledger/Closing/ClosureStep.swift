import InterlockAPI
import KubeCore

/// What one pool has to do to follow the closings of one policy.
public enum ClosureStep: Sendable, Hashable {
    /// The pool closes, or its closure changes. This is the new status, whose last scale-down is the closure.
    case close(GPUNodePoolStatus)
    /// A closed agent or task has only leases here. They end for good.
    case endLeases(ScaleDown)
    /// The pool gets back what is admitted, unless a halt holds it.
    case open
    /// The budget reserves again, and has never reserved this pool. It stays low until a change of it is admitted.
    case keepLow
}

extension BudgetClosings {
    /// The next step; nil if the pool is as it should be.
    ///
    /// - Parameters:
    ///   - policy: the enforced policy that made these closings, and matches the pool.
    ///   - mayOpen: whether the spending is known.
    public func step(for pool: GPUNodePool, by policy: CompiledPolicy, mayOpen: Bool, at now: Timestamp) -> ClosureStep?
    {
        let (status, namespace) = (pool.status, pool.metadata.namespace)
        guard let budget = policy.spec?.budget, let open = status.whenOpen else { return nil }
        let current = status.closure(by: policy.name)
        // Whoever takes away the autoscaler of a closed pool must not open it that way.
        guard budget.chargesRunning, status.isClosable else { return current == nil ? nil : .keepLow }
        func scope(agent: String?, task: String?) -> SpendScope {
            SpendScope(
                budget.division, policy.teams, namespace: namespace, agent: agent, task: task.map(PoolOwners.taskName))
        }
        let owner = scope(agent: status.admittedBy?.agent, task: status.admittedBy?.task)
        if let closing = closed[owner] {
            var closure = ScaleDown(closing: owner, in: namespace)
            (closure.policy, closure.until, closure.message) = (policy.name, closing.until, closing.message)
            (closure.at, closure.digest) = (current?.at ?? now, current?.digest ?? "")
            let next = status.closed(by: closure, at: now)
            let isSame = next.closure(by: policy.name) == current && next.activeLeases == status.activeLeases
            if !isSame, current != nil || open.desiredReplicas > open.floor { return .close(next) }
        }
        for lease in status.activeLeases {
            let holder = scope(agent: lease.agent, task: lease.task)
            guard holder != owner, let closing = closed[holder] else { continue }
            var scaleDown = ScaleDown(closing: holder, in: namespace)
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
