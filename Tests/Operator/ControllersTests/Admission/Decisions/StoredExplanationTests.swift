import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import Controllers

@Suite("The explanation in a status", .timeLimit(.minutes(10)))
struct StoredExplanationTests {
    private func rule(message: String?) -> ApprovalRule {
        var rule = ApprovalRule()
        (rule.name, rule.when, rule.quorum, rule.message) = ("dear", "cost.hourlyDelta > 50", 2, message)
        rule.from.users = ["alice", "bob"]
        return rule
    }

    @Test("spending alone leaves the budgets of a waiting task as they are, and an approval brings new ones")
    func drift() async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await stage.setUp { $0.maxMonthly = Money(1_000_000) }
                try await stage.scenario.addPool("h100")
                let budget = try await stage.cluster.read(GuardPolicy.self, ObjectKey(name: "guard"))?.spec.budget
                try await stage.scenario.policy { ($0.budget, $0.approvals) = (budget, [rule(message: nil)]) }
                let key = try await stage.scenario.submit([.scale("h100", to: 6)])
                let first = try await stage.cluster.expect(AgentTask.self, key, to: "wait") {
                    $0.status.phase == .awaitingApproval
                }
                let plan = try #require(first.status.plan)
                #expect(plan.explanation?.budgetsAt == stage.time.now)
                try await stage.time.advance(by: 120)
                // An edit that is no part of the plan makes the controller judge the task again.
                try await stage.scenario.submit([.scale("h100", to: 6)]) { $0.spec.deadline = .hours(99) }
                let second = try await stage.cluster.expect(AgentTask.self, key, to: "wait again") {
                    $0.status.phase == .awaitingApproval && $0.status.observedGeneration == 2
                }
                #expect(second.status.plan == plan)
                try await stage.scenario.approve(key, by: "alice", digest: plan.digest)
                let third = try await stage.cluster.expect(AgentTask.self, key, to: "count the approval") {
                    $0.status.approvals?.needed.first?.have == 1
                }
                #expect(third.status.plan?.explanation?.budgetsAt == stage.time.now)
            }
        }
    }

    @Test("a direct edit is explained, and new words for its rule are neither a new plan nor a new act")
    func edit() async throws {
        try await Scenario.run { scenario in
            try await scenario.policy { $0.approvals = [rule(message: nil)] }
            try await scenario.cluster.apply(GPUNodePool.make("new", in: Scenario.namespace))
            let key = scenario.key("new")
            let first = try await scenario.cluster.expectReason("AwaitingApproval", of: GPUNodePool.self, key)
            #expect(first.status.plan?.explanation?.changes.map(\.action) == ["Create pool new"])
            try await scenario.policy { $0.approvals = [rule(message: "It is dear.")] }
            let second = try await scenario.cluster.expect(GPUNodePool.self, key, to: "have the words") {
                $0.status.plan?.explanation?.rules.first?.message == "It is dear."
            }
            var earlier = first
            earlier.status.plan?.explanation = nil
            let now = Timestamp(seconds: 0)
            #expect(second.acts(now: now) == earlier.acts(now: now))
        }
    }
}
