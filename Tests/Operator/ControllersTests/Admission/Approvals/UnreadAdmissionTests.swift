import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers

@Suite("A task that arrives while the admission policies are unread")
struct UnreadAdmissionTests {
    @Test(
        "it waits, and is judged for an unknown requester only if the policies are really missing",
        arguments: [true, false])
    func waits(isUnread: Bool) async throws {
        func stored(_ resource: some CustomResource) -> JSONValue {
            resource.json.merging(patch: [
                "metadata": ["uid": .string("uid-\(resource.metadata.name)"), "resourceVersion": "7", "generation": 1]
            ])
        }
        let policy = GuardPolicy.make("interns") {
            $0.match.users = ["intern"]
            $0.bounds = PolicyBounds()
            $0.bounds?.maxNodesPerPool = 3
        }
        let pool = GPUNodePool.make("h100", in: "n") {
            $0.status.admitted = $0.spec
            $0.status.provider = ProviderObservation()
            $0.status.observedGeneration = 1
        }
        let task = AgentTask.make("more", in: "n", agent: "devops", changes: [.scale("h100", to: 6)]) {
            $0.metadata.annotations[InterlockKey.requestedBy] = "admin"
        }
        let sources = FrozenSources(objects: [
            GuardPolicy.kind: [stored(policy)], PriceBook.kind: [stored(PriceBook.make())],
            GPUNodePool.kind: [stored(pool)], AgentTask.kind: [stored(task)],
            AgentConfig.kind: [stored(AgentConfig.make("devops", in: "n") { $0.status.admitted = $0.spec })],
            .namespace: [["metadata": ["name": "n", "uid": "n"]]],
        ])
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        let access = PatchLog([pool.key: stored(pool)])
        let usual = ControllerServices.fixture(on: cluster, access, at: Timestamp(seconds: 1_795_000_000))
        var services = ControllerServices(
            context: usual.context, lock: usual.lock, trust: { .none(reason: "not in force") }, reviewer: usual.reviewer
        )
        services.unreadAdmissionReason = { isUnread ? "the list is late" : nil }
        _ = try await TaskReconciler(services).reconcile(task.key)
        let status = access.patches.last?["status"]
        #expect(status?["phase"] == (isUnread ? "Planning" : "Denied"))
        #expect(status?["message"]?.stringValue?.contains(isUnread ? "the list is late" : "interns") == true)
    }
}
