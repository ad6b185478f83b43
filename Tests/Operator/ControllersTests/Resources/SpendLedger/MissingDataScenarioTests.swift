import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Missing data removes no nodes", .timeLimit(.minutes(15)))
struct MissingDataScenarioTests {
    private static func delete(_ reference: ResourceReference, in cluster: TestCluster) async throws {
        let object = try await cluster.access.get(reference)
        let uid: String = try #require(object?[path: "metadata", "uid"]?.stringValue)
        try await cluster.access.delete(reference, uid: uid, resourceVersion: nil)
    }

    @Test("without the PriceBook, ledgers count at the last known prices, also after a restart and in a new month")
    func deletedPriceBook() async throws {
        try await SpendStage.open(at: "2026-11-30T21:00:00Z") { stage in
            try await stage.withController {
                try await stage.setUp { $0.maxMonthly = Money(1_000_000) }
                try await stage.scenario.addPool("h100")
            }
            try await stage.time.advance(by: 3_600)
            try await stage.withController {
                let all = try await stage.expectCounted("interlock-all-2026-11")
                #expect(all.status.prices.map(\.hourly) == [Money(80)])
            }
            try await Self.delete(
                ResourceReference(kind: PriceBook.kind, key: ObjectKey(name: "list")), in: stage.cluster)
            try await stage.time.advance(by: 5 * 3_600)
            try await stage.withController {
                for name in ["guard-2026-12", "interlock-all-2026-12"] {
                    let status = try await stage.expectCounted(name).status
                    // Two nodes at 80 for three hours.
                    #expect(status.spent == Money(480))
                    #expect(status.conditions["PriceMissing"]?.reason == "LastKnownPrice")
                }
                let note = try await stage.cluster.expectEvent(
                    "PriceMissing", about: GuardPolicy.self, ObjectKey(name: "guard"))
                #expect(note.contains("the last known price of 160.00 USD per hour for 2 nodes"))
                let task = try await stage.scenario.submit([.scale("h100", to: 3)])
                try await stage.cluster.expect(AgentTask.self, task, to: "wait for a price") {
                    $0.status.phase == .planning && $0.status.message?.contains("no price is known") == true
                }
                #expect(try await stage.admitted("h100") == 2)
            }
        }
    }

    @Test("spend that is assumed for downtime exhausts the budget, and closes no pool")
    func downtime() async throws {
        try await RunningScenario.run { scenario in
            try await scenario.withController {
                try await scenario.setPolicy()
                var pool = scenario.capacity.karpenterPool(4)
                pool.spec.ceiling = 4
                pool.spec.provider.karpenter?.sizing = .limits
                try await scenario.cluster.apply(pool)
                _ = try await scenario.capacity.expect("have a node") { $0.status.nodes == 1 }
                try await scenario.pass(seconds: 0)
            }
            try await scenario.stage.time.advance(by: 100 * 3_600)
            try await scenario.withController {
                let status = try await scenario.pass(seconds: 0).status
                // One node at 80 has survived, and three more may have run.
                #expect(status.spent == Money(32_000))
                #expect(SpendMeter.assumed(status).money == Money(24_000))
                #expect(status.conditions["Exhausted"]?.message.contains("24,000.00 USD") == true)
                #expect(status.conditions["PoolsClosed"] == nil)
                #expect(try await scenario.stage.admitted("gpus") == 4)
            }
        }
    }

    @Test("nothing is assumed for a pool whose provider object does not exist")
    func missingTarget() async throws {
        try await RunningScenario.run { scenario in
            try await scenario.cluster.install(ProviderDefinitions.clusterAPI())
            try await scenario.capacity.applyDeployment()
            try await scenario.withController {
                try await scenario.setPolicy { $0.budget?.maxMonthly = Money(1_000_000) }
                try await scenario.cluster.apply(scenario.capacity.clusterAPIPool(1))
                _ = try await scenario.capacity.expect("be given") { $0.status.provider?.replicas == 1 }
                try await scenario.pass(seconds: 0)
            }
            try await Self.delete(scenario.capacity.deployment, in: scenario.cluster)
            try await scenario.stage.time.advance(by: 3_600)
            try await scenario.withController {
                let status = try await scenario.pass(seconds: 0).status
                #expect(status.spent == Money.zero)
            }
        }
    }
}
