import InterlockAPI
import KubeCore

extension PolicySet {
    /// Whether any policy asks for the deletion of ended tasks.
    package var deletesEndedTasks: Bool { policies.contains { $0.keepsEndedTasks != nil } }

    /// How long an ended task is kept, and the policy that sets that time; nil if it is kept permanently.
    ///
    /// A deletion cannot be undone. The longest time among all policies that may match therefore applies, and at least
    /// one policy must certainly match all changes of the task.
    ///
    /// - Parameter request: who asked. It has no agent if the AgentConfig is gone, and its changes do not count.
    package func retention(
        of task: AgentTaskSpec, requestedAs request: ChangeRequest
    ) -> (policy: String, time: DurationString)? {
        var longest: (policy: String, time: DurationString)?
        var isAskedFor = false
        for policy in policies {
            // A policy that cannot be read may keep the task for any time.
            guard let spec = policy.spec else { return nil }
            guard let time = policy.keepsEndedTasks else { continue }
            let answer = spec.answer(forEnded: task, requestedAs: request)
            guard answer != .no else { continue }
            if answer == .surely, policy.problems.isEmpty { isAskedFor = true }
            if longest.map({ $0.time < time }) ?? true { longest = (policy.name, time) }
        }
        return isAskedFor ? longest : nil
    }
}

extension CompiledPolicy {
    fileprivate var keepsEndedTasks: DurationString? { enforcement == .enforce ? spec?.retention?.endedTasks : nil }
}

extension GuardPolicySpec {
    /// Whether only a plan shows what the policy matches. An ended task is not planned again.
    package var matchesByContent: Bool { match.objectSelector != nil || !matchConditions.isEmpty }

    fileprivate func answer(forEnded task: AgentTaskSpec, requestedAs request: ChangeRequest) -> MatchAnswer {
        var people = match
        var agent = MatchAnswer.surely
        if let agents = match.agents, request.agent == nil {
            people.agents = nil
            let isNamed = agents.names.isEmpty || agents.names.matchesName(task.agent)
            agent = !isNamed ? .no : agents.riskClasses.isEmpty ? .surely : .possibly
        }
        return min(
            people.answer(for: request), agent, match.answer(forAllOf: task.changes),
            matchesByContent ? .possibly : .surely)
    }
}

extension PolicyMatch {
    /// By kinds and operations; `possibly` if only some of the changes match.
    fileprivate func answer(forAllOf changes: [TaskChange]) -> MatchAnswer {
        if kinds.isEmpty, operations.isEmpty { return .surely }
        let matching = changes.count { change in
            (kinds.isEmpty || kinds.contains(change.target.kind))
                && (operations.isEmpty || operations.contains(change.operation))
        }
        return matching == 0 ? .no : matching == changes.count ? .surely : .possibly
    }
}
