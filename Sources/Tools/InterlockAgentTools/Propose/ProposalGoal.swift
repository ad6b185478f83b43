import Controllers
import InterlockAPI
import InterlockClient
import JSON
import KubeCore

/// What a model works on: an objective, or a task that has one and no changes yet.
package struct ProposalGoal {
    let objective: String
    package let agent: String
    /// Whose limits apply to the proposal, too.
    private let task: AgentTask?

    package init(objective: String, agent: String) {
        (self.objective, self.agent, task) = (objective, agent, nil)
    }

    package init(_ task: AgentTask) throws {
        guard task.spec.changes.isEmpty else {
            throw ClientError(
                .conflict,
                "\(printable(task.metadata.name)) already has changes; \(Invocation.command("why")) shows its state")
        }
        objective = "\(task.spec.objective) (\(task.spec.justification))"
        agent = task.spec.agent
        self.task = task
    }

    /// The task that asks for the proposed changes: for a task, with all else that it says, and a name that belongs to it.
    package func request(_ proposal: RequestedTask) -> RequestedTask {
        guard let task else { return proposal }
        var request = proposal
        let proposed = proposal.json["spec"]?.objectValue ?? [:]
        var spec = task.spec.json.objectValue ?? [:]
        spec["changes"] = proposed["changes"]
        spec["lease"] = spec["lease"] ?? proposed["lease"]
        let reason = proposed["justification"]?.stringValue ?? ""
        spec["justification"] = .string(String("\(task.spec.justification). \(reason)".prefix(4_096)))
        request.json["spec"] = .object(spec)
        request.json["metadata"] = [
            "name": .string(ProposedTask.name(for: task.metadata.name)),
            "namespace": .string(task.metadata.namespace),
        ]
        return request
    }
}
