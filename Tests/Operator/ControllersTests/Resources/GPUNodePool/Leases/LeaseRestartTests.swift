import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Leases and restarts at any time")
struct LeaseRestartTests {
    static let instants: [(Int, FaultyAccess.Moment)] =
        (1...8).flatMap { [($0, FaultyAccess.Moment.before), ($0, .after)] }

    @Test(
        "after a crash at any write, the next controller completes the lease and ends it in time",
        arguments: instants)
    func kill(write: Int, moment: FaultyAccess.Moment) async throws {
        try await LeaseScenario.withCluster { leases in
            try await leases.withController { try await leases.setUp() }
            let before = try #require(try await leases.cluster.read(GPUNodePool.self, leases.pool))
            let key = try await leases.lease(6, for: .hours(1))
            let crash = CrashPoint(at: write, moment, of: leases.cluster.controller.access)
            try await leases.withController(access: crash.access) {
                await crash.orEnd {
                    guard (try? await leases.cluster.expectPhase(.succeeded, of: key)) != nil else { return }
                    guard (try? await leases.clock.advance(by: .seconds(3600))) != nil else { return }
                    _ = try? await leases.expectNodes(2)
                }
            }
            let second = FaultyAccess(leases.cluster.controller.access)
            try await leases.withController(access: second) {
                let task = try await leases.cluster.expectPhase(.succeeded, of: key)
                let until = try #require(task.status.lease?.until)
                if leases.clock.time < until {
                    try await leases.expectNodes(6)
                    try await leases.clock.advance(by: .seconds(3600))
                }
                try await leases.cluster.expect(AgentTask.self, key, to: "have ended") {
                    $0.status.lease?.endedAt != nil
                }
                let pool = try await leases.expectNodes(2)
                #expect(pool.spec == before.spec)
                #expect(pool.metadata.generation == before.metadata.generation)
                // One record for the start and one for the end, despite retries.
                #expect(pool.status.scaling.prefix(2).map(\.to) == [2, 6])
                #expect(pool.status.scaling.count == before.status.scaling.count + 2)
            }
            let applied = (crash.access.writes + second.writes).filter {
                guard case .apply(let address, _, _) = $0 else { return false }
                return address.key == leases.pool
            }
            #expect(applied.isEmpty, "the pool's spec is never written")
        }
    }
}
