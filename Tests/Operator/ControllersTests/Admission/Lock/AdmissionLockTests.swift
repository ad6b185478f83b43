import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Synchronization
import Testing

@testable import Controllers

@Suite("The admission lock")
struct AdmissionLockTests {
    private let now = Timestamp(seconds: 1_000_000)

    private func object<Resource: CustomResource>(_ resource: Resource, uid: String) -> JSONValue {
        var resource = resource
        resource.metadata.uid = uid
        resource.metadata.resourceVersion = "7"
        return resource.json
    }

    private func pool(_ name: String, admitted replicas: Int) -> JSONValue {
        object(
            GPUNodePool.make(name, in: "n") {
                $0.spec.replicas = replicas
                $0.status.admitted = $0.spec
            }, uid: "pool-\(name)")
    }

    private func target(_ pool: String, _ replicas: Int) -> AdmittedTarget {
        var target = AdmittedTarget()
        target.change = "scale"
        target.name = pool
        target.spec = GPUNodePool.make(pool, in: "n") { $0.spec.replicas = replicas }.spec.json.objectValue
        return target
    }

    private func task(_ name: String, _ phase: TaskPhase, _ target: AdmittedTarget, done: Bool = false) -> JSONValue {
        object(
            AgentTask.make(name, in: "n", agent: "a", changes: [.scale(target.name, to: 1)]) {
                $0.status.phase = phase
                $0.status.admission = TaskAdmission()
                $0.status.admission?.targets = [target]
                var step = StepStatus(name: "scale")
                step.phase = done ? .done : .waiting
                $0.status.steps = [step]
            }, uid: "task-\(name)")
    }

    /// Runs `body` with a cache that is complete.
    private func withCluster(_ sources: FrozenSources, _ body: (ClusterCache) async throws -> Void) async throws {
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        try await body(cluster)
    }

    private func reserved(_ lock: AdmissionLock, _ pool: String, by uid: String = "another") -> Int? {
        lock.assumed.commitments(for: uid, at: now)[ObjectKey(namespace: "n", name: pool)]?.reserved?
            .desiredReplicas
    }

    @Test("nodes for an admitted task are reserved until its change is done or the task ends")
    func reservations() async throws {
        let sources = FrozenSources(objects: [
            GPUNodePool.kind: [pool("a", admitted: 2), pool("b", admitted: 2), pool("c", admitted: 2)],
            AgentTask.kind: [
                task("a", .applying, target("a", 6)), task("b", .applying, target("b", 6), done: true),
                task("c", .failed, target("c", 6)),
            ],
        ])
        try await withCluster(sources) { cluster in
            let lock = AdmissionLock(cluster: cluster)
            #expect(reserved(lock, "a") == 6)
            #expect(reserved(lock, "b") == nil)
            #expect(reserved(lock, "c") == nil)
            // A task's own reservation does not count against it.
            #expect(reserved(lock, "a", by: "task-a") == nil)
        }
    }

    @Test("a new admission counts before the caches show it")
    func assumed() async throws {
        let sources = FrozenSources(objects: [
            GPUNodePool.kind: [pool("a", admitted: 2)],
            AgentTask.kind: [task("waiting", .awaitingApproval, target("a", 6))],
        ])
        try await withCluster(sources) { cluster in
            let lock = AdmissionLock(cluster: cluster)
            #expect(reserved(lock, "a") == nil)
            let entry = AssumedAdmissions.Entry.task(
                ObjectKey(namespace: "n", name: "waiting"), uid: "task-waiting", version: "7", targets: [target("a", 6)]
            )
            lock.assumed.add(entry)
            #expect(reserved(lock, "a") == 6)
            // The cache shows another version of this task, so only the cache counts.
            let old = AssumedAdmissions.Entry.task(
                ObjectKey(namespace: "n", name: "waiting"), uid: "task-waiting", version: "6", targets: [target("z", 9)]
            )
            lock.assumed.add(old)
            #expect(reserved(lock, "z") == nil)
            var raised = GPUNodePoolStatus()
            raised.admitted = GPUNodePool.make("a", in: "n") { $0.spec.replicas = 4 }.spec
            lock.assumed.add(.pool(ObjectKey(namespace: "n", name: "a"), uid: "pool-a", version: "7", status: raised))
            let pools = lock.assumed.commitments(for: "nobody", at: now)
            #expect(pools[ObjectKey(namespace: "n", name: "a")]?.admitted == raised.admitted)
        }
    }

