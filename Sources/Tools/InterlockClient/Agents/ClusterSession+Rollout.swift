import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime

extension ClusterSession {
    /// Asks the controller to do something with the rollout of the agent's newest revision.
    ///
    /// - Parameter refusal: why this rollout cannot do it; nil if it can.
    package func command(
        _ verb: RolloutCommand.Verb, _ name: String, refusal: (AgentRolloutStatus) -> String?
    ) async throws -> RolloutCommand {
        let agent = try AgentConfig(
            json: try await named(AgentConfig.kind, ObjectKey(namespace: namespace, name: name)))
        guard let rollout = agent.status.rollout else {
            throw ClientError(.conflict, "AgentConfig \(printable(name)) has no revision yet")
        }
        if let reason = refusal(rollout) { throw ClientError(.conflict, "AgentConfig \(printable(name)) \(reason)") }
        let command = RolloutCommand(verb, revision: rollout.revision, at: .systemNow())
        _ = try await client.mergePatch(
            AgentConfig.kind, namespace: namespace, name: name,
            patch: ["metadata": ["annotations": [InterlockKey.rollout: .string(command.text)]]],
            fieldManager: "kubectl-interlock")
        return command
    }

    /// The rollout when the controller has read the command; nil if it has not after five seconds.
    package func rollout(of name: String, after command: RolloutCommand) async throws -> AgentRolloutStatus? {
        for _ in 0..<50 {
            let agent = try AgentConfig(
                json: try await named(AgentConfig.kind, ObjectKey(namespace: namespace, name: name)))
            if agent.status.rollout?.command == command.text { return agent.status.rollout }
            try await Task.sleep(for: .milliseconds(100))
        }
        return nil
    }
}
