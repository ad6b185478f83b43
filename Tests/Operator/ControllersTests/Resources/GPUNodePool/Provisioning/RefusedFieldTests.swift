import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Fields that a provider refuses, or that others have touched")
struct RefusedFieldTests {
    private typealias Bill = BillScenario

    private static func karpenter(_ fields: JSONValue) -> JSONObject { ["provider": ["karpenter": fields]] }

    private static func budget(_ fields: JSONValue) -> JSONObject { karpenter(["disruption": ["budgets": [fields]]]) }

    static let refused: [(fields: JSONObject, says: String)] = [
        (budget(["nodes": "1", "reasons": ["Old"]]), "which Karpenter does not support"),
        (budget(["nodes": "1", "schedule": "nightly", "duration": "1h"]), "not a cron expression"),
        (budget(["nodes": "1", "schedule": "@daily", "duration": "5m2h"]), "hours before minutes"),
        (["taints": [["key": "gpu", "value": "", "effect": "NoSchedule"]]], "has an empty value"),
        (["taints": [["key": "a", "effect": "NoSchedule"], ["key": "a", "effect": "NoSchedule"]]], "is set twice"),
        (["labels": .object(JSONObject([(String(repeating: "k", count: 64), JSONValue.string("v"))]))], "is too long"),
        (karpenter(["sizing": "Static"]), "which Karpenter cannot change"),
        (karpenter(["nodeClassRef": ["kind": "OtherNodeClass"]]), "which Karpenter cannot change"),
    ]

    @Test("an edit that Karpenter would refuse is denied", arguments: refused.indices)
    func denied(index: Int) async throws {
        try await Bill.run(busy: 1) { bill, _ in
            try await bill.addPool(of: Bill.small, floor: 1)
            try await bill.cluster.edit(
                GPUNodePool.self, bill.key("gpus"), ["spec": .object(Self.refused[index].fields)])
            let pool = try await bill.cluster.expectReason("Denied", of: GPUNodePool.self, bill.key("gpus"))
            #expect(pool.status.message?.contains(Self.refused[index].says) == true, "\(pool.status.message ?? "")")
        }
    }

    /// Lets the definition of NodePools refuse the label `forbidden`, as a cloud's own rules do.
    private static func forbidLabel(_ bill: Bill) async throws {
        let path = [
            "schema", "openAPIV3Schema", "properties", "spec", "properties", "template", "x-kubernetes-validations",
        ]
        let rule: JSONValue = [
            "rule": "!has(self.metadata) || !has(self.metadata.labels) || !('forbidden' in self.metadata.labels)",
            "message": "this cloud forbids the label",
        ]
        let definition = try ProviderDefinitions.nodePool()
        let version = try #require(definition[path: "spec", "versions"]?[0]).setting([rule], at: path[...])
        try await bill.cluster.install([definition.setting([version], at: ["spec", "versions"])])
    }

    @Test("a task that only a rule of the cluster's own Karpenter refuses is denied")
    func refusedByTheServer() async throws {
        try await Bill.run(busy: 0) { bill, _ in
            try await Self.forbidLabel(bill)
            try await bill.addPool(of: Bill.small)
            let task = try await bill.ask("label", for: ["labels": ["forbidden": "yes"]])
            #expect(task.status.verdict?.decision == .deny)
            #expect(task.status.verdict?.rules.first?.message.contains("this cloud forbids the label") == true)
        }
    }

    @Test("a lower size is written although the rest of the NodePool is refused", arguments: KarpenterSizing.allCases)
    func lowerSize(sizing: KarpenterSizing) async throws {
        try await Bill.run(busy: 3) { bill, _ in
            try await Self.forbidLabel(bill)
            try await bill.addPool(of: Bill.small, floor: 3) { $0.provider.karpenter?.sizing = sizing }
            try await bill.expectNodes(3)
            // As if an earlier version had admitted it.
            let labels: JSONValue = ["labels": ["forbidden": "yes"]]
            let pool = ResourceReference(kind: GPUNodePool.kind, key: bill.key("gpus"))
            _ = try await bill.cluster.access.merge(pool, ["status": ["admitted": labels]], into: .status)
            _ = try await bill.cluster.access.merge(pool, ["spec": labels], into: .object)
            try await bill.cluster.expectReason("ProviderRefused", of: GPUNodePool.self, pool.key)
            try await bill.cluster.edit(GPUNodePool.self, pool.key, ["spec": ["floor": 1]])
            try await bill.expectNodes(1)
            let nodePool = try await bill.cluster.access.get(bill.scenario.nodePool)
            #expect(nodePool?[path: "spec", "limits", "cpu"] == (sizing == .limits ? "16" : nil))
        }
    }

    @Test(
        "an edit of the size that was undone blocks nothing, and one that stays does not outlast a lower size",
        arguments: [true, false])
    func editedSize(isUndone: Bool) async throws {
        try await Bill.run(busy: 3) { bill, _ in
            try await bill.addPool(of: Bill.small, floor: 3)
            try await bill.expectNodes(3)
            let nodePool = bill.scenario.nodePool
            _ = try await bill.cluster.access.merge(nodePool, ["spec": ["limits": ["nodes": "9"]]], into: .object)
            try await bill.cluster.expectReason("Conflict", of: GPUNodePool.self, bill.key("gpus"))
            if isUndone {
                _ = try await bill.cluster.access.merge(nodePool, ["spec": ["limits": ["nodes": "3"]]], into: .object)
                try await bill.cluster.expectReason("Ready", of: GPUNodePool.self, bill.key("gpus"))
            }
            for floor in isUndone ? [2, 3] : [1] {
                try await bill.cluster.edit(GPUNodePool.self, bill.key("gpus"), ["spec": ["floor": floor.json]])
                try await bill.scenario.expectReady(floor)
            }
        }
    }

    @Test("limits that somebody removes come back, and are reported")
    func removedLimits() async throws {
        try await Bill.run(busy: 0) { bill, _ in
            try await bill.addPool(of: Bill.small, floor: 2)
            _ = try await bill.cluster.access.merge(bill.scenario.nodePool, ["spec": ["limits": .null]], into: .object)
            let status = try await bill.expect("report it") { $0.conditions[ConditionType.drift] != nil }
            #expect(status.conditions[ConditionType.drift]?.message.contains("removed spec.limits.nodes") == true)
            #expect(try await bill.cluster.access.get(bill.scenario.nodePool)?[path: "spec", "limits", "nodes"] == "2")
        }
    }
}
