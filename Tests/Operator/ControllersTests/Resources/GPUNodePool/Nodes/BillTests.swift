import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("The bill obeys the plan")
struct BillTests {
    private typealias Bill = BillScenario

    @Test("busy nodes go at the end of their lease, and the worst case includes their drain")
    func leaseEnds() async throws {
        try await Bill.run(busy: 3) { bill, _ in
            try await bill.addPool(of: Bill.large)
            let task = try await bill.ask("burst", for: ["replicas": 3]) { $0.spec.lease = .minutes(25) }
            // 3 nodes at 72 for 25 minutes, and 5 more.
            #expect(task.status.plan?.cost?.worstCase == .whole(108))
            #expect(try await bill.expectNodes(3).hourlyCost == .whole(216))
            try await bill.cluster.expectPhase(.succeeded, of: task.key)
            try await bill.scenario.skip(.seconds(1_501))
            #expect(try await bill.expectNodes(0).hourlyCost == .zero)
            #expect(try await bill.machines().isEmpty)
        }
    }

    /// Nobody approves the replacements in these tests, so each busy node would wait for the default notice.
    private static func withoutNotice(_ spec: inout GPUNodePoolSpec) {
        spec.removal = NodeRemoval()
        spec.removal?.notice = .seconds(0)
    }

    @Test("a change to a smaller type never has more than the admitted nodes", arguments: [true, false])
    func smallerType(isHeld: Bool) async throws {
        try await Bill.run(busy: 1, pace: .quick) { bill, karpenter in
            try await bill.addPool(of: Bill.large, floor: 1, Self.withoutNotice)
            try await bill.expectNodes(1)
            let old = try #require(try await bill.machines().first).name
            try await bill.addPod("trainer", on: old, isProtected: isHeld)
            var fields = Bill.small.fields
            fields["replicas"] = 4
            let task = try await bill.ask("smaller", for: fields)
            if isHeld {
                try await bill.expect("have the new size") { $0.provider?.replicas == 4 }
                // The first small machine shows its CPUs, which limit the pool from then on.
                karpenter.set(Bill.supply(busy: 2))
                try await bill.expectNodes(2)
                karpenter.set(Bill.supply(busy: 30))
                try await bill.expect("have four nodes at least") { $0.readyReplicas ?? 0 >= 4 }
                try await bill.delete(.pod, "trainer")
            }
            try await bill.scenario.expectGone(ResourceReference(kind: .nodeClaim, key: ObjectKey(name: old)))
            karpenter.set(Bill.supply(busy: 30))
            try await bill.cluster.expectPhase(.succeeded, of: task.key)
            try await bill.expect("cost four small nodes") { $0.hourlyCost == .whole(36) && $0.readyReplicas ?? 0 >= 4 }
            #expect(bill.mostStaying() == 4)
        }
    }

    @Test("a change to a larger type replaces every node, and never has more than the admitted ones")
    func largerType() async throws {
        try await Bill.run(busy: 30, pace: .quick) { bill, _ in
            try await bill.addPool(of: Bill.small, floor: 3, Self.withoutNotice)
            try await bill.expectNodes(3)
            for machine in try await bill.machines() { try await bill.addPod("on-\(machine.name)", on: machine.name) }
            try await bill.cluster.expectPhase(.succeeded, of: try await bill.ask("larger", for: Bill.large.fields).key)
            try await bill.expect("cost three large nodes") { $0.hourlyCost == .whole(216) && $0.nodes == 3 }
            #expect(bill.mostStaying() == 3)
        }
    }

