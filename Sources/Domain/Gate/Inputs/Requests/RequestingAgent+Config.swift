import InterlockAPI
import JSON
import KubeCore

extension RequestingAgent {
    /// The agent as admitted. If the current spec revokes permissions, that takes effect immediately.
    package init(_ config: AgentConfig, admitted: AgentConfigSpec) {
        // A higher risk class takes effect only when its rollout is complete.
        let released = config.status.hasNoRelease ? .advisory : config.status.rollout?.riskClass
        let riskClass = min(admitted.riskClass, released ?? admitted.riskClass)
        self.init(
            name: config.metadata.name, riskClass: riskClass,
            isEnabled: admitted.enabled && config.spec.enabled, users: Self.users(admitted, config.spec),
            owners: Self.owners(admitted, config.spec), labels: config.metadata.labels, spec: admitted.json)
        breakers = config.status.regressionBreakers
    }

    /// Whether the agent's first `users` list is still pending admission. Until then, it excludes other users but
    /// grants nothing.
    package var hasUnadmittedUsers: Bool {
        guard users != nil, let spec else { return false }
        return spec["users"]?.arrayValue?.isEmpty ?? true
    }

    /// Nil if any person may act as the agent.
    private static func users(_ admitted: AgentConfigSpec, _ current: AgentConfigSpec) -> [String]? {
        switch (admitted.users.isEmpty, current.users.isEmpty) {
        case (true, true): nil
        case (false, true): admitted.users
        case (true, false): current.users
        case (false, false): admitted.users.filter(Set(current.users).contains)
        }
    }

    private static func owners(_ admitted: AgentConfigSpec, _ current: AgentConfigSpec) -> [String] {
        let names = [admitted.owner.onCall, current.owner.onCall].compactMap(\.self)
        return names.first == names.last ? Array(names.prefix(1)) : names
    }
}

extension AgentConfigStatus {
    /// Whether no revision of the agent has passed its evaluations yet. Such an agent may not change anything.
    package var hasNoRelease: Bool {
        guard let rollout else { return revision == nil && conditions[ConditionType.reconciling]?.status == .yes }
        return rollout.riskClass == nil && rollout.phase != .completed && rollout.shares.isEmpty
    }
}
