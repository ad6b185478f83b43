import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Synchronization
import Testing

@testable import Controllers

@Suite("A deleted policy", .timeLimit(.minutes(10)))
struct DeletedPolicyTests {
    private static func limit(_ name: String) -> GuardPolicy {
        GuardPolicy.make(name) { PolicyFeature.bounds.apply(to: &$0, at: .systemNow()) }
    }

    /// With a settling time that only the test's clock can end.
    private func withController(_ leases: LeaseScenario, _ body: () async throws -> Void) async throws {
        var configuration = InterlockController.Configuration(
            trustsUnverifiedApprovals: true, staleAfter: .seconds(100_000_000))
        configuration.policySettlingTime = .seconds(3_600)
        try await leases.cluster.withController(
            configuration: configuration, clock: leases.clock, now: { leases.clock.time }, body)
    }

    private func setUp(_ scenario: Scenario) async throws {
        try await scenario.cluster.createNamespace("interlock-system")
        try await scenario.setUp()
        try await scenario.cluster.apply(Self.limit("old"))
        _ = try await scenario.cluster.expectObject(
            .configMap, ObjectKey(namespace: "interlock-system", name: PolicyRecord.name), to: "name the policy"
        ) {
            // Without the label, the admission policies of a real installation refuse the record.
            PolicyRecord.names(in: $0) == ["guard", "old"]
                && $0?[path: "metadata", "labels", "app.kubernetes.io/part-of"] == "interlock"
        }
    }

    @Test("a rename admits nothing that both policies deny")
    func rename() async throws {
        try await LeaseScenario.withCluster { leases in
            let scenario = leases.scenario
            try await withController(leases) {
                try await setUp(scenario)
                try await scenario.delete(GuardPolicy.self, ObjectKey(name: "old"))
                try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": 4]])
                #expect(try await scenario.decision(onPool: scenario.pool) == .stopped)
                try await scenario.cluster.apply(Self.limit("new"))
                try await leases.clock.advance(by: .seconds(3_601))
                try await scenario.cluster.expectReason("Denied", of: GPUNodePool.self, scenario.pool)
                #expect(try await scenario.admittedReplicas() == 2)
            }
        }
    }

    @Test("what it allowed goes on at once, and the rest after the settling time")
    func settles() async throws {
        try await LeaseScenario.withCluster { leases in
            let scenario = leases.scenario
            try await withController(leases) {
                try await setUp(scenario)
                try await scenario.delete(GuardPolicy.self, ObjectKey(name: "old"))
                try await scenario.cluster.expectPhase(
                    .succeeded, of: scenario.submit([.scale("h100", to: 3)], as: "small"))
                let large = try await scenario.submit([.scale("h100", to: 4)], as: "large")
                #expect(try await scenario.decision(onTask: large) == .stopped)
                try await leases.clock.advance(by: .seconds(3_601))
                try await scenario.cluster.expectPhase(.succeeded, of: large)
            }
        }
    }

    @Test("it counts although it was deleted while no controller ran")
    func restart() async throws {
        try await LeaseScenario.withCluster { leases in
            let scenario = leases.scenario
            try await withController(leases) { try await setUp(scenario) }
            try await scenario.delete(GuardPolicy.self, ObjectKey(name: "old"))
            let task = try await scenario.submit([.scale("h100", to: 4)])
            try await withController(leases) {
                #expect(try await scenario.decision(onTask: task) == .stopped)
                #expect(try await scenario.admittedReplicas() == 2)
                try await leases.clock.advance(by: .seconds(3_601))
                try await scenario.cluster.expectPhase(.succeeded, of: task)
            }
        }
    }

    @Test("it waives no approval while the watch has not shown its deletion")
    func laggingWatch() async throws {
        try await TestCluster.withDevCluster { base in
            try await LateWatch.run(of: GuardPolicy.kind, on: base) { watch, cluster in
                let scenario = Scenario(cluster: cluster)
                let questions = AsyncStream<Void>.makeStream()
                let isDeleted = Mutex(false)
                let access = FaultyAccess(cluster.controller.access) { moment, call in
                    if moment == .after, call == .list(GuardPolicy.kind), isDeleted.withLock(\.self) {
                        questions.continuation.yield()
                    }
                }
                try await cluster.withController(access: access) {
                    try await scenario.setUp()
                    watch.delay(.untilReleased)
                    try await scenario.delete(GuardPolicy.self, ObjectKey(name: "guard"))
                    isDeleted.withLock { $0 = true }
                    let task = try await scenario.submit([.delete(.gpuNodePool, "h100")])
                    // The second question for the policies shows that the first one led to no admission.
                    for await _ in questions.stream.prefix(2) {}
                    #expect(try await cluster.read(AgentTask.self, task)?.status.admission == nil)
                    watch.release()
                    try await cluster.expectPhase(.awaitingApproval, of: task)
                }
            }
        }
    }
}
