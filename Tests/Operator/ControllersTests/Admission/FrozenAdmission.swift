import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime

@testable import Controllers

/// One reconcile on fixed objects. They include prices, and the agent `devops` and the pool `h100` in the namespace `n`.
struct FrozenAdmission {
    static let now = Timestamp(parsing: "2026-11-21T10:00:00Z") ?? Timestamp(seconds: 0)

    var pool = GPUNodePool.make("h100", in: "n") {
        $0.spec.replicas = 3
        $0.status.admitted = $0.spec
        $0.status.provider = ProviderObservation()
        $0.status.observedGeneration = 1
    }
    var others: [any CustomResource]
    var trust = TrustBasis.unverified

    /// The last status that `body` has written.
    func status(after body: (inout ControllerServices) async throws -> Void) async throws -> JSONValue? {
        let agent = AgentConfig.make("devops", in: "n") { $0.status.admitted = $0.spec }
        var objects: [ResourceKind: [JSONValue]] = [.namespace: [["metadata": ["name": "n", "uid": "n"]]]]
        func add<Resource: CustomResource>(_ resource: Resource) {
            var resource = resource
            (resource.metadata.uid, resource.metadata.resourceVersion) = ("uid-\(resource.metadata.name)", "7")
            resource.metadata.generation = max(1, resource.metadata.generation)
            objects[Resource.kind, default: []].append(resource.json)
        }
        for resource in others + [pool, agent, PriceBook.make()] { add(resource) }
        let cluster = ClusterCache(sources: FrozenSources(objects: objects), staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        let access = PatchLog(
            [pool.key: objects[GPUNodePool.kind]?.first ?? [:]], policies: objects[GuardPolicy.kind] ?? [])
        let usual = ControllerServices.fixture(on: cluster, access, at: Self.now)
        var services = ControllerServices(
            context: usual.context, lock: usual.lock, trust: { [trust] in trust }, reviewer: usual.reviewer)
        services.agentGroups = ["ai-agents"]
        try await body(&services)
        return access.patches.compactMap { $0["status"] }.last
    }
}
