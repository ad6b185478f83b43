import InterlockAPI
import InterlockTestKit
import KubeCore
import Testing

@testable import Controllers

@Suite("A release with a missing value", .timeLimit(.minutes(10)))
struct MissingValueTests {
    /// A canary with prompt v2, beside a stable revision without data.
    private func canary(errors: Double) async throws -> ReleaseBench {
        var rollout = ReleaseBench.canary()
        rollout.analysis?.metrics[0].noWorseThan = Percentage(FixedDecimal(10))
        let bench = try await ReleaseBench(.advisory, rollout: rollout)
        bench.withoutData = ["v1"]
        bench.errors["v2"] = errors
        try await bench.edit { $0.text = "v2" }
        return bench
    }

    @Test("a canary above its absolute limit is rolled back, although the stable revision has no data")
    func absoluteLimit() async throws {
        let bench = try await canary(errors: 2)
        try await bench.pass(minutes: 3)
        #expect(bench.rollout.phase == .rolledBack && bench.newPrompts == ["v1"])
    }

    @Test("a canary that cannot be judged is not promoted, and is rolled back after an hour")
    func timeout() async throws {
        let bench = try await canary(errors: 0)
        try await bench.pass(minutes: 50)
        #expect(bench.newPrompts == ["v1", "v2"])
        try bench.restart()
        try await bench.pass(minutes: 15)
        #expect(bench.rollout.phase == .rolledBack && bench.newPrompts == ["v1"])
    }

    @Test("an edit of a flag keeps the step of the canary")
    func flag() async throws {
        var rollout = ReleaseBench.canary()
        rollout.steps += [.weight(50), .pause(.minutes(60))]
        let bench = try await ReleaseBench(.advisory, rollout: rollout)
        try await bench.edit { $0.text = "v2" }
        try await bench.pass(minutes: 20)
        try await bench.edit { $0.setFlag(50) }
        let share = try #require(bench.rollout.shares.last)
        #expect(bench.rollout.step == 3 && share.weight == 50 && share.canary == bench.agent.status.revision)
    }

    @Test("a new agent changes nothing before it has passed its evaluation")
    func newAgent() async throws {
        try await Scenario.run { scenario in
            try await scenario.policy {
                var evaluation = RequiredEvaluation()
                evaluation.suite = "safety"
                evaluation.minScore = FixedDecimal(1)
                var signer = Signer()
                (signer.principal, signer.publicKey) = ("ci", EvaluationScenarioTests.publicKey)
                evaluation.signers = [signer]
                $0.evaluations = [evaluation]
            }
            try await scenario.cluster.apply(AgentConfig.make("untested", in: Scenario.namespace))
            let key = try await scenario.submit([.scale("h100", to: 3)]) { $0.spec.agent = "untested" }
            let task = try await scenario.cluster.expect(AgentTask.self, key, to: "wait for the release") {
                $0.status.message?.contains("has no released revision") == true
            }
            #expect(task.status.admission == nil)
        }
    }
}
