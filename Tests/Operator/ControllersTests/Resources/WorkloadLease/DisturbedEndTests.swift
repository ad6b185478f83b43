import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Synchronization
import Testing

@testable import Controllers

@Suite("Ends beside budgets, failures and many leases", .timeLimit(.minutes(10)))
struct DisturbedEndTests {
    private static func withWork(
        stalling kind: ResourceKind? = nil,
        _ body: @Sendable (RestartStage, WriteStage, DisturbedSources) async throws -> Void
    ) async throws {
        try await TestCluster.withDevCluster { cluster in
            let world = RestartStage(leases: LeaseScenario(scenario: Scenario(cluster: cluster), clock: LeapingClock()))
            let sources = DisturbedSources(cluster.sources, kind, .stalled)
            try await world.createCluster()
            try await world.lead(sources) { stage in
                try await world.createWork(stage)
                try await body(world, stage, sources)
            }
        }
    }

    /// Fires the controller's timers without moving the date.
    private static func reconcile(_ stage: WriteStage, until what: String, _ isMet: () async throws -> Bool)
        async throws
    {
        try await poll(what) {
            stage.leases.clock.advanceWithoutWaiting(by: .seconds(2))
            return try await isMet()
        }
    }

    @Test(
        "a spent budget ends work after a notice; if the policy withdraws that, a halt can still end it",
        arguments: [false, true])
    func budget(isWithdrawn: Bool) async throws {
        try await Self.withWork { world, stage, _ in
            func edit(_ budget: JSONValue) async throws {
                try await world.cluster.edit(GuardPolicy.self, ObjectKey(name: "guard"), ["spec": ["budget": budget]])
            }
            func lease() -> WorkloadLease? { stage.controller.cluster.workloadLeases.first { $0.name == "running" } }
            try await world.time.advance(by: 120)
            try await edit(["maxMonthly": "0.01", "onExhausted": "EndWorkloads"])
            try await Self.reconcile(stage, until: "the notice") { lease()?.noticeAt != nil }
            #expect(try await stage.spec(of: "running")?["replicas"] == 30)
            if isWithdrawn {
                try await edit(["onExhausted": .null])
                try await world.time.advance(by: 61)
                try await Self.reconcile(stage, until: "the withdrawal") { lease()?.endedAt != nil }
                let work = AgentWork.all(in: WorkloadList(stage.controller.cluster.countedWorkloads), currency: nil)
                #expect(work.contains { $0.lease.name == "running" && $0.canEnd })
            } else {
                try await world.time.advance(by: 901)
                try await Self.reconcile(stage, until: "the end") {
                    try await stage.spec(of: "running")?["replicas"] == 0
                }
            }
        }
    }

    @Test("a grant can be returned while the prices are unread")
    func unreadPrices() async throws {
        try await Self.withWork(stalling: PriceBook.kind) { world, stage, sources in
            sources.stallLists()
            sources.clock.advanceWithoutWaiting(by: .seconds(400))
            try await poll("stale prices") { stage.controller.cluster.notReadyReason() != nil }
            try await world.cluster.edit(AgentTask.self, stage.key("sweep"), ["spec": ["suspend": true]])
            try await stage.expectSpec(of: "train", WriteStage.job, "suspend", true)
            sources.end()
        }
    }

    @Test("a grant ends on time although its status cannot be written")
    func unwritableGrant() async throws {
        try await LeaseScenario.withCluster { leases in
            let isBroken = Mutex(false)
            let access = FaultyAccess(leases.cluster.controller.access) { _, call in
                guard call.isWrite, call.key.name == "sweep", isBroken.withLock({ $0 }) else { return }
                throw Status(code: 500, reason: "InternalError", message: "a webhook is down")
            }
            try await WriteStage.lead(leases, access: access) { stage in
                try await stage.setUp()
                try await stage.policy(WriteStage.asksAlways)
                try await stage.grant(Grant(lasting: .hours(1), gpus: 4, budget: Money(300)))
                try #require(
                    try await stage.create(WriteStage.work(WriteStage.job, "one"), WriteStage.job).refusal == nil)
                isBroken.withLock { $0 = true }
                try await stage.pass(minutes: 65)
                try await stage.expectSpec(of: "one", WriteStage.job, "suspend", true)
            }
        }
    }

    @Test("among many leases, the one that a person keeps is noticed, and the others end")
    func many() async throws {
        try await WriteStage.run(policy: { $0.approvals = [.make(quorum: 1, when: "false")] }) { stage in
            let names = (0..<8).map { "work-\($0)" }
            func annotated(_ key: String, _ value: JSONValue) -> JSONValue {
                ["metadata": ["annotations": .object([key: value])]]
            }
            for name in names {
                let work = WriteStage.workload(name, replicas: 1).merging(patch: annotated(InterlockKey.lease, "1h"))
                try #require(try await stage.create(work, WriteStage.deployment).refusal == nil)
            }
            try await stage.pass(minutes: 5)
            try await stage.edit(annotated(InterlockKey.keep, "true"), of: names[0])
            try await stage.pass(minutes: 10)
            try await stage.expectLease(of: names[0], to: "is given up") { $0.isForeign == true }
            try await stage.passEnd(of: Array(names.dropFirst()), noticedAfter: 40)
            for name in names {
                try await stage.expectSpec(of: name, WriteStage.deployment, "replicas", name == names[0] ? 1 : 0)
            }
        }
    }

    @Test("a bare pod that a person keeps just before its deletion stays")
    func keptAtLast() async throws {
        try await LeaseScenario.withCluster { leases in
            let access = FaultyAccess(leases.cluster.controller.access) { moment, call in
                guard moment == .before, case .delete(let pod) = call, call.key.name == "one" else { return }
                let kept: JSONValue = ["metadata": ["annotations": .object([InterlockKey.keep: "true"])]]
                _ = try await leases.cluster.access.merge(pod, kept, into: .object)
            }
            try await WriteStage.lead(leases, access: access) { stage in
                try await stage.setUp()
                try await stage.policy(WriteStage.asksAlways)
                try await stage.grant(Grant(lasting: .hours(1), gpus: 4, budget: Money(300)))
                try #require(try await stage.create(WriteStage.work(.pod, "one"), .pod).refusal == nil)
                try await stage.pass(minutes: 65)
                try await Self.reconcile(stage, until: "the takeover") {
                    stage.controller.cluster.workloadLeases.contains { $0.name == "one" && $0.isForeign == true }
                }
                #expect(try await stage.cluster.access.get(stage.reference("one", .pod)) != nil)
            }
        }
    }
}
