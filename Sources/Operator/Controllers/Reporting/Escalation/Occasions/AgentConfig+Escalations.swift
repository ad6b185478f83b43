import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension AgentConfig {
    /// One escalation for each pause of a rollout that only a person can end.
    func pauseEscalations(to routes: [EscalationRoute], now: Timestamp) -> [EscalationOccasion] {
        guard let rollout = status.rollout, rollout.phase == .paused, !routes.isEmpty else { return [] }
        // A step begins when all runtimes have its share, but a person can end the pause before that.
        let since = min(rollout.stepAt ?? now, now)
        let share = rollout.shares.last.flatMap { $0.canary == rollout.revision ? $0 : nil }
        let start = share?.from.flatMap { $0 > now ? " starting at \($0)" : nil } ?? ""
        let metrics = rollout.metrics.compactMap { metric in
            metric.value.map { "; \(metric.name) is \($0)" + (metric.stableValue.map { " (stable: \($0))" } ?? "") }
        }
        var escalation = EscalationMessage(
            .rolloutPaused, of: ObjectReference(Self.kind, metadata), at: since,
            message: """
                \(share?.weight ?? 0)% of new sessions get revision \(rollout.revision)\(start), until a user promotes \
                it or rolls it back\(metrics.joined())
                """)
        escalation.agent = metadata.name
        escalation.command = "kubectl interlock agent promote \(metadata.name) -n \(metadata.namespace)"
        let topic = "\(rollout.revision) \(rollout.startedAt?.description ?? "") \(rollout.step)"
        return [EscalationOccasion(escalation, topic: topic, routes: routes) { since + $0.after }]
    }

    /// One escalation for each regression, for the policies that matched its writes.
    func regressionEscalations(to routes: [EscalationRoute]) -> [EscalationOccasion] {
        status.regressions.map { $0.escalation(of: metadata.name, to: routes) }
    }

    /// One escalation each time that a circuit breaker stops the agent, for the policy of that breaker.
    func circuitBreakerEscalations(to routes: [EscalationRoute]) -> [EscalationOccasion] {
        guard let condition = status.conditions[ConditionType.circuitBreakerOpen] else { return [] }
        return status.breakers.filter(\.isOpen).compactMap { breaker in
            let routes = routes.filter { $0.policy == breaker.policy }
            guard let since = breaker.openedAt, !routes.isEmpty else { return nil }
            var escalation = EscalationMessage(
                .circuitBreakerOpen, of: ObjectReference(Self.kind, metadata), at: since, message: condition.message,
                plan: nil, needs: nil, requester: nil, until: breaker.until,
                command: EscalationCommand.line("why", kind: Self.definition.singular, key: key))
            escalation.agent = metadata.name
            return EscalationOccasion(escalation, topic: "breaker \(breaker.policy) \(since)", routes: routes) { _ in
                since
            }
        }
    }
}

extension Regression {
    func escalation(of agent: String, to routes: [EscalationRoute]) -> EscalationOccasion {
        var escalation = EscalationMessage(.regressed, of: workload, at: at, message: message)
        if let until = breakers.compactMap(\.until).max() {
            escalation.message += ". Its circuit breaker is now open, so its writes require approval until \(until)"
        }
        escalation.agent = agent
        escalation.requester = user
        escalation.command = "kubectl interlock \(rollbackArguments)"
        return EscalationOccasion(
            escalation, topic: writes.joined(separator: " "), routes: routes.filter { policies.contains($0.policy) }
        ) { _ in at }
    }
}
