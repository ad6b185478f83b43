import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Providers
import Synchronization
import Testing

@testable import Controllers
@testable import Planning

@Suite("What the reconciles of a task remember")
struct TaskMemoryTests {
    private static let now = Timestamp(seconds: 1_800_000_000)

    private static func object<Resource: CustomResource>(_ resource: Resource, version: String = "7") -> JSONValue {
        var resource = resource
        (resource.metadata.uid, resource.metadata.resourceVersion) = ("uid-\(resource.metadata.name)", version)
        resource.metadata.generation = 1
        return resource.json
    }

    private static let task = AgentTask.make("more", in: "n", agent: "devops", changes: [.scale("h100", to: 6)])
    private static let pool = GPUNodePool.make("h100", in: "n") {
        $0.status.admitted = $0.spec
        $0.status.observedGeneration = 1
    }

    private func withCache<Result>(
        task: JSONValue = object(task), poolVersion: String = "7", quorum: Int = 1,
        _ body: (ClusterCache) async throws -> Result
    ) async throws -> Result {
        let sources = FrozenSources(objects: [
            GuardPolicy.kind: [Self.object(GuardPolicy.make("guard") { $0.approvals = [.make(quorum: quorum)] })],
            PriceBook.kind: [Self.object(PriceBook.make())], AgentTask.kind: [task],
            GPUNodePool.kind: [Self.object(Self.pool, version: poolVersion)],
            AgentConfig.kind: [Self.object(AgentConfig.make("devops", in: "n") { $0.status.admitted = $0.spec })],
            .namespace: [["metadata": ["name": "n", "uid": "n"]]],
        ])
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        return try await body(cluster)
    }

    @Test("the plans of 10,000 waiting tasks are remembered, but of few whose targets are large")
    func room() async throws {
        try await withCache { cluster in
            let memory = TaskMemory()
            func remembered(_ count: Int, on target: GuardedSnapshot) -> Int {
                let dryRuns = DryRuns()
                dryRuns.record(Self.task.spec.changes[0], on: target, after: target, isForced: false)
                let plan = WaitingPlan(of: Self.task, dryRuns: dryRuns, from: WaitingPlan.Inputs(cluster, at: Self.now))
                let keys = (0..<count).map { ObjectKey(namespace: "n", name: "task-\($0)") }
                for key in keys { memory[waitingPlan: key] = plan }
                defer { for key in keys { memory.forget(key) } }
                return keys.count { memory[waitingPlan: $0] != nil }
            }
            var large = GuardedSnapshot(Self.pool)
            large.spec["note"] = .string(String(repeating: "x", count: 1_000_000))
            #expect(remembered(100, on: large) == 21)
            #expect(remembered(10_000, on: GuardedSnapshot(Self.pool)) == 10_000)
        }
    }

    @Test("a waiting task needs no request until its target or its plan changes")
    func waiting() async throws {
        let memory = TaskMemory()
        var task = Self.object(Self.task)
        /// The number of dry runs, and of status writes.
        func reconcile(poolVersion: String = "7", quorum: Int = 1) async throws -> [Int] {
            let log = PatchLog([Self.pool.key: Self.object(Self.pool, version: poolVersion)])
            let calls = Mutex(0)
            let access = FaultyAccess(log) { moment, call in
                if moment == .before, !call.isWrite { calls.withLock { $0 += 1 } }
            }
            try await withCache(task: task, poolVersion: poolVersion, quorum: quorum) { cluster in
                var reconciler = TaskReconciler(ControllerServices.fixture(on: cluster, access, at: Self.now))
                reconciler.memory = memory
                _ = try await reconciler.reconcile(Self.task.key)
            }
            for patch in log.patches { task = task.merging(patch: patch) }
            return [calls.withLock { $0 }, log.patches.count]
        }
        #expect(try await reconcile() == [1, 1])
        #expect(task[path: "status", "phase"] == "AwaitingApproval")
        #expect(try await reconcile() == [0, 0])
        #expect(try await reconcile(poolVersion: "8") == [1, 0])
        #expect(try await reconcile(poolVersion: "8", quorum: 2) == [1, 1])
    }

    @Test("a pool believes a confirmed task only for a moment, and only while the cache shows nothing newer")
    func confirmedTask() async throws {
        let (confirmed, key) = (ConfirmedTasks(), Self.task.key)
        confirmed.record(try AgentTask(json: Self.object(Self.task, version: "8")), confirmedAt: Self.now)
        for (version, isBelieved) in [("7", true), ("8", true), ("9", false)] {
            try await withCache(task: Self.object(Self.task, version: version)) { cluster in
                #expect((confirmed.task(key, in: cluster, at: Self.now) != nil) == isBelieved)
                #expect(confirmed.task(key, in: cluster, at: Self.now + .answerTTL) == nil)
                #expect(confirmed.task(key, in: cluster, at: Self.now + .seconds(-1)) == nil)
            }
        }
        var other = Self.object(Self.task)
        other["metadata"]?["uid"] = "created-again"
        try await withCache(task: other) { #expect(confirmed.task(key, in: $0, at: Self.now) == nil) }
    }

    @Test("tasks share a confirmation of the ValidatingAdmissionPolicies only if they were written before it")
    func sharedConfirmation() async throws {
        let memory = TaskMemory()
        let served = PolicyConfirmationTests.objects.enumerated().map { (ObjectKey(name: "\($0.offset)"), $0.element) }
        try await withCache { cluster in
            func asks(forVersion version: String, at time: Timestamp = Self.now) async throws -> Bool {
                let isAsked = Mutex(false)
                let access = FaultyAccess(RecordingAccess(objects: Dictionary(uniqueKeysWithValues: served))) { _, _ in
                    isAsked.withLock { $0 = true }
                }
                try await memory.confirm(
                    PolicyConfirmationTests.versions,
                    for: try AgentTask(json: Self.object(Self.task, version: version)),
                    with: ControllerServices.fixture(on: cluster, access, at: time).approvals)
                return isAsked.withLock { $0 }
            }
            // The cache has version 7.
            let asked = [
                try await asks(forVersion: "6"), try await asks(forVersion: "7"), try await asks(forVersion: "8"),
                try await asks(forVersion: "7", at: Self.now + .answerTTL),
            ]
            #expect(asked == [true, false, true, true])
        }
    }
}
