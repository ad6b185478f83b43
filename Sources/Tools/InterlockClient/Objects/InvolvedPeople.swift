import Gate
import InterlockAPI
import KubeCore

extension GuardedObject {
    /// Other users who changed the pending edit.
    var coEditors: [String] {
        kind == AgentTask.kind ? [] : metadata.annotations[InterlockKey.alsoChangedBy].map(StampedGroups.groups) ?? []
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
