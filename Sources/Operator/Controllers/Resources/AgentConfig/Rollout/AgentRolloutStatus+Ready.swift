import Gate
import InterlockAPI
import KubeCore

extension AgentRolloutStatus {
    /// With the revisions of new sessions in short, for tables.
    func summarized(at now: Timestamp) -> AgentRolloutStatus {
        guard let share = shares.last(where: { ($0.from ?? now) <= now }) ?? shares.first else { return self }
        var next = self
        next.serving = share.summary
        if next.serving != serving { next.since = min(share.from ?? now, now) }
        return next
    }

    /// How long until the next published share begins; nil if all have begun.
    func timeUntilNextShare(at now: Timestamp) -> Duration? {
        shares.compactMap(\.from).filter { $0 > now }.min().map { $0 - now }
    }

    /// The state of the agent while its sessions have this rollout.
    ///
    /// - Parameter revision: the digest of the admitted configuration.
    func readyState(delivered revision: String, by rollout: AgentRollout?, at now: Timestamp) -> ReadyState {
        let detail = message.map { "; \($0)" } ?? ""
        let share = shares.last
        let start = share?.from.flatMap { $0 > now ? " starting at \($0)" : nil } ?? ""
        switch phase {
        case .completed:
            return ReadyState(
                progress: .ready, reason: ConditionReason.delivered,
                message: "revision \(revision) is delivered\(start)\(detail)")
        case .evaluating:
            return ReadyState(
                progress: .reconciling, reason: ConditionReason.evaluating,
                message: "no session gets revision \(revision) yet\(detail)", retry: .seconds(10))
        case .rolledBack:
            return ReadyState(
                progress: .stalled, reason: ConditionReason.rolledBack,
                message: """
                    revision \(revision) was rolled back, and all sessions use \(share?.stable ?? "none")\(detail); \
                    change the configuration, or retry it
                    """)
        case .progressing, .paused:
            let next = rollout.flatMap { nextEvent(by: $0, after: now) }
            return ReadyState(
                progress: .reconciling,
                reason: phase == .paused ? ConditionReason.rolloutPaused : ConditionReason.rollingOut,
                message: "\(share?.weight ?? 0)% of new sessions get revision \(revision)\(start)\(detail)",
                retry: next.map { max($0 - now, .seconds(1)) })
        }
    }

    /// When a step or a measurement is due.
    private func nextEvent(by rollout: AgentRollout, after now: Timestamp) -> Timestamp? {
        var times = [RolloutMachine.nextStep(self, by: rollout, after: now)]
        if let analysis = rollout.analysis, let begun = firstCanary {
            times += analysis.metrics.map { metric in
                metric.nextMeasurement(
                    after: metrics.first { $0.name == metric.name }, every: analysis.interval, since: begun)
            }
        }
        return times.compactMap(\.self).min()
    }
}

extension AgentConfigStatus {
    /// Turns the dangerous features off while nothing new may begin.
    mutating func markFlags(_ admitted: AgentConfigSpec, _ halt: String?, generation: Int, at now: Timestamp) {
        let names = admitted.flags.filter(\.isDangerous).map(\.name)
        let reason =
            halt ?? breakers.first(where: \.isOpen).map { "the circuit breaker of policy \($0.policy) is open" }
        conditions.mark(
            ConditionType.flagsOff, reason: ConditionReason.halted,
            message: names.isEmpty ? nil : reason.map { "\(names.joined(separator: ", ")) disabled: \($0)" },
            generation: generation, at: now)
    }
}
