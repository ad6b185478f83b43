import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import Synchronization
import Testing

@testable import Controllers
@testable import Planning

/// What each of two processes does for one object, with caches that do not change.
@Suite("Roles of two processes")
struct ReconcileRoleTests {
    static let pool = ObjectKey(namespace: "n", name: "a")

    private static func spec(_ replicas: Int) -> GPUNodePoolSpec {
        GPUNodePool.make("a", in: "n") { $0.spec.replicas = replicas }.spec
    }

    /// Has 4 admitted nodes. Its spec asks for 6, which a task applied.
    private static var edited: GPUNodePool {
        var pool = GPUNodePool.make("a", in: "n") {
            $0.spec.replicas = 6
            $0.status.admitted = spec(4)
            $0.status.observedGeneration = 1
        }
        pool.metadata.uid = "pool"
        pool.metadata.resourceVersion = "7"
        pool.metadata.generation = 2
        pool.metadata.annotations = [InterlockKey.task: "n/one"]
        return pool
    }

    private static func task(_ phase: TaskPhase) -> AgentTask {
        var target = AdmittedTarget()
        target.change = "scale"
        target.kind = .gpuNodePool
        target.name = "a"
        target.uid = "pool"
        target.operation = .apply
        target.before = SpecDigest.of(spec(4))
        target.after = SpecDigest.of(spec(6))
        target.spec = spec(6).json.objectValue
        var admission = TaskAdmission()
        admission.digest = "sha256:plan"
        admission.targets = [target]
        var task = AgentTask.make("one", in: "n", agent: "agent", changes: [.scale("a", to: 6)])
        task.metadata.uid = "task"
        task.metadata.resourceVersion = "9"
        task.metadata.generation = 1
        task.status.phase = phase
        task.status.session = Session()
        task.status.observedGeneration = 1
        task.status.admission = admission
        return task
    }

    private func withServices(
        _ role: ReconcileRole, task: AgentTask, agent: AgentConfig? = AgentConfig.make("agent", in: "n"),
        _ body: (ControllerServices, RecordingAccess) async throws -> Void
    ) async throws {
        let access = RecordingAccess(objects: [task.key: Self.task(.applying).json])
        var objects: [ResourceKind: [JSONValue]] = [
            GPUNodePool.kind: [Self.edited.json], AgentTask.kind: [task.json],
        ]
        if var agent {
            agent.status.admitted = agent.spec
            objects[AgentConfig.kind] = [agent.json]
        }
        let cluster = ClusterCache(sources: FrozenSources(objects: objects), staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        var services = ControllerServices.fixture(on: cluster, access, at: Timestamp(seconds: 1_800_000_000))
        services.context.role = role
        try await body(services, access)
    }

    private func reconciler(_ services: ControllerServices) -> GuardedReconciler<PoolActuator> {
        GuardedReconciler(
            services, informer: services.context.cluster.pools, actuator: PoolActuator(providers: services.providers))
    }

    @Test(
        "the admitting role adopts a task's change, and counts it before the cache shows it"
    )
    func adopts() async throws {
        try await withServices(.admitting, task: Self.task(.succeeded)) { services, access in
            _ = try await reconciler(services).reconcile(Self.pool)
            let admitted = access.patches.compactMap { $0[path: "status", "admitted", "replicas"] }
            #expect(admitted == [6])
            let commitments = try services.lock.assumed.snapshot(for: "other", at: services.context.now())
                .withoutWorkloads.commitments
            #expect(commitments[Self.pool]?.admitted?.desiredReplicas == 6)
        }
    }

    @Test("the other role admits nothing, and does not set observedGeneration")
    func carriesOut() async throws {
        try await withServices(.carryingOut, task: Self.task(.applying)) { services, access in
            _ = try await reconciler(services).reconcile(Self.pool)
            #expect(access.patches.allSatisfy { $0[path: "status", "admitted"] == nil })
            #expect(access.patches.allSatisfy { $0[path: "status", "observedGeneration"] == nil })
            await #expect(throws: TerminalError.self) {
                try await reconciler(services).judge(Self.edited, Self.edited.status, now: services.context.now())
            }
        }
    }

    @Test("the admitting role does not touch a task that is being applied")
    func leavesAlone() async throws {
        try await withServices(.admitting, task: Self.task(.applying)) { services, access in
            let key = ObjectKey(namespace: "n", name: "one")
            let outcome = try await TaskReconciler(services).reconcile(key)
            #expect(outcome == .waitForChange)
            #expect(access.patches.isEmpty)
        }
    }

    @Test("the other role does not plan a task, and cannot write its admission")
    func plans() async throws {
        var task = Self.task(.planning)
        task.status = AgentTaskStatus()
        try await withServices(.carryingOut, task: task) { [task] services, access in
            let reconciler = TaskReconciler(services)
            let outcome = try await reconciler.reconcile(task.key)
            #expect(outcome == .after(.seconds(10)))
            #expect(access.patches.isEmpty)
            let admitted = Self.task(.applying).status
            await #expect(throws: TerminalError.self) { try await reconciler.save(admitted, of: task) }
            #expect(access.patches.isEmpty)
        }
    }
}

/// Returns fixed objects, and records patches.
final class RecordingAccess: ClusterClient {
    private let objects: [ObjectKey: JSONValue]
    // A mutex: tests read what reconcilers write.
    private let written = Mutex<[JSONValue]>([])

    init(objects: [ObjectKey: JSONValue]) { self.objects = objects }

    var patches: [JSONValue] { written.withLock { $0 } }

    func get(_ reference: ResourceReference) async throws -> JSONValue? { objects[reference.key] }

    func metadata(of kind: ResourceKind) async throws -> [JSONValue] {
        objects.values.filter { $0["kind"]?.stringValue == kind.kind }
    }

    func apply(
        _ reference: ResourceReference, _ manifest: JSONValue, as manager: String, mode: ApplyMode
    ) async throws -> JSONValue { manifest }

    func create(_ kind: ResourceKind, in namespace: String, _ object: JSONValue) async throws -> JSONValue { object }

    func merge(_ reference: ResourceReference, _ patch: JSONValue, into part: PatchedPart) async throws -> JSONValue {
        written.withLock { $0.append(patch) }
        return patch
    }

    func delete(_ reference: ResourceReference, uid: String, resourceVersion: String?) async throws {}
}

struct NoEvents: EventSink {
    func create(_ event: JSONValue, in namespace: String) async throws {}
    func mergePatch(_ patch: JSONValue, event name: String, in namespace: String) async throws {}
}
