import ClusterAccess
import InterlockAPI
import JSON
import KubeCore

extension ClusterSession {
    /// Why a rollback of the agent may leave its sessions without a server.
    ///
    /// It throws nothing, because a missing permission must not prevent a rollback.
    package func retirementWarning(forRollbackOf name: String) async -> String? {
        guard let json = try? await named(AgentConfig.kind, ObjectKey(namespace: namespace, name: name)),
            let agent = try? AgentConfig(json: json), let rollout = agent.status.rollout,
            rollout.phase == .completed, let previous = rollout.previous,
            let map = try? await named(.configMap, ObjectKey(namespace: namespace, name: previous.name)),
            let text = map[path: "data", "config.json"]?.stringValue,
            let earlier = try? AgentConfigSpec(json: JSONValue(parsing: text))
        else { return nil }
        guard let servers = await APIClusterClient(client).servers(in: namespace) else { return nil }
        return agent.retirementWarning(forRollbackTo: earlier, servers: servers)
    }
}
