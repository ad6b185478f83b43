import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Tasks, leases and deletions of a pool that governs a NodePool")
struct ReferenceTaskTests {
    private typealias Bill = BillScenario
    private static let nodePool: ResourceReference = ResourceReference(kind: .nodePool, key: ObjectKey(name: "team"))

    private static func grant(_ isGranted: Bool, _ bill: Bill) async throws {
        try await bill.cluster.apply(
            GuardPolicy.make("grants") { policy in
                policy.match.namespaces = ["nowhere"]
                policy.nodePools = isGranted ? [NodePoolGrant(name: "team", pool: "\(bill.key("gpus"))")] : []
            })
    }

    private static func expectLimit(_ gpus: Int, _ bill: Bill) async throws {
        _ = try await bill.cluster.expectObject(.nodePool, nodePool.key, to: "have the limit \(gpus)") {
            $0?[path: "spec", "limits", "nvidia.com/gpu"] == .string("\(gpus)")
        }
    }

    /// Runs `body` beside two busy nodes, whose NodePool has the limit 20. A pool of 4 GPUs governs it, after it was denied.
    private static func run(_ body: @Sendable (Bill) async throws -> Void) async throws {
        try await Bill.run(busy: 2) { bill, _ in
            let types = [Bill.small.name, Bill.large.name]
            let requirements: JSONValue = [
                ["key": .string(KarpenterKey.instanceType), "operator": "In", "values": types.json]
            ]
            let nodeClass: JSONValue = ["group": "simulated.example", "kind": "Simulated", "name": "gpu"]
            let template: JSONValue = ["spec": ["nodeClassRef": nodeClass, "requirements": requirements]]
            try await bill.scenario.tamper(
                nodePool, ["limits": ["nvidia.com/gpu": "20"], "template": template], as: "gitops")
            var pool = bill.scenario.plainPool(4)
            (pool.spec.instanceType, pool.spec.instanceTypes) = (nil, types)
            (pool.spec.gpuClass, pool.spec.sizeIn) = (Bill.small.gpuClass, .gpus)
            pool.spec.capacityTypes = [.spot, .onDemand]
            (pool.spec.provider.none, pool.spec.provider.nodePool) = (nil, NodePoolReference(name: "team"))
            try await bill.cluster.apply(pool, as: "interlock/setup")
            try await bill.expect("lack the grant") {
                $0.message?.hasSuffix("to spec.nodePools of a GuardPolicy") == true
            }
            try await grant(true, bill)
            try await expectLimit(4, bill)
            try await bill.expect("be ready") { $0.nodes == 2 && $0.conditions[ConditionType.ready]?.status == .yes }
            try await body(bill)
        }
    }

    @Test("a lease raises the limit for its time, and succeeds without more nodes")
    func lease() async throws {
        try await Self.run { bill in
            let task = try await bill.ask("burst", for: ["replicas": 16]) { $0.spec.lease = .hours(1) }
            #expect(task.status.plan?.changes.first?.effect == "4 → 16 GPUs")
            try await bill.cluster.expectPhase(.succeeded, of: task.key)
            try await Self.expectLimit(16, bill)
            try await bill.scenario.skip(.seconds(3_500))
            let status = try await bill.expect("warn") { $0.conditions[ConditionType.leaseEnding] != nil }
            let warning = status.conditions[ConditionType.leaseEnding]?.message ?? ""
            #expect(warning.contains("for 16 GPUs ends") && warning.contains("4 GPUs are admitted"), "\(warning)")
            try await bill.scenario.skip(.seconds(200))
            try await Self.expectLimit(4, bill)
        }
    }

    @Test("a rollback puts the limit back")
    func rollback() async throws {
        try await Self.run { bill in
            _ = try await bill.cluster.access.create(
                .configMap, in: Scenario.namespace,
                ["apiVersion": "v1", "kind": "ConfigMap", "metadata": ["name": "facts"]])
            let task = try await bill.ask("grow", for: ["replicas": 6]) {
                ($0.spec.verify, $0.spec.onFailure) = ([ObjectScenario.failingCheck], .rollback)
            }
            try await bill.cluster.expectPhase(.rolledBack, of: task.key)
            try await bill.expect("have had 6 GPUs") { $0.scaling.map(\.to) == [4, 6] }
            try await Self.expectLimit(4, bill)
        }
    }

    @Test("a pool whose grant is withdrawn is out of bounds, and a task cannot raise it")
    func withdrawn() async throws {
        try await Self.run { bill in
            try await Self.grant(false, bill)
            try await bill.expect("be out of bounds") { $0.conditions[ConditionType.outOfBounds] != nil }
            let task = try await bill.ask("grow", for: ["replicas": 5])
            #expect(task.status.verdict?.rules.map(\.rule) == ["nodePools"])
        }
    }

    @Test("a task that deletes the pool says that the nodes stay, and succeeds while they do")
    func deletion() async throws {
        try await Self.run { bill in
            let names = try await bill.machines().map(\.name)
            let key = try await bill.scenario.base.submit([.delete(.gpuNodePool, "gpus")])
            let plan = try await bill.cluster.expectPhase(.succeeded, of: key).status.plan
            #expect(
                plan?.changes.first?.effect?.hasPrefix("releases NodePool team, whose nodes keep running") == true)
            #expect(plan?.cost?.hourlyDelta == .zero)
            try await Self.expectLimit(20, bill)
            #expect(try await bill.machines().filter { !$0.isLeaving }.map(\.name) == names)
        }
    }
}