    @Test("a change to a cheaper type frees no budget while the dear nodes run", arguments: KarpenterSizing.allCases)
    func cheaperType(sizing: KarpenterSizing) async throws {
        try await Bill.run(busy: 3, maxHourly: "40", pace: .quick) { bill, _ in
            try await bill.addPool(of: Bill.small, floor: 3) { $0.provider.karpenter?.sizing = sizing }
            try await bill.addPool("other", of: Bill.small)
            try await bill.expectNodes(3)
            let nodes = try await bill.machines().map(\.name)
            for node in nodes { try await bill.addPod("on-\(node)", on: node, isProtected: true) }
            let cheaper = try await bill.ask("cheaper", for: Bill.cheap.fields)
            let status = try await bill.expect("have asked for the cheap type") {
                $0.admitted?.instanceType == Bill.cheap.name && $0.conditions[ConditionType.ready]?.reason != "Admitted"
            }
            #expect(status.hourlyCost == .whole(27))
            #expect(status.conditions[ConditionType.ready]?.reason == "Replacing")
            let growth = try await bill.ask("growth", for: ["replicas": 3], in: "other")
            #expect(growth.status.verdict?.decision == .deny)
            #expect(try await bill.cluster.read(AgentTask.self, cheaper.key)?.status.phase == .applying)
            for node in nodes { try await bill.delete(.pod, "on-\(node)") }
            try await bill.cluster.expectPhase(.succeeded, of: cheaper.key)
            try await bill.expect("cost three cheap nodes") { $0.hourlyCost == .whole(3) }
        }
    }

    @Test(
        "an empty pool of other accelerators gets only the admitted nodes",
        arguments: [Bill.neuron.name, Bill.gaudi.name])
    func otherAccelerators(name: String) async throws {
        try await Bill.run(busy: 12) { bill, _ in
            try await bill.addPool(of: try #require(Bill.types.first { $0.name == name }), floor: 3)
            try await bill.expect("have three nodes at least") { $0.readyReplicas ?? 0 >= 3 }
            #expect(bill.mostStaying() == 3)
        }
    }

    @Test("a label or a taint is High, and the plan says that it replaces the nodes", arguments: ["labels", "taints"])
    func template(field: String) async throws {
        try await Bill.run(busy: 3) { bill, _ in
            try await bill.addPool(of: Bill.small, floor: 3)
            try await bill.expectNodes(3)
            let before = try await bill.machines().map(\.name)
            let value: JSONValue = field == "labels" ? ["team": "search"] : [["key": "batch", "effect": "NoSchedule"]]
            let task = try await bill.ask("mark", for: JSONObject([(field, value)]))
            #expect(task.status.plan?.impact == .high)
            #expect(task.status.plan?.changes.first?.effect == "replaces 3 nodes")
            #expect(task.status.plan?.cost?.json["hourlyOverlap"] == Money.whole(27).json)
            try await bill.cluster.expectPhase(.succeeded, of: task.key)
            #expect(Set(try await bill.machines().map(\.name)).isDisjoint(with: before))
            #expect(bill.mostStaying() == 3)
        }
    }

    @Test(
        "fewer zones are High and replace the nodes outside, and more zones replace none",
        arguments: [
            (["eu-west-1b"], "replaces 2 nodes"), (["eu-west-1a"], "replaces no existing nodes"),
            (["eu-west-1a", "eu-west-1b", "eu-west-1c"], nil),
        ] as [([String], String?)])
    func zones(zones: [String], effect: String?) async throws {
        try await Bill.run(busy: 2) { bill, _ in
            // The simulation starts machines in the first zone.
            try await bill.addPool(of: Bill.small, floor: 2) { $0.zones = ["eu-west-1a", "eu-west-1b"] }
            try await bill.expectNodes(2)
            try await bill.scenario.base.policy { $0.approvals = [.make()] }
            try await bill.cluster.edit(GPUNodePool.self, bill.key("gpus"), ["spec": ["zones": zones.json]])
            let status = try await bill.expect("be judged") { $0.plan != nil || $0.admitted?.zones == zones }
            #expect(status.plan?.changes.first?.effect == effect)
            #expect(status.plan?.impact == (effect == nil ? nil : .high))
        }
    }
}
