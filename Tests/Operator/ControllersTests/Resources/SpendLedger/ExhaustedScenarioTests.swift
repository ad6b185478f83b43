import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import KubeCore
import Providers
import Testing

@Suite("Exhausted budgets, and prices that end", .timeLimit(.minutes(15)))
struct ExhaustedScenarioTests {
    @Test("an agent that exhausts its own budget loses its leases, and other nodes stay")
    func oneAgent() async throws {
        try await SpendStage.open(at: "2026-11-21T00:00:00Z") { stage in
            let pool = stage.scenario.key("big")
            try await stage.withController {
                try await stage.setUp {
                    ($0.per, $0.maxDaily, $0.onExhausted) = (.agent, Money(800), .scaleToFloor)
                }
                // Three nodes cost 5760 a day, which belongs to no agent.
                try await stage.cluster.apply(
                    GPUNodePool.make("big", in: Scenario.namespace, floor: 1) { $0.spec.replicas = 3 })
                try await stage.cluster.expectReason("Ready", of: GPUNodePool.self, pool)
                let task = try await stage.scenario.submit([.scale("big", to: 4)], as: "more") {
                    $0.spec.lease = .hours(8)
                }
                #expect(try await stage.expectEnd(task) == .succeeded)
            }
            // The price rises, and exceeds the budget.
            try await stage.cluster.apply(PriceBook.make(hourly: "40"))
            try await stage.time.advance(by: 3 * 3_600)
            try await stage.withController {
                let held = try await stage.cluster.expect(GPUNodePool.self, pool, to: "have a scale-down") {
                    !$0.status.scaleDowns.isEmpty
                }
                #expect(held.status.scaleDowns.map(\.agent) == [stage.scenario.agent])
                #expect(held.status.activeLeases.isEmpty && held.status.admitted?.desiredReplicas == 3)
            }
        }
    }

    @Test("after a price has ended, usage is counted at the last known price, also of deleted pools")
    func weekend() async throws {
        try await SpendStage.open(at: Self.friday) { stage in
            try await stage.withController { try await playWeekend(stage) }
        }
    }

    @Test("the clock waits for a late watch of prices, so that the ledger reports a price that has ended")
    func lateWatch() async throws {
        try await SpendStage.open(at: Self.friday) { direct in
            try await LateWatch.run(of: PriceBook.kind, on: direct.cluster) { watch, cluster in
                let stage = SpendStage(scenario: Scenario(cluster: cluster), time: direct.time)
                try await stage.withController { try await playWeekend(stage, watch: watch) }
            }
        }
    }

    @Test("the clock does not move while the controller has not seen a write")
    func stuckWatch() async throws {
        try await SpendStage.open(at: Self.friday) { stage in
            try await LateWatch.run(of: PriceBook.kind, on: stage.cluster) { watch, cluster in
                var impatient = cluster
                impatient.patience = .seconds(1)
                let start = stage.time.now
                try await impatient.withController(now: { stage.time.now }) {
                    watch.delay(.untilReleased)
                    try await cluster.apply(PriceBook.make())
                    await #expect(throws: UnmetExpectation.self) { try await stage.time.advance(by: 3_600) }
                    #expect(stage.time.now == start)
                }
            }
        }
    }

    private static let friday: String = "2026-11-20T17:00:00Z"

    /// The price ends after an hour, and a pool is deleted on each of the next two days.
    ///
    /// - Parameter watch: delays the end of the price, and has the ledger updated after the first day.
    private func playWeekend(_ stage: SpendStage, watch: LateWatch? = nil) async throws {
        try await stage.setUp { $0.maxMonthly = Money(1_000_000) }
        try await stage.scenario.addPool("a")
        try await stage.scenario.addPool("b", floor: 1)
        // A new PriceBook causes all ledgers to be updated.
        try await ControllerCaches.catchUp()
        try await stage.cluster.apply(PriceBook.make("first", gpuClass: "another"))
        try await stage.cluster.expect(
            SpendLedger.self, ObjectKey(name: "interlock-all-2026-11"), to: "store the price"
        ) { !$0.status.prices.isEmpty }
        var book = PriceBook.make()
        let end = stage.time.now + .seconds(3_600)
        book.spec.prices[0].until = end
        watch?.delay(.untilListed)
        try await stage.cluster.apply(book)
        try await stage.time.advance(by: 3_600)
        try await stage.time.advance(by: 86_400)
        if let watch {
            try await updateLedger(stage)
            watch.release()
        }
        try await delete("a", stage)
        try await stage.time.advance(by: 86_400)
        try await delete("b", stage)
        try await stage.time.advance(by: 3_600)
        try await stage.cluster.apply(PriceBook.make("second", gpuClass: "another"))
        let ledger = try await stage.expectCounted()
        // At 80 each: three nodes for an hour, two for a day, and one for two days.
        let nodeHours: Int64 = 3 + 2 * 24 + 48
        #expect(ledger.status.spent == Money(80 * nodeHours))
        #expect(SpendMeter.assumed(ledger.status) == .zero)
    }

    /// Edits the budget, and waits until the ledger has counted up to now, which must report the missing price.
    private func updateLedger(_ stage: SpendStage) async throws {
        var budget = Budget()
        (budget.currency, budget.maxMonthly) = ("USD", Money(2_000_000))
        try await stage.cluster.apply(GuardPolicy.make("guard") { [budget] in $0.budget = budget })
        let ledger = try await stage.expectCounted()
        #expect(ledger.status.conditions["PriceMissing"]?.reason == "LastKnownPrice")
    }

    private func delete(_ name: String, _ stage: SpendStage) async throws {
        let key = stage.scenario.key(name)
        let uid = try #require(try await stage.cluster.read(GPUNodePool.self, key)?.metadata.uid)
        try await stage.cluster.access.delete(
            ResourceReference(kind: GPUNodePool.kind, key: key), uid: uid, resourceVersion: nil)
    }
}
