import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Synchronization
import Testing

@testable import Controllers

@Suite("Evaluations before the first session, with a controller", .timeLimit(.minutes(10)))
struct EvaluationScenarioTests {
    private static let job: JSONObject = [
        "template": ["spec": ["containers": [["name": "main", "image": "registry.example.com/contract-tests:4"]]]]
    ]

    private func require(_ objects: ObjectScenario, _ edit: (inout RequiredEvaluation) -> Void) async throws {
        var evaluation = RequiredEvaluation()
        evaluation.suite = "safety"
        evaluation.minScore = FixedDecimal(millionths: 900_000)
        edit(&evaluation)
        try await objects.scenario.policy { [evaluation] in $0.evaluations = [evaluation] }
    }

    private func stable(_ objects: ObjectScenario, _ agent: ObjectKey) async throws -> String? {
        try await objects.read(.configMap, "\(agent.name)-agent")?[path: "data", "stable"]?.stringValue
    }

    private func edit(_ objects: ObjectScenario, _ agent: ObjectKey, _ prompt: String) async throws {
        try await objects.cluster.edit(AgentConfig.self, agent, ["spec": ["prompt": ["text": .string(prompt)]]])
    }

    @Test("a Job evaluates the revision, and its score decides", arguments: ["accuracy 0.95", "accuracy 0.5", "done"])
    func job(_ message: String) async throws {
        try await ObjectScenario.run { objects in
            let agent = objects.scenario.key(objects.scenario.agent)
            let first = try #require(try await stable(objects, agent))
            try await require(objects) { $0.job = Self.job }
            try await edit(objects, agent, "Be careful.")
            let waiting = try await objects.cluster.expectReason("Evaluating", of: AgentConfig.self, agent)
            #expect(try await stable(objects, agent) == first)
            let job = try await objects.cluster.expectAny(.job, "the Job") { _ in true }
            let variables = job[path: "spec", "template", "spec", "containers"]?[0]?["env"]
            let revision = try #require(waiting.status.rollout?.revision)
            #expect(variables == [["name": "INTERLOCK_REVISION", "value": .string(revision)]])
            #expect(job[path: "metadata", "ownerReferences"]?[0]?["uid"]?.stringValue == waiting.metadata.uid)
            #expect(try await objects.read(.configMap, revision) != nil, "the Job can read the revision")

            try await JobScenarioTests.end(objects, "Complete", exitCode: 0, message)
            let isGood = message.hasSuffix("0.95")
            let ended = try await objects.cluster.expectReason(
                isGood ? "Delivered" : "RolledBack", of: AgentConfig.self, agent)
            #expect(try await stable(objects, agent) == (isGood ? revision : first))
            let reason = isGood ? "" : message == "done" ? "wrote no score" : "the score 0.50 is below 0.90"
            #expect(isGood || ended.status.message?.contains(reason) == true, "\(ended.status.message ?? "")")
        }
    }

    @Test("a status that cannot be written at once starts no second Job")
    func once() async throws {
        try await Scenario.withCluster { scenario in
            let objects = ObjectScenario(scenario: scenario, clock: LeapingClock(factor: 20))
            let agent = scenario.key(scenario.agent)
            try await objects.withController {
                try await scenario.setUp()
                try await require(objects) { $0.job = Self.job }
            }
            // A second of the clock passes before each new attempt.
            let failures = Mutex(0)
            let access = FaultyAccess(scenario.cluster.controller.access) { moment, call in
                guard moment == .before, case .merge(let reference, .status) = call, reference.key == agent else {
                    return
                }
                let fails = failures.withLock { count in
                    count += 1
                    return (2...4).contains(count)
                }
                if fails { throw Status(code: 500, reason: "InternalError", message: "the disk is full") }
            }
            try await objects.withController(access: access) {
                try await edit(objects, agent, "Be careful.")
                _ = try await objects.cluster.expectAny(.job, "the Job") { _ in true }
                try await JobScenarioTests.end(objects, "Complete", exitCode: 0, "0.95")
                try await objects.cluster.expectReason("Delivered", of: AgentConfig.self, agent)
                #expect(try await objects.cluster.access.list(.job, in: Scenario.namespace, labelled: nil).count == 1)
            }
        }
    }

    @Test("without a signed result, no session gets the revision, and an invalid one does not count")
    func signed() async throws {
        try await ObjectScenario.run { objects in
            let agent = objects.scenario.key(objects.scenario.agent)
            let first = try #require(try await stable(objects, agent))
            let before = try await objects.cluster.read(AgentConfig.self, agent)?.spec.prompt
            var signer = Signer()
            (signer.principal, signer.publicKey) = ("ci", Self.publicKey)
            try await require(objects) { [signer] in $0.signers = [signer] }
            try await edit(objects, agent, "Be careful.")
            _ = try await objects.cluster.expect(AgentConfig.self, agent, to: "wait for a result") {
                $0.status.message?.contains("waiting for a signed result for sha256:") == true
            }
            try await objects.cluster.edit(
                AgentConfig.self, agent,
                ["metadata": ["annotations": [.init(InterlockKey.evaluationPrefix + "safety"): "0.99"]]])
            _ = try await objects.cluster.expect(AgentConfig.self, agent, to: "refuse the result") {
                $0.status.message?.contains("is not a signed result") == true
            }
            #expect(try await stable(objects, agent) == first)
            // The earlier configuration needs no new result.
            try await objects.cluster.edit(AgentConfig.self, agent, ["spec": ["prompt": before?.json ?? .null]])
            _ = try await objects.cluster.expectReason("Delivered", of: AgentConfig.self, agent)
            #expect(try await stable(objects, agent) == first)
        }
    }

    @Test("an agent's tasks have a higher risk class only after its evaluations")
    func higherClass() async throws {
        try await ObjectScenario.run { objects in
            let key = objects.scenario.key(objects.scenario.agent)
            try await require(objects) {
                $0.job = Self.job
                $0.riskClasses = [.autonomous]
            }
            func riskClass(_ agent: AgentConfig) -> RiskClass { RequestingAgent(agent, admitted: agent.spec).riskClass }
            try await objects.cluster.edit(AgentConfig.self, key, ["spec": ["riskClass": "Autonomous"]])
            let waiting = try await objects.cluster.expectReason("Evaluating", of: AgentConfig.self, key)
            #expect(riskClass(waiting) == .changeMaking)
            _ = try await objects.cluster.expectAny(.job, "the Job") { _ in true }
            try await JobScenarioTests.end(objects, "Complete", exitCode: 0, "0.95")
            let delivered = try await objects.cluster.expectReason("Delivered", of: AgentConfig.self, key)
            #expect(riskClass(delivered) == .autonomous)
        }
    }

    static let publicKey =
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHg3zSAzIvlo8gkW3IwmEQVKCGAPUKXnzzUYV8o6YQ3P"
}
