import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Telemetry of agents", .timeLimit(.minutes(10)))
struct TelemetryScenarioTests {
    private func report(_ calls: ReportedCalls, for task: ObjectKey, to cluster: TestCluster) async throws {
        _ = try await cluster.access.merge(
            ResourceReference(kind: AgentTask.kind, key: task), ["status": ["calls": ["interlock-0": calls.json]]],
            into: .status)
    }

    @Test("a task waits for telemetry that a policy requires, and goes on when the agent has reported a call")
    func required() async throws {
        try await Scenario.withCluster { scenario in
            try await scenario.cluster.withController {
                try await scenario.setUp()
                try await scenario.policy {
                    $0.telemetry = TelemetryRule()
                    $0.telemetry?.isRequired = true
                }
                let task = try await scenario.submit([.scale("h100", to: 6)])
                let held = try await scenario.cluster.expect(AgentTask.self, task, to: "wait for telemetry") {
                    $0.status.message?.contains("requires telemetry") == true
                }
                #expect(held.status.admission == nil)
                var calls = ReportedCalls()
                calls.models = 1
                try await report(calls, for: task, to: scenario.cluster)
                try await scenario.cluster.expectPhase(.succeeded, of: task)
                let ended = try await scenario.cluster.read(AgentTask.self, task)
                #expect(ended?.status.calls["interlock-0"]?.models == 1)
            }
        }
    }

    @Test("the cost of model calls counts in the same budget as nodes, once, and removes no nodes")
    func budgets() async throws {
        try await SpendStage.open { stage in
            let task = try await stage.withController {
                try await stage.setUp {
                    $0.maxMonthly = Money(1_000_000)
                    $0.onExhausted = .scaleToFloor
                }
                try await stage.scenario.addPool("h100")
                let task = try await stage.scenario.submit([.scale("h100", to: 4)])
                _ = try await stage.expectEnd(task)
                var (calls, cost) = (ReportedCalls(), ReportedCost())
                (cost.at, cost.amount) = (stage.time.now + .seconds(60), Money(1_000_000))
                calls.costs = [cost]
                try await report(calls, for: task, to: stage.cluster)
                return task
            }
            // Ledgers are counted each minute, and when a controller starts.
            for _ in 0..<2 {
                try await stage.time.advance(by: 90)
                try await stage.withController { _ = try await stage.expectCounted() }
            }
            try await stage.withController {
                let ledger = try #require(try await stage.ledger())
                let account = try #require(ledger.status.accounts.first { $0.pool == ModelCosts.account })
                #expect(account.month.amount == Money(1_000_000) && account.task == task.name)
                #expect(account.agent == stage.scenario.agent)
                #expect(ledger.status.conditions["Exhausted"]?.status == .yes)
                #expect(try await stage.admitted("h100") == 4)
                let next = try await stage.scenario.submit([.scale("h100", to: 5)], as: "next")
                #expect(try await stage.expectEnd(next) == .denied)
            }
        }
    }
}
