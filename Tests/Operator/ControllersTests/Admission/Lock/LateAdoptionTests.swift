import Controllers
import InterlockAPI
import InterlockTestKit
import KubeCore
import Providers
import Synchronization
import Testing

@Suite("An adoption that the cache of pools does not show yet")
struct LateAdoptionTests {
    @Test("the nodes keep counting after the task that reserved them is gone")
    func reservationEndsFirst() async throws {
        try await Scenario.withCluster { direct in
            try await LateWatch.run(of: GPUNodePool.kind, on: direct.cluster) { watch, cluster in
                let scenario = Scenario(cluster: cluster)
                let isArmed = Mutex(false)
                let pool = ResourceReference(kind: GPUNodePool.kind, key: scenario.pool)
                let access = FaultyAccess(cluster.controller.access) { moment, call in
                    if moment == .before, call == .merge(pool, .status), isArmed.withLock({ $0 }) {
                        watch.delay(.untilReleased)
                    }
                }
                try await cluster.withController(access: access) {
                    try await scenario.setUp()
                    try await scenario.addPool("other")
                    try await scenario.policy {
                        $0.bounds = PolicyBounds()
                        $0.bounds?.maxGPUs = 40
                    }
                    isArmed.withLock { $0 = true }
                    let first = try await scenario.submit([.scale("h100", to: 3)], as: "first")
                    try await cluster.expectApplied(3, to: scenario.pool)
                    try await scenario.delete(AgentTask.self, first)
                    // One watch brings both, so the controller sees the deletion first.
                    let second = try await scenario.submit([.scale("other", to: 3)], as: "second")
                    let decided = try await cluster.expect(AgentTask.self, second, to: "have a verdict") {
                        $0.status.verdict != nil
                    }
                    #expect(decided.status.verdict?.decision == .deny)
                    watch.release()
                }
            }
        }
    }
}
