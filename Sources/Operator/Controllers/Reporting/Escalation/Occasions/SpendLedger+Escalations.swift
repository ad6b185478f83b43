import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension ClusterCache {
    /// The escalations that a ledger's status asks for, to the receiver of its policy.
    func escalations(ofLedger key: ObjectKey, _ now: Timestamp) -> [EscalationOccasion] {
        guard let ledger = ledgers.store[key]?.value, !ledger.isOver(at: now),
            let name = ledger.spec.policy,
            let policy = policies.store[ObjectKey(name: name)]?.value, let route = policy.route,
            let owner = compiledPolicy(name).flatMap({ LedgerOwner($0) }), owner.owns(ledger),
            let budget = owner.budget, let zone = owner.zone
        else { return [] }
        let used = BudgetUse.all(of: budget, ledger.status, at: now, zone: zone).filter(\.isExhausted)
        return ledger.escalations(of: policy, used: used, to: route)
            + ledger.closingEscalations(of: policy, to: route, at: now)
    }
}

extension SpendLedger {
    /// The most escalations at a time; the latest ones are sent.
    private static let limit = 32

    /// - Parameter used: the exhausted amounts.
    fileprivate func escalations(
        of policy: GuardPolicy, used: [BudgetUse], to route: EscalationRoute
    ) -> [EscalationOccasion] {
        // If several percentages of one amount are reached, only the highest is sent.
        var highest: [String: SpendAlert] = [:]
        for alert in status.alerts {
            let topic = "\(alert.window) \(alert.since?.description ?? "") \(alert.of ?? "")"
            if alert.percent > highest[topic]?.percent ?? 0 { highest[topic] = alert }
        }
        let latest = highest.sorted {
            ($1.value.at?.microseconds ?? 0, $0.key) < ($0.value.at?.microseconds ?? 0, $1.key)
        }
        let alerts = latest.prefix(Self.limit).map { topic, alert in
            occasion(
                .budgetAlert, of: policy, at: alert.at, topic: "\(topic) \(alert.percent)",
                message: """
                    \(alert.percent)% of the \(alert.window.lowercased())'s budget of GuardPolicy \
                    \(policy.metadata.name)\(alert.of.map { " for \($0)" } ?? "") is spent
                    """, to: route)
        }
        guard let exhausted = status.conditions[LedgerUpdate.exhausted] else { return alerts }
        let since = Timestamp(parsing: exhausted.lastTransitionTime)
        return alerts
            + used.prefix(Self.limit).map { use in
                occasion(
                    .budgetExhausted, of: policy, at: since,
                    topic: "\(use.window.kind.rawValue) \(use.window.start) \(use.scope.title ?? "")",
                    message: "\(use.title(in: spec.currency)) are spent", to: route)
            }
    }

    func closingEscalations(of policy: GuardPolicy, to route: EscalationRoute, at now: Timestamp)
        -> [EscalationOccasion]
    {
        let isEnforced = status.conditions[LedgerUpdate.closed] != nil
        return status.closings.filter { $0.at != nil && now < $0.until ?? now }.compactMap { closing in
            guard let time = closing.isClosed ? closing.at : closing.warnedAt else { return nil }
            return occasion(
                closing.isClosed && isEnforced ? .poolsClosed : .budgetClosing, of: policy, at: time,
                topic: "\(closing.window) \(time) \(closing.of ?? "")", message: closing.message, to: route)
        }.prefix(Self.limit).map(\.self)
    }

    private func occasion(
        _ reason: EscalationReason, of policy: GuardPolicy, at time: Timestamp?, topic: String, message: String,
        to route: EscalationRoute
    ) -> EscalationOccasion {
        let time = time ?? Timestamp(seconds: 0)
        var escalation = EscalationMessage(
            reason, of: ObjectReference(GuardPolicy.kind, policy.metadata), at: time, message: message)
        escalation.command = "kubectl interlock cost"
        return EscalationOccasion(escalation, topic: topic, routes: [route]) { _ in time }
    }
}
