import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning
import Providers

/// Counts the tasks and regressions of an agent, and makes the agent wait where a policy's `autonomy` limits them.
struct AgentAutonomy: Sendable {
    let context: ControllerContext
    let lock: AdmissionLock

    /// Counts a task before it is admitted. The caller holds the admission lock.
    ///
    /// - Parameter task: with the status of the session that begins.
    /// - Returns: why the agent has to wait; the task is then not counted.
    func begin(_ task: AgentTask, under terms: [AutonomyTerms], at now: Timestamp) async throws -> AutonomyHold? {
        guard !terms.isEmpty, let session = task.status.session?.id else { return nil }
        let key = context.cluster.agentKey(of: task)
        let counting = terms.filter(\.countsEarlierRuns).map(\.policy)
        // Earlier runs are recorded in the agent's status. The cache may not show the latest one yet, so read the agent
        // from the API server when a limit counts them.
        guard let agent = counting.isEmpty ? context.cluster.agents.store[key]?.value : try await liveAgent(key) else {
            throw ControllerError.outdatedRead("AgentConfig \(key)")
        }
        if let hold = hold(of: task, by: agent, under: terms, at: now) { return hold }
        guard !counting.isEmpty else { return nil }
        var next = agent.status
        next.begin(session, of: task.metadata.name, countedBy: counting, breakers: breakers, at: now)
        guard try await context.write(next, of: agent) != .outdated else {
            throw ControllerError.outdatedRead("AgentConfig \(key)")
        }
        return nil
    }

    /// Why the task would be held, based on the cache. Unlike `begin`, this does not count the task.
    func foreseenHold(of task: AgentTask, under terms: [AutonomyTerms], at now: Timestamp) -> AutonomyHold? {
        let key = context.cluster.agentKey(of: task)
        return context.cluster.agents.store[key]?.value.flatMap { hold(of: task, by: $0, under: terms, at: now) }
    }

    private func hold(of task: AgentTask, by agent: AgentConfig, under terms: [AutonomyTerms], at now: Timestamp)
        -> AutonomyHold?
    {
        let inProgress = lock.assumed.applyingTasks(of: agent.key, besides: task.metadata.uid)
        let activity = AgentActivity(
            of: agent, inProgress: max(0, inProgress - drainsUndone(by: task)),
            besides: task.status.session?.id ?? "")
        return terms.lazy.compactMap { $0.hold(on: activity, at: now) }.first
    }

    /// The agent's other tasks that only wait for a drain which this task would cancel.
    private func drainsUndone(by task: AgentTask) -> Int {
        let (cluster, namespace) = (context.cluster, task.metadata.namespace)
        let running = Set(cluster.applyingTasks(of: cluster.agentKey(of: task)).map(\.uid))
        let waiting = task.spec.changes.compactMap { change -> String? in
            guard let pool = cluster.pools.store[ObjectKey(namespace: namespace, name: change.target.name)]?.value,
                GuardedSnapshot(pool).isDrainUndone(by: change)
            else { return nil }
            return pool.status.admittedBy?.taskUID
        }
        return running.intersection(waiting).subtracting([task.metadata.uid]).count
    }

    /// Records how an admitted task ended. This is written before the task's own status, so that an agent cannot hide
    /// failures by deleting its tasks.
    func end(_ task: AgentTask, hasFailed: Bool, at now: Timestamp) async throws {
        let key = context.cluster.agentKey(of: task)
        let breakers = breakers
        guard let session = task.status.session?.id, breakers.values.contains(where: { $0.failedTasks != nil }) else {
            return
        }
        // Retry on conflicts, because the agent's own reconciler writes the same status.
        for _ in 0..<5 {
            guard let agent = try await liveAgent(key) else { return }
            var next = agent.status
            next.end(session, hasFailed: hasFailed, breakers: breakers, at: now)
            guard next != agent.status else { return }
            markBreakers(of: agent, &next, at: now)
            guard try await context.write(next, of: agent) != .outdated else { continue }
            if let opened = next.breakers.first(where: { $0.isOpen && $0.openedAt == now }) {
                context.record(
                    agent, reason: EventReason.circuitBreakerOpen, action: "Count",
                    note: Self.message(on: [opened]) ?? "",
                    isWarning: true)
            }
            return
        }
        throw ControllerError.outdatedRead("AgentConfig \(key)")
    }

    /// - Returns: the regression as it is stored; nil if it was counted before.
    func count(_ regression: Regression, of key: ObjectKey) async throws -> Regression? {
        for _ in 0..<5 {
            guard let agent = try await liveAgent(key) else {
                context.orphanedRegressions.add(regression, of: key.name)
                return regression
            }
            var next: AgentConfigStatus = agent.status
            guard let stored = next.add(regression, breakers: breakers) else { return nil }
            markBreakers(of: agent, &next, at: regression.at)
            guard try await context.write(next, of: agent) != .outdated else { continue }
            if let note = stored.breakers.restriction(under: breakers, at: regression.at) {
                context.record(
                    agent, reason: EventReason.circuitBreakerOpen, action: "Count", note: note, isWarning: true)
            }
            return stored
        }
        throw ControllerError.outdatedRead("AgentConfig \(key)")
    }

    /// Resets the circuit breakers whose policy no longer defines one, and ends the cooldown after regressions.
    func resetBreakers(of agent: AgentConfig, _ status: inout AgentConfigStatus) {
        let (terms, now) = (breakers, context.now())
        let removed = status.breakers.indices.filter {
            status.breakers[$0].isOpen && terms[status.breakers[$0].policy]?.failedTasks == nil
        }
        guard !removed.isEmpty || !status.regressions.isEmpty else { return }
        for index in removed { status.breakers[index].closedAt = now }
        markBreakers(of: agent, &status, at: now)
    }

    private func markBreakers(of agent: AgentConfig, _ status: inout AgentConfigStatus, at now: Timestamp) {
        let tasks: String? = Self.message(on: status.breakers)
        let messages: [String] = [tasks, status.regressionBreakers.restriction(under: breakers, at: now)]
            .compactMap(\.self)
        status.conditions.mark(
            ConditionType.circuitBreakerOpen,
            reason: tasks == nil ? ConditionReason.regressions : ConditionReason.tasksFail,
            message: messages.isEmpty ? nil : messages.joined(separator: "; "),
            generation: agent.metadata.generation, at: now)
    }

    private static func message(on breakers: [OpenBreaker]) -> String? {
        let open = breakers.filter(\.isOpen)
        guard let end = open.compactMap(\.until).max() else { return nil }
        return """
            the agent's tasks keep failing: policy \(open.map(\.policy).joined(separator: ", ")) admits no task until \
            \(end), and then one at a time until one succeeds
            """
    }

    /// The circuit breakers of enforced policies, by policy.
    private var breakers: [String: CircuitBreaker] {
        var breakers: [String: CircuitBreaker] = [:]
        for policy in context.cluster.policySetNow.policies where policy.enforcement == .enforce {
            breakers[policy.name] = policy.spec?.autonomy?.circuitBreaker
        }
        return breakers
    }

    private func liveAgent(_ key: ObjectKey) async throws -> AgentConfig? {
        try await context.client.get(ResourceReference(kind: AgentConfig.kind, key: key)).map {
            try AgentConfig(json: $0)
        }
    }
}

extension [OpenBreaker] {
    fileprivate func restriction(under terms: [String: CircuitBreaker], at now: Timestamp) -> String? {
        longest(under: terms, at: now).map {
            "workloads began to fail after the agent's writes: until \($0.until), policy \($0.policy) requires approval for its writes, except reverts of its own changes"
        }
    }
}