    @Test("before the cache shows them, the leases of a pool count as leases and its base as permanent")
    func wholeStatus() async throws {
        let key = ObjectKey(namespace: "n", name: "a")
        let before = GPUNodePool.make("a", in: "n") {
            $0.spec.replicas = 2
            $0.status.admitted = $0.spec
        }
        var leased = before.status
        var activeLease = ActiveLease()
        (activeLease.task, activeLease.taskUID, activeLease.agent) = ("n/more", "more", "devops")
        (activeLease.replicas, activeLease.over) = (5, 2)
        (activeLease.from, activeLease.until) = (now, now + .seconds(600))
        leased.take(activeLease, at: now)
        var edited = leased
        var spec = before.spec
        spec.replicas = 6
        edited.admit(spec, broughtBy: nil, at: now)
        for (status, lasting) in [(leased, 2), (edited, 6)] {
            try await withCluster(FrozenSources(objects: [GPUNodePool.kind: [object(before, uid: "a")]])) { cluster in
                let lock = AdmissionLock(cluster: cluster)
                let entry = AssumedAdmissions.Entry.pool(key, uid: "a", version: "7", status: status)
                lock.assumed.add(entry)
                let pool = lock.assumed.commitments(for: "nobody", at: now)[key]
                #expect(pool?.nodesBeneathLeases == lasting)
                #expect(pool?.activeLeases == status.activeLeases && pool?.admitted == status.admitted)
            }
            // If it is unknown whether the status was written, both count.
            try await withCluster(FrozenSources(objects: [GPUNodePool.kind: [object(before, uid: "a")]])) { cluster in
                let lock = AdmissionLock(cluster: cluster)
                let entry = AssumedAdmissions.Entry.uncertainPool(key, uid: "a", version: "7", status: status)
                lock.assumed.add(entry)
                let pool = lock.assumed.commitments(for: "nobody", at: now)[key]
                #expect(pool?.admitted?.desiredReplicas == 2 && pool?.activeLeases == status.activeLeases)
                #expect(pool?.claims.map(\.spec.desiredReplicas) == (lasting == 2 ? [] : [6]))
            }
        }
    }

    @Test("an admission counts while a cache has it and the totals derived from the cache do not")
    func between() async throws {
        let sources = ProbedSources(objects: [
            GPUNodePool.kind: [pool("a", admitted: 2), pool("b", admitted: 2)],
            AgentTask.kind: [task("one", .awaitingApproval, target("a", 6))],
        ])
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        let lock = AdmissionLock(cluster: cluster)
        let (one, b) = (ObjectKey(namespace: "n", name: "one"), ObjectKey(namespace: "n", name: "b"))
        var raised = GPUNodePoolStatus()
        raised.admitted = GPUNodePool.make("b", in: "n") { $0.spec.replicas = 4 }.spec
        lock.assumed.add(.task(one, uid: "task-one", version: "7", targets: [target("a", 6)]))
        lock.assumed.add(.pool(b, uid: "pool-b", version: "7", status: raised))

        var next = task("one", .applying, target("a", 6))
        next["metadata"]?["resourceVersion"] = "8"
        let claimed = await sources.change(AgentTask.kind, to: next) { [self] in reserved(lock, "a") }
        #expect(claimed == .some(.some(6)))
        var nextPool = pool("b", admitted: 4)
        nextPool["metadata"]?["resourceVersion"] = "9"
        let admitted = await sources.change(GPUNodePool.kind, to: nextPool) { [now] in
            lock.assumed.commitments(for: "nobody", at: now)[b]?.admitted
        }
        #expect(admitted == .some(.some(raised.admitted)))
    }

