import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Summaries
import Synchronization
import Testing

@testable import Controllers

@Suite("A restart with an unread kind", .timeLimit(.minutes(20)))
struct UnreadKindTests {
    private enum Answer: Equatable {
        case passes, asks, denied, undecided
    }

    /// The writes of the agent, each with its undisturbed answer. 100 more replicas fit the budget only by themselves.
    private static let writes: [(name: String, replicas: Int, answer: Answer)] = [
        ("approved", 20, .passes), ("more", 100, .denied), ("dear", 2, .asks), ("more", 2, .passes),
    ]

    @Test(
        "changes no verdict, plan or amount, whichever kind it is",
        arguments: [DisturbedSources.Fault.delayed, .failing, .forbidden, .stalled])
    func table(fault: DisturbedSources.Fault) async throws {
        try await Self.withWork { world, kinds in
            #expect(
                Set(kinds.map(\.kind)).isSuperset(of: ["Pod", "Node", "NodePool", "ReplicaSet", "Job", "PriceBook"]))
            let plans = try await Self.plans(in: world)
            for kind in kinds {
                let sources = DisturbedSources(world.cluster.sources, kind, fault)
                let row: Comment = "\(kind.kind) \(fault)"
                try await world.time.advance(by: 12)
                try await world.lead(sources) { stage in
                    try await Self.disturb(sources, stage)
                    for write in Self.writes {
                        var answer = try await Self.answer(write.name, write.replicas, stage)
                        // Only a real write can use up or outdate an approval.
                        if answer == .undecided, write.name == "approved", ["Node", "NodePool"].contains(kind.kind) {
                            answer = try await Self.answer(write.name, write.replicas, stage, isDryRun: false)
                        }
                        #expect([write.answer, .undecided].contains(answer), "\(row): \(write)")
                    }
                    if !ClusterCache.kinds.contains(kind) {
                        #expect(try await Self.answer("running", 1, stage) == .passes, "\(row): a decrease")
                        try await Self.reconcile(stage)
                    }
                    #expect(try await Self.plans(in: world) == plans, row)

                    try await Self.recover(sources, stage)
                    try await Self.expectUndisturbed(world, stage, row)
                    #expect(try await Self.plans(in: world) == plans, row)
                }
            }
            try await world.lead(DisturbedSources(world.cluster.sources)) { stage in
                try await Self.expectUndisturbed(world, stage, "the end")
                #expect(try await stage.write(WriteStage.replicas(20), to: "approved"))
            }
        }
    }

    @Test("a kind that stays forbidden is stuck, and a halt and work without GPUs do not wait for it")
    func stuck() async throws {
        try await Self.withWork { world, _ in
            let sources = DisturbedSources(world.cluster.sources, .node, .forbidden)
            try await world.lead(sources) { stage in
                try await Self.disturb(sources, stage)
                try await world.time.advance(by: 60)
                try await poll("a stuck state") {
                    stage.controller.health.stuck.contains { $0.reason == .kindUnreadable }
                }
                let policy = ObjectKey(name: "guard")
                try await world.cluster.expect(GuardPolicy.self, policy, to: "name the kind, and no total") {
                    $0.status.conditions[ConditionType.workloadsUnknown]?.message.contains("watch nodes") == true
                        && $0.status.hourlyCommitted == nil
                }
                #expect(try await Self.answer("more", 2, stage) == .undecided)
                var plain = WriteStage.work(WriteStage.deployment, "web", container: ["resources": .null])
                plain["spec"]?["template"]?["spec"]?["nodeSelector"] = nil
                _ = try await world.cluster.access.create(WriteStage.deployment, in: stage.namespace, plain)
                #expect(try await Self.answer("web", 2, stage) == .passes)

                try await world.cluster.edit(GuardPolicy.self, policy, ["spec": ["halt": true]])
                try await poll("the halt") { try await Self.answer("more", 2, stage) == .denied }
                try await Self.recover(sources, stage)
                try await poll("no stuck state") {
                    !stage.controller.health.stuck.contains { $0.reason == .kindUnreadable }
                }
            }
        }
    }

    @Test("a silent kind asks for one list, and becomes stale even if that list never begins")
    func unbegunList() async throws {
        try await Self.withWork { world, _ in
            try await world.lead(DisturbedSources(world.cluster.sources)) { stage in
                try await Self.expectUndisturbed(world, stage, "before the silence")
                let watched = try #require(stage.controller.cluster.workloads.wanted.first { $0.role == .nodes })
                let recorder = WorkloadRecorder(watched, stage.controller.writes.judge(through: nil).pipeline.context)
                await recorder.endList(in: .current)
                var requests = 0
                for _ in 0..<20 where await recorder.age(by: WorkloadSource.interval) { requests += 1 }
                #expect(requests == 1)
                #expect(Self.lacks(.node, stage))
            }
        }
    }

    @Test("a new leader decides nothing on a silent watch, and a snapshot stays incomplete when the list arrives")
    func takeover() async throws {
        try await Self.withWork { world, _ in
            let sources = DisturbedSources(world.cluster.sources, WriteStage.deployment, .stalled)
            try await world.lead(sources) { stage in
                try await Self.expectUndisturbed(world, stage, "before the takeover")
                sources.stallLists()
                try await stage.edit(WriteStage.replicas(110), of: "running")
                try await world.time.advance(by: 10)
                await stage.controller.workloads.confirm()
                #expect(try await Self.answer("more", 2, stage) == .undecided)
                let snapshot = try stage.controller.cluster.snapshot(at: world.time.now)
                try await Self.recover(sources, stage)
                #expect(throws: NotReady.self) { try snapshot.complete() }
                #expect(try await Self.answer("more", 2, stage) == .denied)
            }
        }
    }

    @Test("a watch that fails makes its kind unread at once, until a new one has started")
    func failingWatch() async throws {
        try await Self.withWork { world, _ in
            let sources = DisturbedSources(world.cluster.sources, WriteStage.deployment, .unwatchable)
            try await world.lead(sources) { stage in
                try await Self.disturb(sources, stage)
                try await stage.edit(WriteStage.replicas(110), of: "running")
                #expect(try await Self.answer("more", 2, stage) == .undecided)
                try await Self.recover(sources, stage)
                try await poll("the missed change") { try await Self.answer("more", 2, stage) == .denied }
            }
        }
    }

    @Test("a Helm command waits for a list, because Helm would not try again")
    func lateListForHelm() async throws {
        /// Lets the list arrive when somebody waits.
        struct RecoveringClock: Clock {
            let recover: @Sendable () async throws -> Void
            var now: ContinuousClock.Instant { .now }
            var minimumResolution: Duration { .zero }

            func sleep(until deadline: ContinuousClock.Instant, tolerance: Duration?) async throws {
                // The long wait is the limit of the plan, which cancels it.
                if deadline - now < .seconds(1) { try await recover() } else { try await poll("the plan") { false } }
            }
        }
        try await Self.withWork { world, _ in
            let sources = DisturbedSources(world.cluster.sources, .pod, .delayed)
            try await world.lead(sources) { stage in
                try await Self.disturb(sources, stage)
                let usual = stage.controller.writes.judge(through: nil)
                let clock = RecoveringClock { try await Self.recover(sources, stage) }
                let record = HelmPlanTests.record("pending-install", [WriteStage.workload("news", replicas: 1)])
                let review = try stage.review(
                    "CREATE", about: "sh.helm.release.v1.news.v1", .secret, ["object": record])
                let answer = await WriteJudge(pipeline: usual.pipeline, clock: clock, link: usual.link).answer(review)
                #expect(answer.refusal?.code != 503, "\(answer)")
            }
        }
    }

    @Test("a kind that may not be watched is listed again for a decision")
    func onlyListable() async throws {
        try await Self.withWork { world, _ in
            let sources = DisturbedSources(world.cluster.sources, WriteStage.deployment, .onlyListable)
            try await world.lead(sources) { stage in
                try await Self.disturb(sources, stage)
                try await Self.expectUndisturbed(world, stage, "the first list")
                try await stage.edit(WriteStage.replicas(110), of: "running")
                try await world.time.advance(by: 3)
                #expect(try await [.denied, .undecided].contains(Self.answer("more", 2, stage)))
            }
        }
    }

    @Test("a plan that is pending approval outlasts a 403 from an API server that is starting")
    func briefRefusal() async throws {
        try await LeaseScenario.withCluster { leases in
            let isStarting = Mutex(false)
            let access = FaultyAccess(leases.cluster.controller.access) { _, call in
                guard call.key.name == "chat", isStarting.withLock({ $0 }) else { return }
                throw Status(
                    code: 403, reason: "Forbidden", message: #"User "interlock" cannot get resource "deployments""#)
            }
            try await WriteStage.lead(leases, access: access) { stage in
                try await stage.setUp()
                try await stage.policy(WriteStage.asksAlways)
                try await stage.write(WriteStage.replicas(3))
                let task = try await stage.waitingTask()
                isStarting.withLock { $0 = true }
                try await stage.scenario.approve(task.key, by: "alice", digest: try #require(task.status.plan?.digest))
                try await stage.cluster.expect(AgentTask.self, task.key, to: "be held") { $0.status.isHeld }
                isStarting.withLock { $0 = false }
                try await stage.pass(minutes: 1, step: 1)
                try await stage.cluster.expectPhase(.applying, of: task.key)
            }
        }
    }

    @Test("an agent can scale down, but not up, while the API server cannot list autoscalers")
    func autoscalers() async throws {
        try await LeaseScenario.withCluster { leases in
            let access = FaultyAccess(leases.cluster.controller.access) { _, call in
                if case .list(let kind) = call, kind.kind == "HorizontalPodAutoscaler" {
                    throw Status(code: 500, reason: "InternalError", message: "etcd is unavailable")
                }
            }
            try await WriteStage.lead(leases, access: access) { stage in
                try await stage.setUp()
                try await stage.policy { _ in }
                #expect(try await stage.write(WriteStage.replicas(1)))
                #expect(try await Self.answer("chat", 2, stage) == .undecided)
            }
        }
    }

    /// - Parameter body: gets every installed kind that a controller has watched, so a new one needs no edit here.
    private static func withWork(_ body: @Sendable (RestartStage, [ResourceKind]) async throws -> Void) async throws {
        try await TestCluster.withDevCluster { cluster in
            let world = RestartStage(leases: LeaseScenario(scenario: Scenario(cluster: cluster), clock: LeapingClock()))
            let sources = DisturbedSources(cluster.sources)
            try await world.createCluster()
            try await world.lead(sources) { stage in
                try await world.createWork(stage)
                try await world.time.advance(by: 17)
                try await expectUndisturbed(world, stage, "no restart")
            }
            var kinds: [ResourceKind] = []
            for kind in sources.watched where try await cluster.sources.serves(kind) { kinds.append(kind) }
            try await body(world, kinds.sorted { $0.kind < $1.kind })
        }
    }

    private static func lacks(_ kind: ResourceKind?, _ stage: WriteStage) -> Bool {
        stage.controller.cluster.workloads.unread.contains { $0.kind.name == kind?.kind }
    }

    /// Returns when the fault has hit, and the controller has read everything else.
    private static func disturb(_ sources: DisturbedSources, _ stage: WriteStage) async throws {
        let cache = stage.controller.cluster.workloads
        try await poll("a request for \(String(describing: sources.kind))") { sources.hasHit }
        if sources.fault != .stalled, ClusterCache.kinds.contains(where: { $0 == sources.kind }) { return }
        _ = await stage.controller.waitUntilSynced()
        if sources.fault == .stalled {
            try await poll("all lists") { cache.unread.isEmpty }
            sources.stallLists()
            sources.clock.advanceWithoutWaiting(by: .seconds(400))
            try await poll("a stale \(String(describing: sources.kind)), among \(cache.unread)") {
                guard cache.wanted.contains(where: { $0.kind.name == sources.kind?.kind }) else { return true }
                stage.leases.clock.advanceWithoutWaiting(by: .seconds(30))
                return lacks(sources.kind, stage)
            }
        }
        try await poll("the other lists") { cache.unread.allSatisfy { $0.kind.name == sources.kind?.kind } }
    }

    private static func recover(_ sources: DisturbedSources, _ stage: WriteStage) async throws {
        let cluster = stage.controller.cluster
        sources.end()
        try await poll("all lists: \(cluster.workloads.unread)") {
            if cluster.workloads.unread.contains(where: { $0.message.contains("permission") }) {
                stage.leases.clock.advanceWithoutWaiting(by: .seconds(5))
            }
            sources.clock.advanceWithoutWaiting(by: .milliseconds(200))
            return cluster.notReadyReason() == nil && cluster.workloads.unread.isEmpty
        }
    }

    private static func expectUndisturbed(_ world: RestartStage, _ stage: WriteStage, _ row: Comment) async throws {
        for write in writes {
            var found = Answer.undecided
            try await poll("\(row): a verdict on \(write)") {
                found = try await answer(write.name, write.replicas, stage)
                return found != .undecided
            }
            #expect(found == write.answer, "\(row): \(write)")
        }
        let now = world.time.now
        var (grant, ledger) = (GrantStatus(), SpendLedgerStatus())
        try await poll("\(row): a count") {
            try await reconcile(stage)
            grant = try await world.cluster.read(AgentTask.self, stage.key("sweep"))?.status.grant ?? grant
            ledger = try await world.cluster.read(SpendLedger.self, ObjectKey(name: "guard-2099-04"))?.status ?? ledger
            return now - grant.through <= .seconds(5) && ledger.through == now
        }
        let rate = Money(millionths: 1_200_000)
        #expect(grant.spent == rate.scaled(by: (grant.through - grant.from).components.seconds, over: 3_600), row)
        #expect(grant.assumed == .zero, row)
        #expect(
            SpendMeter.spent(ledger)
                == ExactAmount(hourly: rate, count: 2, seconds: (now - grant.from).components.seconds),
            row)
        #expect(
            ledger.accounts.allSatisfy {
                $0.agent == ($0.task == "sweep" ? "researcher" : stage.scenario.agent) && $0.isAssumed == nil
            }, row)
    }

    /// The controller does the same by itself, but an undecided reconcile leaves nothing that a test could wait for.
    private static func reconcile(_ stage: WriteStage) async throws {
        let pipeline = stage.controller.writes.judge(through: nil).pipeline
        let (context, admission) = (pipeline.context, pipeline.admission)
        let tasks = TaskReconciler(
            context: context, approvals: admission.approvals, pipeline: pipeline, checks: nil, marksTargets: true)
        for name in ["dear", "cheap"] { _ = try await tasks.reconcile(stage.key(name)) }
        _ = try await WorkloadLeaseReconciler(pipeline: pipeline).reconcile(ObjectKey(name: stage.namespace))
        _ = try await SpendLedgerReconciler(
            context: context, ledgers: pipeline.ledgers, admission: admission,
            metrics: SpendMetrics(factory: context.metrics.factory)
        ).reconcile(ObjectKey(name: "guard"))
    }

    private static func plans(in world: RestartStage) async throws -> [String] {
        let tasks = try await world.cluster.access.list(AgentTask.kind, in: Scenario.namespace, labelled: nil)
        return try tasks.map(AgentTask.init(json:)).filter { $0.spec.writes.first?.target.name != "running" }.map {
            let approvals = $0.status.approvals?.given.count(where: \.counts) ?? 0
            return "\($0.key.name) \($0.status.phase?.rawValue ?? "") \($0.status.plan?.digest ?? "") \(approvals)"
        }
    }

    private static func answer(_ name: String, _ replicas: Int, _ stage: WriteStage, isDryRun: Bool = true) async throws
        -> Answer
    {
        let old = try #require(try await stage.cluster.access.get(stage.reference(name)))
        let parts: JSONValue = [
            "oldObject": old, "object": old.merging(patch: WriteStage.replicas(replicas)), "dryRun": .bool(isDryRun),
        ]
        let usual = stage.controller.writes.judge(through: nil)
        let judge = WriteJudge(
            pipeline: usual.pipeline, clock: LeapingClock(factor: 100_000), link: usual.link)
        let answer = await judge.answer(try stage.review("UPDATE", about: name, WriteStage.deployment, parts))
        if let refusal = answer.refusal { return refusal.code == 503 ? .undecided : .denied }
        return answer.warnings.contains { $0.contains("would require approval") } ? .asks : .passes
    }
}
