import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@Suite("A pool's own lease")
struct PoolLeaseTests {
    @Test("a pool returns to its floor when its own lease ends, and an admitted edit starts the lease again")
    func own() async throws {
        try await LeaseScenario.run { leases in
            try await leases.sync(replicas: 5) { $0.spec.lease = .hours(2) }
            try await leases.expectNodes(5)
            try await leases.clock.advance(by: .seconds(7200 - 600))
            let warned = try await leases.cluster.expect(GPUNodePool.self, leases.pool, to: "warn of the end") {
                $0.status.conditions[ConditionType.leaseEnding]?.message.contains("minimum size of 1") == true
            }
            #expect(warned.status.admitted?.desiredReplicas == 5)
            try await leases.clock.advance(by: .seconds(700))
            let ended = try await leases.expectNodes(1)
            #expect(ended.status.scaleDowns.map(\.reason) == [.leaseEnded])
            #expect(ended.status.scaleDowns.first?.digest.hasPrefix("sha256:") == true)
            #expect(ended.status.admittedBase?.replicas == 5)
            #expect(ended.spec.replicas == 5)
            // Applying the same spec again changes nothing.
            for _ in 0..<5 {
                try await leases.sync(replicas: 5) { $0.spec.lease = .hours(2) }
                try await leases.clock.advance(by: .seconds(5))
            }
            try await leases.expectNodes(1)
            try await leases.sync(replicas: 4) { $0.spec.lease = .hours(2) }
            let again = try await leases.expectNodes(4)
            #expect(again.status.scaleDowns.isEmpty)
        }
    }

    @Test("a task can ask for the nodes of the spec again")
    func lifted() async throws {
        try await LeaseScenario.run { leases in
            try await leases.sync(replicas: 5) { $0.spec.lease = .hours(1) }
            try await leases.expectNodes(5)
            try await leases.clock.advance(by: .seconds(3600))
            try await leases.expectNodes(1)
            let key = try await leases.scenario.submit([.scale("h100", to: 5)]) {
                $0.spec.changes[0].timeout = .minutes(5)
            }
            let task = try await leases.cluster.expect(AgentTask.self, key, to: "be planned") {
                $0.status.plan != nil || $0.status.phase == .denied
            }
            #expect(task.status.plan?.cost?.hourlyDelta == Money(320) || task.status.phase == .denied)
        }
    }

    @Test("a later lease adds its own nodes, and the pool returns to its floor after it")
    func leaseAfter() async throws {
        try await LeaseScenario.run { leases in
            try await leases.sync(replicas: 5) { $0.spec.lease = .hours(1) }
            try await leases.expectNodes(5)
            try await leases.clock.advance(by: .seconds(3600))
            try await leases.expectNodes(1)
            try await leases.clock.advance(by: .seconds(5))
            let task = try await leases.cluster.expectPhase(.succeeded, of: leases.lease(3, for: .hours(1)))
            #expect(task.status.plan?.cost?.hourlyDelta == Money(160))
            try await leases.expectNodes(3)
            try await leases.clock.advance(by: .seconds(3600))
            try await leases.expectNodes(1)
        }
    }

    @Test("a lease that begins after the end of the pool's own lease stays")
    func nothingTaken() async throws {
        try await LeaseScenario.run { leases in
            try await leases.sync(replicas: 1) { $0.spec.lease = .hours(1) }
            try await leases.expectNodes(1)
            try await leases.clock.advance(by: .seconds(3700))
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(3, for: .hours(1)))
            let pool = try await leases.expectNodes(3)
            #expect(pool.status.scaleDowns.isEmpty)
        }
    }
}