    @Test("a policy triggers reconciles with a new spec, new labels or a decoding error, but not with a new status")
    func kindsOfChange() {
        func policy(_ edit: (inout GuardPolicy) -> Void) -> CachedObject<GuardPolicy> {
            var policy = GuardPolicy.make("guard") { _ in }
            edit(&policy)
            return CachedObject(key: policy.key, content: .success(policy))
        }
        let plain = policy { _ in }
        let broken = CachedObject<GuardPolicy>(
            key: plain.key, content: .failure(DecodingFailure(field: "spec", message: "is wrong")))
        #expect(!Change.updated(old: plain, new: policy { $0.status.matchedNamespaces = 3 }).changesSpec)
        #expect(!Change.updated(old: plain, new: policy { $0.metadata.annotations = ["a": "b"] }).changesSpec)
        #expect(Change.updated(old: plain, new: policy { $0.spec.halt = true }).changesSpec)
        #expect(Change.updated(old: plain, new: policy { $0.metadata.labels = ["a": "b"] }).changesSpec)
        #expect(
            Change.updated(old: plain, new: broken).changesSpec && Change.added(plain).changesSpec)
        #expect(Change.deleted(plain).changesSpec)
        func namespace(_ labels: [String: String]) -> CachedObject<ObjectMeta> {
            CachedObject(key: ObjectKey(name: "n"), content: .success(ObjectMeta(name: "n", labels: labels)))
        }
        #expect(!Change.updated(old: namespace(["a": "b"]), new: namespace(["a": "b"])).changesLabels)
        #expect(Change.updated(old: namespace(["a": "b"]), new: namespace(["a": "c"])).changesLabels)
    }

    @Test("an agent triggers reconciles of its tasks if its eligibility changes, but not for a new revision")
    func eligibility() {
        func agent(_ edit: (inout AgentConfig) -> Void) -> CachedObject<AgentConfig> {
            let agent = AgentConfig.make("a", in: "n") {
                $0.status.admitted = $0.spec
                edit(&$0)
            }
            return CachedObject(key: agent.key, content: .success(agent))
        }
        let plain = agent { _ in }
        func isOther(_ edit: (inout AgentConfig) -> Void) -> Bool {
            Controllers.changesEligibility(.updated(old: plain, new: agent(edit)))
        }
        #expect(!isOther { $0.status.revision = "r2" } && !isOther { $0.spec.model = "other" })
        #expect(isOther { $0.spec.enabled = false } && isOther { $0.status.admitted?.riskClass = .advisory })
        #expect(isOther { $0.status.admitted = nil } && Controllers.changesEligibility(.deleted(plain)))
    }

    @Test("the lock runs one caller at a time, first come, first served")
    func order() async throws {
        let lock = AsyncLock()
        let room = Room()
        await withTaskGroup(of: Void.self) { group in
            for _ in 0..<50 {
                group.addTask {
                    await lock.withLock {
                        room.enter()
                        await Task.yield()
                        room.leave()
                    }
                }
            }
        }
        #expect(room.most == 1)
    }

    /// Counts how many callers are inside at once.
    private final class Room: Sendable {
        private let state = Mutex((inside: 0, most: 0))

        var most: Int { state.withLock { $0.most } }

        func enter() {
            state.withLock { state in
                state.inside += 1
                state.most = max(state.most, state.inside)
            }
        }

        func leave() { state.withLock { $0.inside -= 1 } }
    }

    @Test("nothing is admitted before every cache is complete")
    func unsynced() async throws {
        let cluster = ClusterCache(sources: FrozenSources(silent: [GuardPolicy.kind]), staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches where cache.name != "guardpolicies" { _ = await cache.waitUntilSynced() }
        #expect(cluster.notReadyReason()?.contains("guardpolicies") == true)
    }

    @Test("nothing is admitted when the API server has not confirmed a cache for too long")
    func stale() async throws {
        let cluster = ClusterCache(sources: FrozenSources(), staleAfter: .zero)
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        #expect(cluster.notReadyReason()?.contains("last confirmed") == true)
    }

    @Test(
        "an unreadable pool or price stops all admissions and is named; an unreadable policy only blocks what it matches"
    )
    func unreadable() async throws {
        let broken: JSONValue = [
            "metadata": ["name": "x", "namespace": "n", "uid": "u"], "spec": ["replicas": "many"],
        ]
        try await withCluster(FrozenSources(objects: [GPUNodePool.kind: [broken]])) { cluster in
            #expect(cluster.notReadyReason()?.contains("GPUNodePool n/x cannot be read (spec.") == true)
        }
        let ledger: JSONValue = [
            "metadata": ["name": "interlock-workloads", "uid": "u"], "status": ["leases": "many"],
        ]
        try await withCluster(FrozenSources(objects: [SpendLedger.kind: [ledger]])) { cluster in
            // Otherwise a grant would seem to have no workloads left.
            _ = #expect(throws: (any Error).self) { try cluster.requireKindsForEnds() }
        }
        let policy: JSONValue = ["metadata": ["name": "x", "uid": "u"], "spec": ["halt": "maybe"]]
        try await withCluster(FrozenSources(objects: [GuardPolicy.kind: [policy]])) { cluster in
            #expect(cluster.notReadyReason() == nil)
            #expect(cluster.policySetNow.policies.first?.problems.first?.field == "spec.halt")
        }
    }
}

extension AssumedAdmissions {
    /// The pools of a snapshot. The test fails if there is no snapshot.
    func commitments(for uid: String, at now: Timestamp) -> Commitments {
        do { return try snapshot(for: uid, at: now).withoutWorkloads.commitments } catch { Issue.record(error) }
        return Commitments()
    }
}
