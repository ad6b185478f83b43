import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Tasks with a lease")
struct LeaseScenarioTests {
    @Test("a lease adds nodes without a change of the pool's spec, warns before its end, and ends by itself")
    func life() async throws {
        try await LeaseScenario.run { leases in
            let before = try #require(try await leases.cluster.read(GPUNodePool.self, leases.pool))
            let key = try await leases.lease(6)
            let task = try await leases.cluster.expectPhase(.succeeded, of: key)
            let pool = try await leases.expectNodes(6)
            #expect(pool.spec == before.spec)
            #expect(pool.metadata.generation == before.metadata.generation)
            #expect(pool.metadata.annotations == before.metadata.annotations)
            #expect(pool.status.base?.replicas == 2)
            #expect(pool.status.admittedBy == before.status.admittedBy)
            let activeLease = try #require(pool.status.activeLeases.first)
            #expect(activeLease.taskUID == task.metadata.uid)
            #expect(activeLease.digest == task.status.admission?.digest)
            #expect(activeLease.from == task.status.lease?.from)
            #expect(activeLease.until == task.status.lease?.until)
            #expect(pool.status.scaling.first?.to == 6)
            try await leases.clock.advance(by: .seconds(6 * 3600 - 800))
            let warned = try await leases.cluster.expect(GPUNodePool.self, leases.pool, to: "warn of the end") {
                $0.status.conditions[ConditionType.leaseEnding] != nil
            }
            #expect(warned.status.activeLeases.first?.warnedAt != nil)
            #expect(warned.status.admitted?.desiredReplicas == 6)
            try await leases.cluster.expect(AgentTask.self, key, to: "warn of the end") {
                $0.status.conditions[ConditionType.leaseEnding] != nil
            }
            try await leases.clock.advance(by: .seconds(900))
            let returned = try await leases.expectNodes(2)
            #expect(returned.status.activeLeases.isEmpty)
            #expect(returned.status.base == nil)
            #expect(returned.status.admitted == before.spec)
            #expect(returned.status.conditions[ConditionType.leaseEnding] == nil)
            let ended = try await leases.cluster.expect(AgentTask.self, key, to: "show the end of the lease") {
                $0.status.lease?.endedAt != nil
            }
            #expect(ended.status.phase == .succeeded)
            #expect(ended.status.message?.contains("the lease ended at") == true)
        }
    }

