import InterlockAPI
import KubeCore

/// What an agent's status tells about its release, for people who may not read the ConfigMaps of the revisions.
package struct ReleaseOutline: Sendable {
    /// Nil while a halt keeps the admitted revision back, and the status has no other spec for the one that is released.
    package let newest: AgentConfigSpec?
    /// What the sessions have until the newest revision is complete. After that, the revision that it replaced.
    package let stable: AgentConfigSpec?
    /// The steps and metrics that the controller follows. Nil if all sessions change at once.
    package let plan: AgentRollout?
    private let known: [AgentRevision]

    package init(_ agent: AgentConfig) {
        let stable = agent.status.earlier.map { AgentRevision($0, of: agent.key) }
        known = [agent.status.admitted.map { AgentRevision($0, of: agent.key) }, stable].compactMap(\.self)
        let newest = known.first { $0.name == agent.status.rollout?.revision }
        self.newest = newest?.spec
        self.stable = stable?.spec
        plan = newest.flatMap { $0.rollout(replacing: stable, guards: agent.status.rollout?.guards ?? []) }
    }

    package func spec(ofRevision name: String) -> AgentConfigSpec? { known.first { $0.name == name }?.spec }
}

extension AgentRevision {
    /// Nil if all sessions change at once.
    package func rollout(replacing stable: AgentRevision?, guards: [AgentRollout]) -> AgentRollout? {
        guard let stable, stable.content != content else { return nil }
        return AgentRollout(strictestOf: ([stable.spec.rollout] + guards + [spec.rollout]).compactMap(\.self))
    }
}
