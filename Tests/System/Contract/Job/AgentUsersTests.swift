import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

extension ContractSuite {
    @Suite("The users of an agent")
    struct AgentUsers {
        @Test("an agent that an edit names as the first user can act only after the edit is admitted")
        func firstUser() async throws {
            try await ControllerSandbox.open { place in
                let config = place.sandbox.key("shadow")
                try await place.cluster.apply(AgentConfig.make(config.name, in: config.namespace))
                try await place.cluster.expectReason("Delivered", of: AgentConfig.self, config)
                try await place.policy { spec in
                    spec.match.kinds = [.agentConfig]
                    spec.approvals = [.make(quorum: 1, when: "true")]
                }
                try await place.edit(AgentConfig.kind, config, ["spec": ["users": ["agent-bot"]]], by: "carol")
                try await place.cluster.expectReason("AwaitingApproval", of: AgentConfig.self, config)

                let key = try await place.submit([.scale("h100", to: 3)]) { $0.spec.agent = config.name }
                try await eventually("the task to wait for the edit") {
                    try await place.cluster.read(AgentTask.self, key)?.status.message
                        == "waits until the edit of AgentConfig shadow that lists agent-bot is admitted"
                }
                #expect(try await place.admittedReplicas() == 2)

                try await place.policy { _ in }
                try await place.cluster.expectPhase(.succeeded, of: key)
                #expect(try await place.admittedReplicas() == 3)
            }
        }
    }
}
