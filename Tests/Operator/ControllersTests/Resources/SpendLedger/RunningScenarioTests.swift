import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("A budget that charges what runs, beside Karpenter", .timeLimit(.minutes(15)))
struct RunningScenarioTests {
    private static let policy: ObjectKey = ObjectKey(name: "guard")

    private static func escalations(of ledger: SpendLedger, at now: Timestamp) -> [EscalationReason] {
        let destination = EscalationDestination(source: .url("https://pager.example/hook"), format: .interlock)
        let route = EscalationRoute(policy: "guard", destination: destination, after: .seconds(900))
        return ledger.closingEscalations(of: GuardPolicy.make("guard") { _ in }, to: route, at: now)
            .map(\.escalation.reason)
    }

    @Test("the default denies one H100 node under 20000 a month")
    func reserves() async throws {
        try await RunningScenario.run { scenario in
            try await scenario.withController {
                try await scenario.setPolicy { $0.budget?.charge = nil }
                try await scenario.addPool()
                let pool = try await scenario.capacity.expect("be denied") { $0.status.verdict?.decision == .deny }
                #expect(pool.status.admitted == nil && pool.status.verdict?.rules.first?.rule == "budget.maxMonthly")
            }
        }
    }

    @Test("a month with a busy node ends within the budget, and the next one opens the pool, also after a restart")
    func month() async throws {
        try await RunningScenario.run { scenario in
            let cluster = scenario.cluster
            try await scenario.withController {
                try await scenario.setPolicy()
                try await scenario.addPool()
                try await scenario.expectNodes(1)
                // 20000 pay for 250 hours at 80, and closing takes seven minutes.
                let first = try await scenario.pass(seconds: 3_600).status
                #expect(first.closings.map(\.at) == [Timestamp(parsing: "2099-04-11T09:53:00Z")])
                #expect(first.forecast == Money(20_000) && first.left == .zero && first.conditions["Closing"] == nil)
                #expect(first.breakdown?.parts.map(\.amount) == [Money(20_000 - 80)])
                _ = try await cluster.expect(
                    SpendLedger.self, ObjectKey(name: "interlock-all-2099-04"), to: "forecast the closing"
                ) { $0.status.forecast == Money(20_000) }
                let last = try await scenario.pass(seconds: 249 * 3_600 - 420)
                #expect(last.status.conditions["Closing"] != nil && last.status.conditions["PoolsClosed"] == nil)
                #expect(Self.escalations(of: last, at: scenario.now) == [.budgetClosing])
                let warning = try await cluster.expectEvent("Closing", about: GuardPolicy.self, Self.policy)
                #expect(warning.contains("will close its autoscaled pools at about 2099-04-11T09:53:00Z"))
                try await scenario.expectNodes(1)
                let closed = try await scenario.pass(seconds: 60)
                #expect(Self.escalations(of: closed, at: scenario.now) == [.poolsClosed])
                let pool = try await scenario.expectNodes(0)
                #expect(pool.status.scaleDowns.map(\.until) == [Timestamp(parsing: "2099-05-01T00:00:00Z")])
                _ = try await cluster.expectEvent("PoolsClosed", about: GuardPolicy.self, Self.policy)
                try await scenario.pass(seconds: 1_200)
            }
            try await scenario.withController {
                try await cluster.edit(GPUNodePool.self, scenario.capacity.pool, ["spec": ["replicas": 2]])
                // Right after the start, the first denial can be that the ledger is not read yet.
                let denied = try await scenario.capacity.expect("be denied by the closing") {
                    $0.status.verdict?.decision == .deny
                        && $0.status.verdict?.rules.first?.message.contains("closed until 2099-05-01") == true
                }
                try await cluster.edit(GPUNodePool.self, scenario.capacity.pool, ["spec": ["replicas": 1]])
                let end = try await scenario.pass(seconds: 470 * 3_600 - 841).status
                try await scenario.expectNodes(0)
                #expect(end.spent == Money(19_992) && end.committed == .zero)
                try await scenario.pass(seconds: 1, in: "2099-05")
                let admission = try await scenario.expectNodes(1).status.admittedBy
                #expect(admission?.digest == denied.status.admittedBy?.digest)
                #expect(admission?.at == Timestamp(parsing: RunningScenario.april))
                _ = try await cluster.expectEvent("Reopened", about: GPUNodePool.self, scenario.capacity.pool)
            }
        }
    }

