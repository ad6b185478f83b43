import Gate
import InterlockAPI
import KubeCore

extension GuardedObject {
    /// Other users who changed the pending edit.
    var coEditors: [String] {
        guard kind != AgentTask.kind else { return [] }
        let listed = metadata.annotations[InterlockKey.alsoChangedBy].map(StampedGroups.groups) ?? []
        guard approvals?.proof?.syncAccount != nil else { return listed }
        // A sync account leaves the annotations of the edit before it.
        let stamped = metadata.annotations[InterlockKey.changedGeneration].flatMap { Int($0) } ?? 0
        guard stamped > admittedBy?.generation ?? 0, let last = metadata.annotations[InterlockKey.changedBy] else {
            return []
        }
        return (listed + [last]).filter { $0 != "*" && $0 != requester }
    }
}

extension AgentConfig {
    /// The agent's owners and users, who cannot approve its tasks.
    var involvedInTasks: [InvolvedPerson] {
        guard let admitted = status.admitted else { return [] }
        let agent = RequestingAgent(self, admitted: admitted)
        return agent.owners.map { InvolvedPerson(name: $0, part: .owner(agent: agent.name)) }
            + (agent.users ?? []).map { InvolvedPerson(name: $0, part: .user(agent: agent.name)) }
    }

    /// Users who act as the agent cannot approve a change of it.
    var involvedInEdit: [InvolvedPerson] {
        let users = spec.users + (status.admitted?.users ?? [])
        return Set(users).sorted().map { InvolvedPerson(name: $0, part: .user(agent: metadata.name)) }
    }
}
