import InterlockAPI
import KubeCore
import Providers

/// The configurations that an agent's sessions use or are about to use. `status.unused` is ignored, because it can be
/// minutes old.
struct AgentUse: Sendable {
    /// Includes an edit that is not admitted, because it can be admitted at any moment.
    let specs: [AgentConfigSpec]
    /// Further revisions, whose configurations only their ConfigMaps contain.
    let revisions: [String]

    /// - Parameter grace: how long a session may keep a revision after the last new session got it.
    init(of agent: AgentConfig, grace: Duration, at now: Timestamp) {
        var specs: [AgentConfigSpec] = [agent.spec]
        var names: Set<String> = Self.revisionsInUse(by: agent, grace: grace, at: now)
        if let earlier = agent.status.earlier {
            let isNamed: Bool = names.remove(AgentRevision(earlier, of: agent.key).name) != nil
            // The previous spec is the stable revision until a rollout completes, and again after a rollback.
            if isNamed || agent.status.rollout?.phase != .completed { specs.append(earlier) }
        }
        if let admitted = agent.status.admitted {
            names.remove(AgentRevision(admitted, of: agent.key).name)
            specs.append(admitted)
        }
        self.specs = specs
        revisions = names.filter { !$0.isEmpty }.sorted()
    }

    private static func revisionsInUse(by agent: AgentConfig, grace: Duration, at now: Timestamp) -> Set<String> {
        guard let rollout = agent.status.rollout else { return [] }
        var names: Set<String> = []
        for (index, share) in rollout.shares.enumerated() {
            if index + 1 < rollout.shares.count, let end = rollout.shares[index + 1].from, end + grace <= now {
                continue
            }
            names.insert(share.stable)
            if let canary = share.canary { names.insert(canary) }
        }
        names.subtract(rollout.rolledBack)
        names.insert(rollout.revision)
        // The sessions get the previous revision before the status shows the rollback.
        if let text = agent.metadata.annotations[InterlockKey.rollout], text != rollout.command,
            let command = RolloutCommand(text), command.verb == .rollback, let previous = rollout.previous
        {
            names.insert(previous.name)
        }
        return names
    }
}
