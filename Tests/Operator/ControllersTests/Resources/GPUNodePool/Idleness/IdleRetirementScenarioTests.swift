import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@Suite("Idleness: an autoscaled pool beside its provider", .timeLimit(.minutes(10)))
struct IdleRetirementScenarioTests {
    private typealias Bill = BillScenario

    /// Runs `body` beside a pool of two nodes with a floor of one. Each node has a pod that does not use its GPUs.
    private static func run(
        _ body: @Sendable (Bill, SimulatedKarpenter, FakePrometheus) async throws -> Void
    ) async throws {
        let prometheus = FakePrometheus()
        try await prometheus.run { url in
            try await Bill.run(busy: 2, pace: .quick, prometheus: url) { bill, karpenter in
                let idleness: JSONValue = ["query": .string(IdlenessScenarioTests.query)]
                try await bill.cluster.edit(
                    GuardPolicy.self, ObjectKey(name: "guard"), ["spec": ["idleness": idleness]])
                try await bill.addPool(of: Bill.large, floor: 1) { spec in
                    spec.replicas = 2
                    spec.retireAfterIdle = .minutes(15)
                }
                try await bill.expectNodes(2)
                for (index, node) in try await bill.machines().enumerated() {
                    try await bill.addPod("notebook-\(index)", on: node.name, gpus: 8)
                }
                try await body(bill, karpenter, prometheus)
            }
        }
    }

    /// Moves the time on, in steps that leave no gap between two checks, until the pool is as wanted.
    @discardableResult
    private static func pass(
        until what: String, _ bill: Bill, _ isMet: @escaping @Sendable (GPUNodePoolStatus) -> Bool
    ) async throws -> GPUNodePoolStatus {
        var status = try await bill.expect("be checked") { $0.idle?.observedAt != nil }
        for _ in 0..<60 where !isMet(status) {
            let last = status.idle?.observedAt
            try await bill.scenario.skip(.seconds(120))
            status = try await bill.expect("be checked again") { $0.idle?.observedAt != last }
        }
        return try await bill.expect(what, isMet)
    }

    @Test("an idle node leaves after its notice, and the pool keeps its size for later pods")
    func retires() async throws {
        try await Self.run { bill, karpenter, _ in
            let warned = try await Self.pass(until: "give notice", bill) { $0.leaving.first?.noticeUntil != nil }
            let leaving = try #require(warned.leaving.first)
            #expect(warned.leaving.count == 1 && warned.idle?.retiring == [leaving.uid])
            #expect(try await bill.machines().count { !$0.isLeaving } == 2)
            karpenter.set(Bill.supply(busy: 1))
            let after = try await Self.pass(until: "run only its floor", bill) { $0.nodes == 1 }
            #expect(try await bill.machines().allSatisfy { $0.name != leaving.name })
            #expect(after.admitted?.desiredReplicas == 2)
            karpenter.set(Bill.supply(busy: 2))
            try await bill.expectNodes(2)
        }
    }

    @Test(
        "use or a lost measurement during the notice keeps every node",
        arguments: [FakePrometheus.Answer.value("0.9"), .error(503)])
    func cancelled(answer: FakePrometheus.Answer) async throws {
        try await Self.run { bill, _, prometheus in
            let nodes = try await bill.machines().map(\.name)
            try await Self.pass(until: "give notice", bill) { $0.leaving.first?.noticeUntil != nil }
            prometheus.answer(answer)
            try await Self.pass(until: "cancel the notice", bill) { $0.leaving.isEmpty }
            #expect(try await bill.machines().filter { !$0.isLeaving }.map(\.name) == nodes)
        }
    }
}
