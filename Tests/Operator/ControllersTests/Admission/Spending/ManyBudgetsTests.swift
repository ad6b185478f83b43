import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@Suite("Several budgets, and pools that move between them", .timeLimit(.minutes(15)))
struct ManyBudgetsTests {
    private static func budget(_ change: (inout Budget) -> Void) -> Budget {
        var budget = Budget()
        budget.currency = "USD"
        change(&budget)
        return budget
    }

    @Test("two budgets admit what fits both, and both contain the reservations")
    func both() async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await stage.setUp { $0.maxMonthly = Money(80 * 10 * 744) }
                try await stage.cluster.apply(
                    GuardPolicy.make("narrow") { $0.budget = Self.budget { $0.maxHourly = Money(80 * 8) } })
                try await stage.expectCounted("narrow-2026-11")
                var tasks: [ObjectKey] = []
                for index in 0..<6 { try await stage.scenario.addPool("pool-\(index)", floor: 1) }
                for index in 0..<6 {
                    tasks.append(
                        try await stage.scenario.submit([.scale("pool-\(index)", to: 2)], as: "task-\(index)"))
                }
                var ends: [TaskPhase: Int] = [:]
                for task in tasks {
                    if let phase = try await stage.expectEnd(task) { ends[phase, default: 0] += 1 }
                }
                #expect(ends == [.succeeded: 2, .denied: 4])
            }
            try await stage.time.advance(by: 60)
            try await stage.withController {
                for name in ["guard-2026-11", "narrow-2026-11"] {
                    let status = try await stage.expectCounted(name).status
                    #expect(status.reservations.isEmpty)
                    #expect(status.spent == Money(millionths: 8 * 80_000_000 / 60 + 1))
                }
            }
        }
    }

    @Test(
        "a pool that moves to another budget, by its labels or those of its namespace, counts for each budget for its time"
    )
    func moved() async throws {
        for isOfNamespace in [false, true] {
            try await SpendStage.open { stage in
                func labels(_ team: String) -> [String: String] { ["team": team] }
                func policy(_ name: String, of team: String) -> GuardPolicy {
                    GuardPolicy.make(name) {
                        $0.budget = Self.budget { $0.maxMonthly = Money(1_000_000) }
                        let selector = LabelSelector(matchLabels: labels(team))
                        if isOfNamespace {
                            $0.match.namespaceSelector = selector
                        } else {
                            $0.match.objectSelector = selector
                        }
                    }
                }
                let pool = stage.scenario.key("h100")
                try await stage.withController {
                    try await stage.setUp { $0.maxMonthly = Money(1_000_000) }
                    try await stage.cluster.createNamespace(Scenario.namespace, labels: labels("one"))
                    for (name, team) in [("first", "one"), ("second", "two")] {
                        try await stage.cluster.apply(policy(name, of: team))
                        try await stage.expectCounted("\(name)-2026-11")
                    }
                    try await stage.cluster.apply(
                        GPUNodePool.make("h100", in: Scenario.namespace) { $0.metadata.labels = labels("one") })
                    try await stage.cluster.expectReason("Ready", of: GPUNodePool.self, pool)
                    try await stage.time.advance(by: 3_600)
                    if isOfNamespace {
                        try await stage.cluster.createNamespace(Scenario.namespace, labels: labels("two"))
                    } else {
                        try await stage.cluster.edit(GPUNodePool.self, pool, ["metadata": ["labels": ["team": "two"]]])
                    }
                    // The second policy's totals include the pool.
                    try await stage.cluster.expect(GuardPolicy.self, ObjectKey(name: "second"), to: "count the pool") {
                        $0.status.matchedPools == 1
                    }
                    try await stage.time.advance(by: 2 * 3_600)
                    // A new PriceBook causes all ledgers to be updated.
                    try await stage.cluster.apply(PriceBook.make("other", gpuClass: "another"))
                    #expect(try await stage.expectCounted("first-2026-11").status.spent == Money(160))
                    #expect(try await stage.expectCounted("second-2026-11").status.spent == Money(2 * 160))
                    #expect(try await stage.expectCounted().status.spent == Money(3 * 160))
                }
            }
        }
    }

    @Test("if a budget has another currency than the prices, its ledger is not counted and says so")
    func currency() async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await stage.setUp { $0.maxMonthly = Money(1_000_000) }
                try await stage.scenario.addPool("h100")
            }
            try await stage.time.advance(by: 3_600)
            try await stage.cluster.apply(PriceBook.make(currency: "EUR"))
            try await stage.withController {
                let ledger = try await stage.cluster.expect(
                    SpendLedger.self, ObjectKey(name: "guard-2026-11"), to: "say why it does not count"
                ) { $0.status.conditions[ConditionType.stalled] != nil }
                let message = ledger.status.conditions[ConditionType.stalled]?.message
                #expect(message?.hasSuffix("the budget is in USD, but the PriceBook is in EUR") == true)
                #expect(ledger.status.spent == .zero)
                let task = try await stage.scenario.submit([.scale("h100", to: 3)])
                try await stage.cluster.expect(AgentTask.self, task, to: "wait until one of both is corrected") {
                    $0.status.message?.hasPrefix("held: policy guard blocks") == true
                }
            }
        }
    }
}