    @Test("of two leases the larger counts, and each ends at its own time")
    func twoEnds() async throws {
        try await LeaseScenario.run { leases in
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(5, for: .hours(4), as: "long"))
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(9, for: .hours(1), as: "short"))
            try await leases.expectNodes(9)
            try await leases.clock.advance(by: .seconds(3600))
            try await leases.expectNodes(5)
            try await leases.clock.advance(by: .seconds(3 * 3600))
            try await leases.expectNodes(2)
        }
    }

    @Test("a GitOps tool that keeps applying the base changes nothing")
    func syncing() async throws {
        try await LeaseScenario.run { leases in
            let key = try await leases.lease(6)
            for _ in 0..<5 {
                try await leases.sync(replicas: 2)
                try await leases.clock.advance(by: .seconds(5))
            }
            try await leases.cluster.expectPhase(.succeeded, of: key)
            let pool = try await leases.expectNodes(6)
            for _ in 0..<20 {
                try await leases.sync(replicas: 2)
                try await leases.clock.advance(by: .seconds(5))
            }
            let after = try await leases.expectNodes(6)
            #expect(after.metadata.generation == pool.metadata.generation)
            #expect(after.status.scaling == pool.status.scaling)
            #expect(after.status.plan == nil)
        }
    }

    @Test("an edit during a lease is compared with the base, and stays after the lease")
    func baseEdit() async throws {
        try await LeaseScenario.run { leases in
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(6, for: .hours(1)))
            try await leases.sync(replicas: 4)
            let edited = try await leases.cluster.expect(GPUNodePool.self, leases.pool, to: "have the edit") {
                $0.status.base?.replicas == 4
            }
            #expect(edited.status.admitted?.desiredReplicas == 6)
            #expect(edited.status.activeLeases.count == 1)
            // A lower ceiling also limits the lease.
            try await leases.sync(replicas: 4, ceiling: 5)
            try await leases.expectNodes(5)
            try await leases.clock.advance(by: .seconds(3600))
            try await leases.expectNodes(4)
        }
    }

    @Test("nodes of a lease become permanent only with an admission")
    func keeping() async throws {
        try await LeaseScenario.run { leases in
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(6))
            try await leases.scenario.policy { $0.approvals = [.make(quorum: 1, when: "cost.hourlyDelta > 100.0")] }
            try await leases.sync(replicas: 6)
            let pool = try await leases.cluster.expectReason("AwaitingApproval", of: GPUNodePool.self, leases.pool)
            #expect(pool.status.plan?.cost?.hourlyDelta == Money(320))
            #expect(pool.status.admittedBase?.replicas == 2)
            let other = try await leases.lease(6, as: "another")
            let task = try await leases.cluster.expectPhase(.awaitingApproval, of: other)
            #expect(task.status.plan?.cost?.hourlyDelta == Money(320))
        }
    }

    @Test("the lease ends when its task is deleted, even while no controller runs")
    func deletion() async throws {
        try await LeaseScenario.withCluster { leases in
            try await leases.withController {
                try await leases.setUp()
                let key = try await leases.lease(6)
                try await leases.cluster.expectPhase(.succeeded, of: key)
                try await leases.expectNodes(6)
                try await leases.delete(key)
                try await leases.expectNodes(2)
                try await leases.cluster.expectPhase(.succeeded, of: leases.lease(7))
                try await leases.expectNodes(7)
            }
            try await leases.delete(leases.scenario.key("burst"))
            // A new task of the same name, which waits for approval, has no lease.
            try await leases.cluster.apply(
                GuardPolicy.make("guard") { $0.approvals = [.make(quorum: 1, when: "true")] })
            try await leases.lease(7)
            try await leases.withController {
                try await leases.expectNodes(2)
                try await leases.cluster.expectPhase(.awaitingApproval, of: leases.scenario.key("burst"))
            }
        }
    }

    @Test("a renewal needs an admission, and the lease lasts until its end or that admission")
    func renewal() async throws {
        try await LeaseScenario.run { leases in
            let key = try await leases.lease(6, for: .hours(1))
            let first = try await leases.cluster.expectPhase(.succeeded, of: key)
            try await leases.scenario.policy { $0.approvals = [.make(quorum: 1, when: "true")] }
            try await leases.clock.advance(by: .seconds(1800))
            try await leases.lease(6, for: .hours(2))
            let waiting = try await leases.cluster.expectPhase(.awaitingApproval, of: key)
            #expect(waiting.status.plan?.cost?.hourlyDelta == Money(320))
            let pool = try await leases.expectNodes(6)
            #expect(pool.status.activeLeases.first?.until == first.status.lease?.until)
            try await leases.scenario.approve(key, by: "alice", digest: try #require(waiting.status.plan?.digest))
            let renewed = try await leases.cluster.expect(AgentTask.self, key, to: "be renewed") {
                $0.status.phase == .succeeded && $0.status.observedGeneration == 2
            }
            let after = try await leases.cluster.expect(GPUNodePool.self, leases.pool, to: "have the new end") {
                $0.status.activeLeases.map(\.until) == [renewed.status.lease?.until]
            }
            #expect(after.status.admitted?.desiredReplicas == 6)
            try await leases.clock.advance(by: .seconds(3600))
            try await leases.expectNodes(6)
            try await leases.clock.advance(by: .seconds(3600))
            try await leases.expectNodes(2)
        }
    }

    static let invalid: [(String, [TaskChange], DurationString)] = [
        ("may only set replicas", [.apply(.gpuNodePool, "h100", ["replicas": 6, "region": "eu-north-1"])], .hours(1)),
        ("may only set replicas", [.apply(.agentConfig, "devops-assistant", ["model": "small-1"])], .hours(1)),
        ("may only set replicas", [.delete(.gpuNodePool, "h100")], .hours(1)),
        ("does not exist", [.scale("l4", to: 6)], .hours(1)),
        ("at most 20 nodes", [.scale("h100", to: 21)], .hours(1)),
        ("a lease can only scale up", [.scale("h100", to: 2)], .hours(1)),
        ("is too short; it must be at least 1s", [.scale("h100", to: 6)], DurationString(milliseconds: 999)),
    ]

    @Test("a task whose change cannot be a lease is denied with a message, and nothing is written", arguments: invalid)
    func denied(message: String, changes: [TaskChange], length: DurationString) async throws {
        try await LeaseScenario.run { leases in
            let key = try await leases.scenario.submit(changes, as: "burst") { $0.spec.lease = length }
            let task = try await leases.cluster.expectPhase(.denied, of: key)
            #expect(task.status.message?.contains(message) == true)
            let pool = try await leases.expectNodes(2)
            #expect(pool.status.activeLeases.isEmpty)
        }
    }

    @Test("leases that follow each other for longer than maxLease need a person, whose approval starts the count again")
    func renewed() async throws {
        try await LeaseScenario.run { leases in
            try await leases.scenario.policy {
                $0.bounds = PolicyBounds()
                $0.bounds?.maxLease = .minutes(4)
            }
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(3, for: .minutes(3), as: "first"))
            try await leases.clock.advance(by: .seconds(100))
            let second = try await leases.lease(3, for: .minutes(3), as: "second")
            let plan = try await leases.cluster.expectPhase(.awaitingApproval, of: second).status.plan
            try await leases.scenario.approve(second, by: "alice", digest: try #require(plan?.digest))
            try await leases.cluster.expectPhase(.succeeded, of: second)
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(3, for: .minutes(3), as: "third"))
        }
    }

    @Test("a lease longer than maxLease is denied, and its length limits the worst-case cost")
    func bounded() async throws {
        try await LeaseScenario.run { leases in
            try await leases.scenario.policy {
                $0.bounds = PolicyBounds()
                $0.bounds?.maxLease = .hours(2)
            }
            let task = try await leases.cluster.expectPhase(.denied, of: leases.lease(6, for: .hours(3)))
            #expect(task.status.verdict?.rules.contains { $0.rule == "maxLease" } == true)
            let other = try await leases.cluster.expectPhase(.succeeded, of: leases.lease(6, for: .hours(2), as: "ok"))
            #expect(other.status.plan?.cost?.worstCase == Money(640))
        }
    }
}

extension LeaseScenario {
    func delete(_ task: ObjectKey) async throws {
        let uid = try await cluster.read(AgentTask.self, task)?.metadata.uid ?? ""
        try await cluster.access.delete(
            ResourceReference(kind: AgentTask.kind, key: task), uid: uid, resourceVersion: nil)
    }
}
