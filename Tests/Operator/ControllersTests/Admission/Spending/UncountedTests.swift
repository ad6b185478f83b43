import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import KubeCore
import Providers
import Testing

@Suite("Usage since the last update of a ledger", .timeLimit(.minutes(15)))
struct UncountedTests {
    /// Ten nodes for four minutes cost 53.33 USD. The daily budget is 60 USD.
    private func lease(_ stage: SpendStage, _ name: String) async throws -> TaskPhase? {
        let task = try await stage.scenario.submit([.scale("a", to: 10)], as: name) { $0.spec.lease = .minutes(4) }
        return try await stage.cluster.expect(AgentTask.self, task, to: "be decided") {
            [.succeeded, .denied, .awaitingApproval].contains($0.status.phase)
        }.status.phase
    }

    private func release(_ stage: SpendStage, _ name: String) async throws {
        let key = stage.scenario.key(name)
        let uid = try #require(try await stage.cluster.read(AgentTask.self, key)?.metadata.uid)
        try await stage.cluster.access.delete(
            ResourceReference(kind: AgentTask.kind, key: key), uid: uid, resourceVersion: nil)
        try await stage.cluster.expect(GPUNodePool.self, stage.scenario.key("a"), to: "have no lease") {
            $0.status.activeLeases.isEmpty
        }
    }

    @Test("releasing nodes and requesting them again does not exceed the daily budget", arguments: [true, false])
    func again(isReleased: Bool) async throws {
        try await SpendStage.open(at: "2026-11-21T23:40:00Z") { stage in
            try await stage.withController {
                try await stage.setUp { $0.maxDaily = Money(60) }
                try await stage.cluster.apply(
                    GPUNodePool.make("a", in: Scenario.namespace, floor: 0) { $0.spec.ceiling = 10 })
                try await stage.cluster.expectReason("Ready", of: GPUNodePool.self, stage.scenario.key("a"))
                #expect(try await lease(stage, "one") == .succeeded)
                try await stage.time.advance(by: 230)
                if isReleased {
                    try await release(stage, "one")
                } else {
                    let pool = stage.scenario.key("a")
                    let uid = try #require(try await stage.cluster.read(GPUNodePool.self, pool)?.metadata.uid)
                    try await stage.cluster.access.delete(
                        ResourceReference(kind: GPUNodePool.kind, key: pool), uid: uid, resourceVersion: nil)
                    _ = try await stage.cluster.expectObject(GPUNodePool.kind, pool, to: "be gone") { $0 == nil }
                    try await stage.cluster.apply(
                        GPUNodePool.make("a", in: Scenario.namespace, floor: 0) { $0.spec.ceiling = 10 })
                    try await stage.cluster.expectReason("Ready", of: GPUNodePool.self, pool)
                }
                try await stage.time.advance(by: 30)
                #expect(try await lease(stage, "two") == .denied)
                let messages = try await stage.cluster.read(AgentTask.self, stage.scenario.key("two"))?
                    .status.verdict?.rules.map(\.message)
                #expect(
                    messages?.contains { $0.contains("51.12 is spent") } == true,
                    "\(messages ?? [])")
            }
            // After a restart, the pools themselves show the usage.
            guard isReleased else { return }
            try await stage.time.advance(by: 30)
            let phase = try await stage.withController { try await lease(stage, "three") }
            #expect(phase == .denied)
        }
    }
}
