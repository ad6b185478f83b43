import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Synchronization
import Testing

@Suite("Ledgers of a running controller", .timeLimit(.minutes(15)))
struct SpendLedgerScenarioTests {
    @Test("each budget and the whole cluster have a ledger, which counts all usage, also without a controller")
    func counts() async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await stage.setUp { $0.maxMonthly = Money(1_000_000) }
                try await stage.scenario.addPool("h100")
                try await stage.expectCounted("interlock-all-2026-11")
            }
            // An hour, two days and a minute without a controller.
            for seconds in [3_600, 172_800, 60] as [Int64] {
                try await stage.time.advance(by: seconds)
                try await stage.withController {
                    try await stage.expectCounted()
                    try await stage.expectCounted("interlock-all-2026-11")
                }
            }
            // 2 nodes of 8 GPUs at 10 an hour, for 49 hours and a minute.
            let wanted = ExactAmount(hourly: Money(80), count: 2, seconds: 3_600 + 172_800 + 60).money
            for name in ["guard-2026-11", "interlock-all-2026-11"] {
                let ledger = try #require(try await stage.ledger(name))
                #expect(ledger.status.spent == wanted)
                #expect(ledger.status.conditions[ConditionType.ready]?.reason == "Counting")
            }
        }
    }

    @Test("a dated price changes the cost of every pool when it begins")
    func datedPrice() async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await stage.setUp { $0.maxHourly = Money(10_000) }
                var book = PriceBook.make()
                var dearer = try #require(book.spec.prices.first)
                dearer.hourly = Money(20)
                dearer.from = stage.time.now + .seconds(3_600)
                book.spec.prices.append(dearer)
                try await stage.cluster.apply(book)
                try await stage.scenario.addPool("h100")
                func expectCost(_ hourly: Int64) async throws {
                    try await stage.cluster.expect(
                        GPUNodePool.self, stage.scenario.key("h100"), to: "cost \(hourly) an hour"
                    ) { $0.status.hourlyCost == Money(hourly) }
                }
                try await expectCost(160)
                try await stage.time.advance(by: 3_600)
                // Any reconcile that reads the prices updates all pools.
                try await stage.scenario.addPool("other")
                try await expectCost(320)
            }
        }
    }

    @Test("an unchanged ledger is not written, and a repeated update counts nothing twice")
    func unchanged() async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await stage.setUp { $0.maxMonthly = Money(1_000_000) }
                try await stage.scenario.addPool("h100")
            }
            try await stage.time.advance(by: 600)
            try await stage.withController { _ = try await stage.expectCounted() }
            let before = try #require(try await stage.ledger())
            let access = FaultyAccess(stage.cluster.controller.access)
            try await stage.withController(access) {
                // The controller has started completely when it has admitted a new pool.
                try await stage.scenario.addPool("other")
            }
            #expect(try await stage.ledger()?.status.spent == before.status.spent)
            let writes = access.writes.filter {
                if case .merge(let address, _) = $0 { address.key.name == "guard-2026-11" } else { false }
            }
            // The reservation for the new pool, and its release.
            #expect(writes.count <= 2)
        }
    }

    @Test("a month is closed to the second, and the next one begins at zero")
    func month() async throws {
        try await SpendStage.open(at: "2026-11-30T22:00:00Z") { stage in
            try await stage.withController {
                try await stage.setUp {
                    $0.maxMonthly = Money(1_000_000)
                    $0.timeZone = "Europe/Berlin"
                }
                try await stage.scenario.addPool("h100")
                // The month begins in an hour.
                _ = try await stage.cluster.expect(
                    SpendLedger.self, ObjectKey(name: "guard-2026-12"), to: "be there"
                ) { $0.spec.policy == "guard" }
            }
            try await stage.time.advance(by: 2 * 3_600)
            try await stage.withController {
                try await stage.expectCounted("guard-2026-12")
                let end = try #require(Timestamp(parsing: "2026-11-30T23:00:00Z"))
                let closed = try await stage.expectCounted("guard-2026-11", until: end)
                #expect(closed.status.spent == Money(160))
                #expect(closed.status.conditions[ConditionType.ready]?.reason == "Closed")
                #expect(try await stage.ledger("guard-2026-12")?.status.spent == Money(160))
            }
        }
    }

    @Test("an alert is sent once for each percentage")
    func alerts() async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await stage.setUp {
                    $0.maxDaily = Money(3_840)
                    $0.alertAt = [50, 80]
                }
                try await stage.scenario.addPool("h100")
            }
            // 160 an hour.
            try await stage.time.advance(by: 12 * 3_600)
            try await stage.withController {
                let half = try await stage.expectCounted()
                #expect(half.status.alerts.map(\.percent) == [50])
                #expect(half.status.conditions["Exhausted"] == nil)
                let note = try await stage.cluster.expectEvent(
                    "BudgetAlert", about: GuardPolicy.self, ObjectKey(name: "guard"))
                #expect(note.hasPrefix("50% reached: 1,920.00 of the 3,840.00 USD of budget.maxDaily"))
            }
        }
    }

    @Test("an exhausted budget with ScaleToFloor scales its pools down to their floor")
    func scaleToFloor() async throws {
        try await SpendStage.open(at: "2026-11-21T00:00:00Z") { stage in
            try await stage.withController {
                try await stage.setUp {
                    $0.maxDaily = Money(80 * 24 * 2 + 80 * 10)
                    $0.onExhausted = .scaleToFloor
                }
                try await stage.cluster.apply(
                    GPUNodePool.make("big", in: Scenario.namespace, floor: 1) { $0.spec.replicas = 2 })
                try await stage.cluster.expectReason("Ready", of: GPUNodePool.self, stage.scenario.key("big"))
            }
            // The price rises, and exceeds the budget.
            try await stage.cluster.apply(PriceBook.make(hourly: "40"))
            try await stage.time.advance(by: 20 * 3_600)
            try await stage.withController {
                let ledger = try await stage.expectCounted()
                #expect(ledger.status.conditions["Exhausted"]?.status == .yes)
                let pool = try await stage.cluster.expectApplied(1, to: stage.scenario.key("big"))
                #expect(pool.status.scaleDowns.map(\.reason) == [.budgetExhausted])
                #expect(pool.status.scaleDowns.first?.policy == "guard")
                let scaledDown = try await stage.cluster.expect(
                    GPUNodePool.self, stage.scenario.key("big"), to: "say why it has fewer nodes"
                ) {
                    $0.status.message?.contains("scaled down to 1 of 2 admitted nodes (BudgetExhausted): ")
                        == true
                }
                #expect(scaledDown.status.conditions["Ready"]?.status == .yes)
            }
        }
    }

    @Test("a deleted ledger is created again")
    func deleted() async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await stage.setUp { $0.maxMonthly = Money(1_000) }
                let old = try #require(try await stage.ledger())
                try await stage.cluster.access.delete(
                    ResourceReference(kind: SpendLedger.kind, key: old.key), uid: old.metadata.uid, resourceVersion: nil
                )
                _ = try await stage.cluster.expect(SpendLedger.self, old.key, to: "be a new ledger") {
                    $0.metadata.uid != old.metadata.uid && $0.status.through != nil
                }
            }
        }
    }
}
