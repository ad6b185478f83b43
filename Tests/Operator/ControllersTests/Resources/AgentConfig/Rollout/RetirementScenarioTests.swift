import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@Suite("Retiring a model, with a controller", .timeLimit(.minutes(10)))
struct RetirementScenarioTests {
    @Test("a replaced model becomes unused without a further edit, and a task can delete what serves it")
    func retires() async throws {
        try await ObjectScenario.run { objects in
            let deployments = TargetKind(group: "apps", name: "Deployment")
            let agent = objects.scenario.key(objects.scenario.agent)
            try await objects.open(.agentConfig, deployments) { $0.retireUnusedAfter = .hours(3) }
            try await objects.addDeployment("server", replicas: 1)
            _ = try await objects.cluster.access.merge(
                objects.reference(ObjectScenario.deployment, "server"),
                ["metadata": ["labels": ["interlock.dev/model": "large-1"]]], into: .object)
            try await objects.cluster.edit(AgentConfig.self, agent, ["spec": ["model": "small-3"]])
            let delivered = try await objects.cluster.expectReason("Delivered", of: AgentConfig.self, agent)
            #expect(delivered.status.unused.isEmpty)
            try await objects.clock.advance(by: .seconds(3 * 3_600))
            try await objects.cluster.expect(AgentConfig.self, agent, to: "name the model") {
                $0.status.unused.contains { $0.kind == .model && $0.name == "large-1" }
            }
            var change = TaskChange.delete(deployments, "server")
            change.target = ChangeTarget(apiVersion: "apps/v1", kind: "Deployment", name: "server")
            try await objects.cluster.expectPhase(.succeeded, of: try await objects.scenario.submit([change]))
            #expect(try await objects.read(ObjectScenario.deployment, "server") == nil)
        }
    }
}
