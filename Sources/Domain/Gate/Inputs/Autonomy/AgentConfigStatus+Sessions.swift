import InterlockAPI
import KubeCore

extension OpenBreaker {
    public var isOpen: Bool { closedAt == nil }
}

extension AgentConfigStatus {
    /// Records that a run of a task was admitted. A run that is recorded already keeps its time.
    ///
    /// - Parameter breakers: the current settings, by policy.
    public mutating func begin(
        _ session: String, of task: String, countedBy policies: [String], breakers terms: [String: CircuitBreaker],
        at now: Timestamp
    ) {
        forget(terms, at: now)
        if let index = sessions.firstIndex(where: { $0.session == session }) {
            sessions[index].policies = Set(sessions[index].policies).union(policies).sorted()
            // A run that is admitted again after failures is the trial run of an open breaker.
            if breakers.contains(where: \.isOpen) { sessions[index].admittedAt = now }
            return
        }
        var entry = AgentSession()
        (entry.session, entry.task, entry.policies, entry.admittedAt) = (session, task, policies.sorted(), now)
        sessions = Array((sessions + [entry]).suffix(AgentSession.maximumKept))
    }

    /// Records how a run ended. Failures can open the circuit breakers of the policies that count the run, and a
    /// success closes them. Does nothing for a run that is not recorded or has ended.
    ///
    /// - Parameter breakers: the current settings, by policy.
    public mutating func end(
        _ session: String, hasFailed: Bool, breakers terms: [String: CircuitBreaker], at now: Timestamp
    ) {
        guard let index = sessions.firstIndex(where: { $0.session == session && $0.endedAt == nil }) else { return }
        (sessions[index].endedAt, sessions[index].hasFailed) = (now, hasFailed)
        for policy in sessions[index].policies {
            if let breaker = terms[policy], breaker.failedTasks != nil {
                update(sessions[index], breaker, of: policy, at: now)
            }
        }
        forget(terms, at: now)
    }

    private mutating func update(
        _ session: AgentSession, _ breaker: CircuitBreaker, of policy: String, at now: Timestamp
    ) {
        var state = breakers.first { $0.policy == policy } ?? OpenBreaker()
        if state.openedAt != nil, state.isOpen {
            // A run that began before the breaker opened does not show how the agent works now.
            guard let begin = session.admittedAt, let until = state.until, begin >= until else { return }
            if !session.hasFailed { state.closedAt = now }
        } else {
            let failures = sessions.count { entry in
                guard entry.hasFailed, entry.policies.contains(policy), let end = entry.endedAt else { return false }
                return end + breaker.window.duration > now && state.closedAt.map { end > $0 } ?? true
            }
            guard session.hasFailed, failures >= breaker.failures else { return }
            state.closedAt = nil
        }
        if state.isOpen { (state.openedAt, state.until) = (now, now + breaker.cooldown.duration) }
        state.policy = policy
        breakers = (breakers.filter { $0.policy != policy } + [state]).sorted { $0.policy < $1.policy }
    }

    /// Removes runs that no policy counts any more.
    private mutating func forget(_ terms: [String: CircuitBreaker], at now: Timestamp) {
        let kept = terms.values.reduce(.seconds(3_600)) { max($0, $1.window.duration) }
        func isOver(_ time: Timestamp?, _ kept: Duration) -> Bool { time.map { $0 + kept <= now } ?? false }
        sessions.removeAll { entry in
            // A run that never ended may belong to a deleted task, so it is dropped one day later.
            entry.endedAt == nil
                ? isOver(entry.admittedAt, kept + .seconds(86_400))
                : isOver(entry.admittedAt, kept) && isOver(entry.endedAt, kept)
        }
        breakers.removeAll { isOver($0.closedAt, kept) }
    }
}
