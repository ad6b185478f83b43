import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime

extension AgentRolloutStatus {
    /// Where the rollout stands. A retry begins the same revision again, so the time of its beginning is part of it.
    package var place: String { "\(revision) \(startedAt?.description ?? "") \(step) \(phase.rawValue)" }
}

extension AgentConfig {
    /// Whether somebody gave a command that the controller has not read.
    package var hasUnreadCommand: Bool {
        metadata.annotations[InterlockKey.rollout].flatMap(RolloutCommand.init).map {
            $0.text != status.rollout?.command
        } ?? false
    }

    /// Why a command must not be written that somebody gave for the rollout at `place`; nil if it may.
    func refusal(of verb: RolloutCommand.Verb, at place: String) -> String? {
        guard let rollout = status.rollout, rollout.place == place else {
            return "its rollout has progressed since it was shown"
        }
        // A second promotion would end the pause after this one, and either would replace a rollback.
        if verb != .rollback, hasUnreadCommand { return "the controller has not processed a previous command yet" }
        return switch (verb, rollout.phase) {
        case (.promote, .progressing), (.promote, .paused), (.retry, .rolledBack): nil
        case (.promote, _): "it has no rollout in progress"
        case (.retry, _): "it was not rolled back"
        case (.rollback, _): rollout.phase == .rolledBack ? "it was already rolled back" : nil
        }
    }
}

extension ClusterSession {
    /// Gives a command only if the rollout still stands where the user saw it, and waits a moment for the controller.
    package func command(_ verb: RolloutCommand.Verb, _ name: String, at place: String) async throws {
        let command = try await write(verb, name, at: place)
        guard let rollout = try await rollout(of: name, after: command), verb == .rollback, rollout.phase != .rolledBack
        else { return }
        throw ClientError(.conflict, printable("AgentConfig \(name) \(rollout.message ?? "was not rolled back")"))
    }

    private func write(_ verb: RolloutCommand.Verb, _ name: String, at place: String) async throws -> RolloutCommand {
        // Each measurement changes the agent's version, too.
        for _ in 0..<5 {
            let agent = try AgentConfig(
                json: try await named(AgentConfig.kind, ObjectKey(namespace: namespace, name: name)))
            if let reason = agent.refusal(of: verb, at: place) {
                throw ClientError(.conflict, "no command was sent to AgentConfig \(printable(name)): \(reason)")
            }
            let command = RolloutCommand(verb, revision: agent.status.rollout?.revision ?? "", at: .systemNow())
            let metadata: JSONValue = [
                "resourceVersion": .string(agent.metadata.resourceVersion),
                "annotations": [InterlockKey.rollout: .string(command.text)],
            ]
            do throws(APIError) {
                _ = try await client.mergePatch(
                    AgentConfig.kind, namespace: namespace, name: name, patch: ["metadata": metadata],
                    fieldManager: "kubectl-interlock")
                return command
            } catch {
                guard error.isConflict else { throw error }
            }
        }
        throw ClientError(
            .conflict, "no command was sent to AgentConfig \(printable(name)): it keeps changing; try again")
    }
}
