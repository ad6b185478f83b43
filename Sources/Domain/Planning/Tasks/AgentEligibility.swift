import Gate
import InterlockAPI
import KubeCore

/// Whether the agent that a task names may act now.
package enum AgentEligibility: Sendable, Hashable {
    case known(RequestingAgent)
    case waiting(String)
    case denied(String)

    /// - Parameter config: the AgentConfig of that name in the task's namespace; nil if there is none.
    package init(name: String, namespace: String, config: Result<AgentConfig, DecodingFailure>?) {
        switch config {
        case nil:
            self = .denied(
                "AgentConfig \(name) does not exist in namespace \(namespace); create it, or set spec.agent to an existing agent"
            )
        case .failure(let failure)?:
            self = .denied("AgentConfig \(name) cannot be read: \(failure)")
        case .success(let config)?:
            guard let admitted = config.status.admitted else {
                self = Self.unadmitted(config)
                return
            }
            let agent = RequestingAgent(config, admitted: admitted)
            if agent.isEnabled, config.status.hasNoRelease {
                self = Self.unreleased(config)
                return
            }
            self =
                agent.isEnabled
                ? .known(agent)
                : .denied("agent \(name) is disabled; set spec.enabled of its AgentConfig to true")
        }
    }

    /// Nil unless it may act.
    package var known: RequestingAgent? {
        if case .known(let agent) = self { agent } else { nil }
    }

    package var isDenied: Bool {
        if case .denied = self { return true }
        return false
    }

    private static func unreleased(_ config: AgentConfig) -> AgentEligibility {
        let rollout = config.status.rollout
        let message =
            "agent \(config.metadata.name) is not allowed to make changes, because it has no released revision"
            + (rollout?.message.map { ": \($0)" } ?? " yet")
        return rollout?.phase == .rolledBack ? .denied(message) : .waiting(message)
    }

    private static func unadmitted(_ config: AgentConfig) -> AgentEligibility {
        let name = config.metadata.name
        guard config.status.observedGeneration >= 1 else {
            return .waiting("AgentConfig \(name) has not been reconciled yet")
        }
        let message = "AgentConfig \(name) is not admitted: \(config.status.message ?? "its admission is pending")"
        let isReconciling = config.status.conditions[ConditionType.reconciling]?.status == .yes
        return isReconciling ? .waiting(message) : .denied(message)
    }
}