    @Test("an existing NodePool costs from its admission on, closes and opens, and costs nothing once it is let go")
    func reference() async throws {
        try await RunningScenario.run { scenario in
            let (cluster, key) = (scenario.cluster, scenario.capacity.pool)
            let nodePool = ResourceReference(kind: .nodePool, key: ObjectKey(name: "team"))
            let requirements: JSONValue = [
                ["key": .string(KarpenterKey.instanceType), "operator": "In", "values": [CapacityScenario.type].json],
                ["key": .string(KarpenterKey.capacityType), "operator": "In", "values": ["on-demand"]],
            ]
            let nodeClass: JSONValue = ["group": "simulated.example", "kind": "Simulated", "name": "gpu"]
            let template: JSONValue = ["spec": ["nodeClassRef": nodeClass, "requirements": requirements]]
            try await scenario.capacity.tamper(nodePool, ["template": template], as: "gitops")
            _ = try await cluster.expectObject(.nodePool, nodePool.key, to: "have a node") {
                $0?[path: "status", "nodes"] == 1
            }
            try await scenario.withController {
                try await scenario.setPolicy { spec in
                    spec.nodePools = [NodePoolGrant(name: "team", pool: "\(key)")]
                    spec.budget?.maxDaily = Money(400)
                }
                try await scenario.stage.expectCounted("guard-2099-04")
                try await scenario.stage.time.advance(by: 120)
                var pool = scenario.capacity.plainPool(8)
                (pool.spec.sizeIn, pool.spec.provider.none) = (.gpus, nil)
                pool.spec.provider.nodePool = NodePoolReference(name: "team")
                try await cluster.apply(pool)
                try await scenario.expectNodes(1, size: 8)
                #expect(try await scenario.pass(seconds: 3_600).status.spent == Money(80))
                try await scenario.pass(seconds: 4 * 3_600 - 360)
                try await scenario.expectNodes(0)
                #expect(try await scenario.pass(seconds: 19 * 3_600 + 240).status.spent == Money(392))
                try await scenario.expectNodes(1, size: 8)
                try await scenario.pass(seconds: 3_600)
                try await scenario.capacity.deletePool()
                try await scenario.capacity.expectGone(ResourceReference(kind: GPUNodePool.kind, key: key))
                // The controller sees this pool after the deletion.
                try await scenario.stage.scenario.addPool("later", floor: 0)
                let end = try await scenario.pass(seconds: 3_600).status
                #expect(end.spent == Money(472) && end.committed == .zero)
                #expect(try await cluster.access.list(.nodeClaim, in: "", labelled: nil).count == 1)
            }
        }
    }

    @Test("a higher amount opens the pool, but not during a halt")
    func raised() async throws {
        try await RunningScenario.run { scenario in
            try await scenario.withController {
                try await scenario.runUntilClosed()
                try await scenario.setPolicy { spec in
                    spec.budget?.maxMonthly = Money(21_000)
                    spec.halt = true
                }
                let held = try await scenario.capacity.expect("wait for the halt") {
                    $0.status.scaleDowns.first?.message.contains("reopens when the halt of policy") == true
                }
                #expect(held.status.admitted?.desiredReplicas == 0)
                try await scenario.setPolicy { $0.budget?.maxMonthly = Money(21_000) }
                try await scenario.expectNodes(1)
            }
        }
    }

    @Test("Audit opens a closed pool, and says what it would do")
    func audit() async throws {
        try await RunningScenario.run { scenario in
            try await scenario.withController {
                try await scenario.runUntilClosed()
                try await scenario.setPolicy { $0.enforcement = .audit }
                try await scenario.expectNodes(1)
                let conditions = try await scenario.pass(seconds: 3_600).status.conditions
                #expect(conditions["PoolsClosed"] == nil)
                #expect(conditions["Closing"]?.message.contains("would have closed") == true)
                try await scenario.expectNodes(1)
            }
        }
    }

    @Test("in another time zone, the pool opens at its midnight")
    func timeZone() async throws {
        try await RunningScenario.run { scenario in
            try await scenario.withController {
                try await scenario.setPolicy { spec in
                    spec.budget?.maxDaily = Money(400)
                    spec.budget?.timeZone = "Asia/Tokyo"
                }
                try await scenario.addPool()
                try await scenario.expectNodes(1)
                try await scenario.pass(seconds: 5 * 3_600 - 400)
                let pool = try await scenario.expectNodes(0)
                #expect(pool.status.scaleDowns.map(\.until) == [Timestamp(parsing: "2099-04-01T15:00:00Z")])
                try await scenario.pass(seconds: 10 * 3_600 + 400)
                try await scenario.expectNodes(1)
            }
        }
    }
}
