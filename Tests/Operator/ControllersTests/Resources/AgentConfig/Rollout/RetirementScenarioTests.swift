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

    private static let deployments: TargetKind = TargetKind(group: "apps", name: "Deployment")

    private static var deletion: TaskChange {
        var change = TaskChange.delete(deployments, "server")
        change.target = ChangeTarget(apiVersion: "apps/v1", kind: "Deployment", name: "server")
        return change
    }

    /// Adds a server of the agent's model, and moves the agent to another model.
    private static func replaceModel(_ objects: ObjectScenario) async throws -> ObjectKey {
        let agent = objects.scenario.key(objects.scenario.agent)
        try await objects.addDeployment("server", replicas: 1)
        _ = try await objects.cluster.access.merge(
            objects.reference(ObjectScenario.deployment, "server"),
            ["metadata": ["labels": ["interlock.dev/model": "large-1"]]], into: .object)
        try await objects.cluster.edit(AgentConfig.self, agent, ["spec": ["model": "small-3"]])
        try await objects.cluster.expectReason("Delivered", of: AgentConfig.self, agent)
        return agent
    }

    private static func rollBack(_ agent: ObjectKey, _ objects: ObjectScenario) async throws -> AgentConfig {
        let current = try await objects.cluster.read(AgentConfig.self, agent)
        let command = RolloutCommand(
            .rollback, revision: current?.status.rollout?.revision ?? "", at: Timestamp(seconds: 1))
        try await objects.cluster.edit(
            AgentConfig.self, agent, ["metadata": ["annotations": [InterlockKey.rollout: .string(command.text)]]])
        return try await objects.cluster.expectReason("RolledBack", of: AgentConfig.self, agent)
    }

    @Test("an approval does not delete a server to which the agent was rolled back while the task waited")
    func rolledBackMeanwhile() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.agentConfig, Self.deployments) {
                $0.approvals += [ApprovalRule.make(quorum: 1, when: "plan.impact == 'Destructive'")]
            }
            let agent = try await Self.replaceModel(objects)
            let key = try await objects.scenario.submit([Self.deletion])
            let waiting = try await objects.cluster.expectPhase(.awaitingApproval, of: key)
            let digest = try #require(waiting.status.plan?.digest)
            let rolledBack = try await Self.rollBack(agent, objects)
            #expect(rolledBack.status.rollout?.message == "a user rolled it back")
            try await objects.scenario.approve(key, by: "alice", digest: digest)
            let task = try await objects.cluster.expectPhase(.denied, of: key)
            let expected = "serves model large-1, which AgentConfig devops-assistant uses"
            #expect(task.status.message?.contains(expected) == true)
            #expect(try await objects.read(ObjectScenario.deployment, "server") != nil)
        }
    }

    @Test("an agent of another namespace keeps the server, and an unproven requester does not learn its name")
    func otherNamespace() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.agentConfig, Self.deployments)
            _ = try await Self.replaceModel(objects)
            try await objects.cluster.createNamespace("legal")
            try await objects.cluster.apply(AgentConfig.make("counsel", in: "legal"))
            let key = try await objects.scenario.submit([Self.deletion])
            let task = try await objects.cluster.expectPhase(.denied, of: key)
            #expect(task.status.message?.contains("which an agent in another namespace uses") == true)
            #expect(!task.json.text().contains("counsel"))
        }
    }

    @Test("an agent that takes the model after the admission stops the write")
    func takenAfterAdmission() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.agentConfig, Self.deployments)
            _ = try await Self.replaceModel(objects)
            // The deletion follows a change that waits for its pods.
            try await objects.addDeployment("web", replicas: 2)
            var first = ObjectScenario.change(Self.deployments, "web", ["replicas": 3])
            first.name = "first"
            first.timeout = .hours(1)
            var second = Self.deletion
            second.name = "second"
            second.dependsOn = ["first"]
            let key = try await objects.scenario.submit([first, second])
            try await objects.cluster.expect(AgentTask.self, key, to: "wait for the pods") {
                $0.status.steps.first?.phase == .waiting
            }
            try await objects.cluster.apply(AgentConfig.make("latecomer", in: Scenario.namespace))
            _ = try await objects.cluster.access.merge(
                objects.reference(ObjectScenario.deployment, "web"),
                ["status": ObjectScenario.ready(3, generation: 2)], into: .status)
            let task = try await objects.cluster.expectPhase(.failed, of: key)
            #expect(task.status.message?.contains("Deployment server serves model large-1") == true)
            #expect(try await objects.read(ObjectScenario.deployment, "server") != nil)
        }
    }

    @Test("a rollback to a retired model takes place, with a warning")
    func warns() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.agentConfig, Self.deployments) { $0.retireUnusedAfter = .hours(3) }
            let agent = try await Self.replaceModel(objects)
            try await objects.clock.advance(by: .seconds(3 * 3_600))
            try await objects.cluster.expect(AgentConfig.self, agent, to: "name the model") {
                $0.status.unused.contains { $0.kind == .model }
            }
            try await objects.cluster.expectPhase(.succeeded, of: try await objects.scenario.submit([Self.deletion]))
            let rolledBack = try await Self.rollBack(agent, objects)
            #expect(rolledBack.status.rollout?.message?.contains("no server for model large-1 was found") == true)
        }
    }
}
