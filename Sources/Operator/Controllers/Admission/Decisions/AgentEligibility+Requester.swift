import Gate
import InterlockAPI
import KubeCore
import Planning

extension AgentEligibility {
    /// Whether the requester of a task may act as this agent. An agent must be in the admitted `spec.users`; without
    /// that list, people may act as the agent, and so may an unknown requester that the task does not name as an agent.
    func requested(by provenance: Provenance, agentGroups: [String]) -> AgentEligibility {
        guard case .known(let agent) = self else { return self }
        guard let requester = provenance.requester else {
            guard agent.users != nil || provenance.claim?.isAgent(among: agentGroups) == true else { return self }
            switch provenance.trust {
            case .none(let reason):
                return .waiting("waiting until Interlock can verify who created this task: \(reason)")
            case .apiServer: return .denied(UnprovenRequester.message)
            case .unverified: return self
            }
        }
        let isAgent: Bool = Provenance.Claim(user: requester, groups: provenance.requesterGroups ?? [])
            .isAgent(among: agentGroups)
        guard isAgent, agent.users == nil || agent.hasUnadmittedUsers else { return self }
        if agent.users?.contains(requester) == true {
            return .waiting("waiting until the edit of AgentConfig \(agent.name) that lists \(requester) is admitted")
        }
        return .denied(
            """
            \(requester) is an agent, and AgentConfig \(agent.name) does not list it; add it to spec.users, because an \
            agent cannot act as another agent unless it is listed
            """)
    }
}

/// The API server records the requester only when a task is created, so no later event can prove it.
enum UnprovenRequester {
    static let message = """
        Interlock cannot verify who created this task, because it was created before the current admission policies \
        were in force; delete it, then create the task again
        """
}
