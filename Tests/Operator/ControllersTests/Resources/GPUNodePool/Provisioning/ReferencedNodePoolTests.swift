import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Providers
import Testing

@testable import Controllers

@Suite("A pool that governs an existing NodePool")
struct ReferencedNodePoolTests {
    private typealias Bill = BillScenario
    private static let nodePool = ResourceReference(kind: .nodePool, key: ObjectKey(name: "team"))

    /// As a GitOps tool does. The simulation starts the first type.
    private static func sync(_ types: [Bill.MachineType], gpus: Int = 10, _ bill: Bill) async throws {
        let requirements: JSONValue = [
            ["key": .string(KarpenterKey.instanceType), "operator": "In", "values": types.map(\.name).json],
            ["key": .string(KarpenterKey.capacityType), "operator": "In", "values": ["spot", "on-demand"]],
        ]
        let nodeClass: JSONValue = ["group": "simulated.example", "kind": "Simulated", "name": "gpu"]
        let spec: JSONValue = [
            "limits": ["nvidia.com/gpu": .string("\(gpus)")],
            "template": ["spec": ["nodeClassRef": nodeClass, "requirements": requirements]],
        ]
        try await bill.scenario.tamper(nodePool, spec, as: "gitops")
    }

    private static func expectLimit(_ gpus: Int, _ bill: Bill) async throws {
        _ = try await bill.cluster.expectObject(.nodePool, nodePool.key, to: "have the limit \(gpus)") {
            $0?[path: "spec", "limits"] == ["nvidia.com/gpu": .string("\(gpus)")]
        }
    }

    /// Runs `body` beside one node with 8 GPUs and two with 1, whose NodePool a pool of this size names.
    private static func run(gpus: Int = 10, _ body: @Sendable (Bill, [String]) async throws -> Void) async throws {
        try await Bill.run(busy: 3) { bill, _ in
            try await sync([Bill.large, Bill.small], gpus: 8, bill)
            _ = try await bill.cluster.expectObject(.nodePool, nodePool.key, to: "have a node") {
                $0?[path: "status", "nodes"] == 1
            }
            try await sync([Bill.small, Bill.large], bill)
            _ = try await bill.cluster.expectObject(.nodePool, nodePool.key, to: "have three nodes") {
                $0?[path: "status", "nodes"] == 3
            }
            let names = try await bill.machines().map(\.name)
            var pool = bill.scenario.plainPool(gpus)
            (pool.spec.instanceType, pool.spec.instanceTypes) = (nil, [Bill.small.name, Bill.large.name])
            (pool.spec.gpuClass, pool.spec.sizeIn) = (Bill.small.gpuClass, .gpus)
            pool.spec.capacityTypes = [.spot, .onDemand]
            pool.spec.provider.none = nil
            pool.spec.provider.nodePool = NodePoolReference(name: "team")
            // The grant may come after the pool.
            try await bill.cluster.apply(pool, as: "interlock/setup")
            try await bill.cluster.apply(
                GuardPolicy.make("guard") { $0.nodePools = [NodePoolGrant(name: "team", pool: "\(pool.key)")] })
            try await body(bill, names)
        }
    }

    @Test("its nodes stay and are priced, a task raises its limit, and a sync of the old limit is undone")
    func governed() async throws {
        try await Self.run { bill, names in
            let status = try await bill.expect("be ready") {
                $0.readyReplicas == 10 && $0.conditions[ConditionType.ready]?.reason == "Ready"
            }
            #expect(status.nodes == 3 && status.hourlyCost == .whole(90) && status.provider?.isReference == true)
            try await bill.cluster.expectPhase(.succeeded, of: try await bill.ask("grow", for: ["replicas": 12]).key)
            try await Self.expectLimit(12, bill)
            #expect(
                try await bill.expect("be as admitted") { $0.replicas == 12 }.conditions[ConditionType.drift] == nil)
            try await Self.sync([Bill.small, Bill.large], bill)
            try await bill.expect("report it") { $0.conditions[ConditionType.drift]?.reason == "PutBack" }
            try await Self.expectLimit(12, bill)
            #expect(try await bill.machines().map(\.name) == names)
        }
    }

    @Test("a smaller size removes the GPUs that are too many, and no more")
    func lowered() async throws {
        try await Self.run { bill, names in
            try await bill.expect("be ready") { $0.readyReplicas == 10 }
            try await bill.cluster.expectPhase(.succeeded, of: try await bill.ask("shrink", for: ["replicas": 8]).key)
            try await bill.expect("have one node") { $0.nodes == 1 && $0.readyReplicas == 8 }
            #expect(try await bill.machines().map(\.name) == [names[0]])
        }
    }

    @Test("a pool that is too small takes nothing over")
    func tooSmall() async throws {
        try await Self.run(gpus: 4) { bill, names in
            try await bill.expect("say so") { $0.message?.hasSuffix("increase spec.replicas to 10 first") == true }
            try await Self.expectLimit(10, bill)
            #expect(try await bill.machines().map(\.name) == names)
        }
    }

    @Test("an edit of the template that widens the pool is drift until it is undone")
    func widened() async throws {
        try await Self.run { bill, _ in
            try await bill.expect("be ready") { $0.readyReplicas == 10 }
            try await Self.sync([Bill.small, Bill.large, Bill.cheap], bill)
            let status = try await bill.expect("report it") { $0.conditions[ConditionType.drift] != nil }
            #expect(status.conditions[ConditionType.drift]?.reason == "Widened")
            #expect(status.message?.hasPrefix("the template of NodePool team allows lean.1,") == true)
            try await Self.sync([Bill.small, Bill.large], bill)
            try await bill.expect("be ready again") {
                $0.conditions[ConditionType.drift] == nil && $0.conditions[ConditionType.ready]?.reason == "Ready"
            }
        }
    }

    @Test(
        "after the pool's deletion every node runs, and the NodePool is as its author wrote it",
        arguments: [false, true])
    func lettingGo(byOtherProvider: Bool) async throws {
        try await Self.run(gpus: 12) { bill, names in
            try await Self.expectLimit(12, bill)
            try await bill.expect("be ready") { $0.readyReplicas == 10 && $0.provider?.uid != nil }
            if byOtherProvider {
                try await bill.cluster.edit(
                    GPUNodePool.self, bill.key("gpus"), ["spec": ["provider": ["nodePool": .null, "none": [:]]]])
                try await bill.expect("leave the NodePool") { $0.provider == nil }
            } else {
                try await bill.scenario.deletePool()
                try await bill.scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: bill.key("gpus")))
            }
            try await Self.expectLimit(10, bill)
            let annotations = try await bill.cluster.access.get(Self.nodePool)?[path: "metadata", "annotations"]
            #expect(annotations?.objectValue?.keys.contains { $0.hasPrefix("interlock.dev/") } == false)
            #expect(try await bill.machines().filter { !$0.isLeaving }.map(\.name) == names)
        }
    }
}
