import InterlockAPI
import KubeCore

extension GPUNodePoolStatus {
    /// The scale-down for an exhausted budget; nil if the scope has no nodes above the minimum size.
    ///
    /// A budget for one agent or task removes only the nodes of that owner: its leases and, if it owns the base, the
    /// base above the minimum size. Nodes that other leases added remain.
    ///
    /// - Parameter namespace: of the pool.
    public func scaleDown(exhausted scope: SpendScope, in namespace: String) -> ScaleDown? {
        guard scope.hasOwner, scope.isAbout(namespace), let admitted, let base = admittedBase else { return nil }
        var scaleDown = ScaleDown()
        scaleDown.reason = .budgetExhausted
        scaleDown.replicas = admitted.floor
        var (paid, kept) = (admitted.desiredReplicas, admitted.floor)
        if case .agent(_, let name?) = scope { scaleDown.agent = name }
        if case .task(_, let name?) = scope { scaleDown.task = "\(namespace)/\(name)" }
        if scaleDown.isForOneOwner {
            let owners = [(admittedBy?.agent, admittedBy?.task)] + activeLeases.map { ($0.agent, $0.task) }
            guard owners.contains(where: { scaleDown.concerns(agent: $0.0, task: $0.1) }) else { return nil }
            paid = PoolOwners(self).shares(of: admitted.desiredReplicas).reduce(0) { sum, share in
                scope.counts(namespace: namespace, agent: share.agent, task: share.task) ? sum + share.nodes : sum
            }
            if !scaleDown.concerns(agent: admittedBy?.agent, task: admittedBy?.task) {
                // Another owner keeps the base.
                (scaleDown.replicas, kept) = (base.desiredReplicas, 0)
            }
        }
        return paid > kept ? scaleDown : nil
    }

    /// Ends the leases that a scale-down limits. The nodes of the remaining leases are renumbered to follow the
    /// remaining base.
    mutating func endLeases(by scaleDown: ScaleDown, at now: Timestamp) {
        guard scaleDown.isForOneOwner, let base = admittedBase, let before = withoutLeases else { return }
        activeLeases.removeAll { scaleDown.binds($0) }
        guard scaleDown.concerns(agent: admittedBy?.agent, task: admittedBy?.task) else { return }
        let left = base.effectiveSpec(leases: [], scaleDowns: scaleDowns + [scaleDown], at: now).desiredReplicas
        let spans = activeLeases.map { activeLease -> (over: Int, end: Int) in
            let over = activeLease.over ?? before.desiredReplicas
            return (over, max(over, activeLease.replicas))
        }.sorted { ($0.over, $0.end) < ($1.over, $1.end) }
        // The new position of a node after the unleased nodes above `left` are removed.
        func moved(_ place: Int) -> Int {
            var (kept, edge) = (min(place, left), left)
            for span in spans {
                let (from, end) = (max(edge, span.over), min(place, span.end))
                if from < end { (kept, edge) = (kept + end - from, end) }
            }
            return kept
        }
        for index in activeLeases.indices {
            activeLeases[index].over = moved(activeLeases[index].over ?? before.desiredReplicas)
            activeLeases[index].replicas = moved(activeLeases[index].replicas)
        }
    }
}

extension ScaleDown {
    /// Whether it is for the nodes of one agent or task only.
    var isForOneOwner: Bool { agent != nil || task != nil }

    /// Whether it is for the nodes of this task of an agent.
    ///
    /// - Parameter task: `namespace/name`.
    public func concerns(agent: String?, task: String?) -> Bool {
        (self.agent == nil || self.agent == agent) && (self.task == nil || self.task == task)
    }
}
