import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Seeds
import Testing

@testable import Controllers

@Suite("The running totals of pools", .timeLimit(.minutes(15)))
struct RunningSpendTests {
    @Test(
        "they are what a full count gives, whatever happens to machines, owners, labels and prices",
        arguments: (0..<2).map { _ in SeededGenerator().seed })
    func sameAsRecount(seed: UInt64) async throws {
        try await RunningScenario.run { scenario in
            let (cluster, stage) = (scenario.cluster, scenario.stage)
            try await cluster.withController(clock: ContinuousClock(), now: { stage.time.now }) {
                (controller: InterlockController) in
                try await scenario.setPolicy {
                    $0.match.namespaceSelector = LabelSelector(matchLabels: ["env": "prod"])
                    $0.budget?.maxMonthly = Money(100_000_000)
                }
                try await cluster.createNamespace(Scenario.namespace, labels: ["env": "prod"])
                try await cluster.apply(AgentConfig.make(stage.scenario.agent, in: Scenario.namespace))
                try await stage.scenario.addPool("h100")
                try await scenario.addPool()
                try await scenario.expectNodes(1)
                let ledgers = controller.writes.judge(through: nil).pipeline.ledgers
                var random = SeededGenerator(seed: seed)
                var amounts: Set<[ExactAmount]> = []
                for step in 0..<40 {
                    try await Self.change(scenario, step: step, using: &random)
                    try await stage.time.advance(by: .random(in: 1...12, using: &random))
                    // An event between the two counts makes them differ once. A missed event does so every time.
                    var pair = try Self.spent(by: ledgers, in: scenario)
                    for _ in 0..<10 where pair.running != pair.counted {
                        try await ControllerCaches.catchUp()
                        pair = try Self.spent(by: ledgers, in: scenario)
                    }
                    try #require(pair.running == pair.counted, "seed \(seed), step \(step)")
                    amounts.insert(pair.counted)
                }
                #expect(amounts.count > 5, "seed \(seed)")
            }
        }
    }

    private static func change(_ scenario: RunningScenario, step: Int, using random: inout SeededGenerator) async throws
    {
        let (cluster, base) = (scenario.cluster, scenario.stage.scenario)
        switch Int.random(in: 0..<(step < 8 ? 7 : 10), using: &random) {
        case 0, 1: try await base.submit([.scale("h100", to: .random(in: 2...5, using: &random))], as: "task-\(step)")
        case 2, 3:
            if let extra = try await cluster.read(GPUNodePool.self, base.key("extra")) {
                try await cluster.access.delete(
                    ResourceReference(kind: GPUNodePool.kind, key: extra.key), uid: extra.metadata.uid,
                    resourceVersion: nil)
            } else {
                try await cluster.apply(GPUNodePool.make("extra", in: Scenario.namespace, floor: 1))
            }
        case 4...6:
            // The simulated Karpenter replaces it.
            for claim in try await cluster.access.list(.nodeClaim, in: "", labelled: nil) {
                let metadata = try ObjectMeta(json: claim["metadata"] ?? [:])
                try await cluster.access.delete(
                    ResourceReference(kind: .nodeClaim, key: ObjectKey(name: metadata.name)), uid: metadata.uid,
                    resourceVersion: nil)
            }
        case 7:
            var prices = CapacityScenario.prices
            prices.spec.prices[0].hourly = Money(.random(in: 5...20, using: &random))
            try await cluster.apply(prices)
        default:
            try await cluster.createNamespace(
                Scenario.namespace, labels: ["env": Bool.random(using: &random) ? "prod" : "test"])
        }
    }

    /// What the budget and the agent have spent.
    private static func spent(by ledgers: Ledgers, in scenario: RunningScenario) throws -> (
        running: [ExactAmount], counted: [ExactAmount]
    ) {
        let (cluster, now) = (ledgers.context.cluster, scenario.now)
        let owner = try #require(cluster.compiledPolicy("guard").flatMap { LedgerOwner($0) })
        let budget = try #require(owner.budget)
        var ledger = try #require(cluster.openLedgersNow.first { $0.metadata.name == "guard-2099-04" })
        ledger.status = SpendMeter.advanced(
            ledger.status, of: ledger.spec, by: try ledgers.usage(for: owner, since: ledger, to: now), to: now,
            zone: FixedOffset.utc)
        let pool = AdmittedObject(
            kind: .gpuNodePool, key: scenario.capacity.pool, labels: [:], namespaceLabels: ["env": "prod"], spec: [:])
        func amounts(in book: SpendBook) -> [ExactAmount] {
            [SpendScope.all, .agent(namespace: Scenario.namespace, name: scenario.stage.scenario.agent)].compactMap {
                let answer = book.spent(
                    policy: "guard", budget: budget, window: .containing(now, kind: .day, zone: FixedOffset.utc),
                    scope: $0, at: now, zone: FixedOffset.utc)
                return if case .known(let amount, _) = answer { amount } else { nil }
            }
        }
        let snapshot = ledgers.addingRecentSpend(to: try cluster.snapshot(at: now), for: pool.unchangedRequest)
        return (amounts(in: snapshot.spend), amounts(in: SpendBook([ledger])))
    }
}
