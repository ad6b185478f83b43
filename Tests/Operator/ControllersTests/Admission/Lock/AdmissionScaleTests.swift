import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers
@testable import Gate
@testable import Planning

/// There are more objects than a cache keeps decoded, so the tests can count how many are decoded.
@Suite("The cost of a verdict in a large cluster")
struct AdmissionScaleTests {
    private static let applying = 700
    private static let ended = 700
    private let now = Timestamp(seconds: 1_000_000)

    private static func object<Resource: CustomResource>(_ resource: Resource, uid: String) -> JSONValue {
        var resource = resource
        resource.metadata.uid = uid
        resource.metadata.resourceVersion = "7"
        return resource.json
    }

    private static func target(_ index: Int) -> AdmittedTarget {
        var target = AdmittedTarget()
        target.change = "scale"
        target.name = "pool-\(index)"
        target.spec = GPUNodePool.make(target.name, in: "n") { $0.spec.replicas = 6 }.spec.json.objectValue
        return target
    }

    private static func task(_ index: Int, _ phase: TaskPhase) -> JSONValue {
        object(
            AgentTask.make("\(phase)-\(index)", in: "n", agent: "a", changes: [.scale("pool-\(index)", to: 1)]) {
                $0.status.phase = phase
                $0.status.admission = TaskAdmission()
                $0.status.admission?.targets = [target(index)]
            }, uid: "\(phase)-\(index)")
    }

    private static func sources() -> FrozenSources {
        FrozenSources(objects: [
            GPUNodePool.kind: (0..<applying).map { index in
                object(
                    GPUNodePool.make("pool-\(index)", in: "n") {
                        $0.spec.replicas = 2
                        $0.status.admitted = $0.spec
                    }, uid: "pool-\(index)")
            },
            AgentTask.kind: (0..<applying).map { task($0, .applying) } + (0..<ended).map { task($0, .succeeded) }
                + [task(1, .planning)],
            GuardPolicy.kind: [
                object(
                    GuardPolicy.make("guard") {
                        $0.budget = Budget()
                        $0.budget?.currency = "USD"
                        $0.budget?.maxHourly = Money(1_000_000)
                    }, uid: "guard")
            ],
            PriceBook.kind: [object(PriceBook.make(), uid: "list")],
            .namespace: (0..<600).map { ["metadata": ["name": .string("n\($0)"), "uid": .string("n\($0)")]] },
        ])
    }

    private func withCluster(_ body: (ClusterCache, DecodeCounter) throws -> Void) async throws {
        let sources = Self.sources()
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        try body(cluster, sources.decodes)
    }

    @Test("a verdict decodes no task or pool, and prices only the requester's own reservations")
    func gateResult() async throws {
        try await withCluster { cluster, decodes in
            let lock = AdmissionLock(cluster: cluster)
            let base = cluster.committed.commitments().appraisals
            let before = decodes.total
            for index in 0..<50 {
                let context = try lock.assumed.snapshot(for: "applying-\(index)", at: now).withoutWorkloads
                #expect(context.commitments.appraisals <= base + 1)
                #expect(context.commitments[ObjectKey(namespace: "n", name: "pool-\(index)")]?.reserved == nil)
                let other = ObjectKey(namespace: "n", name: "pool-\(index + 1)")
                #expect(context.commitments[other]?.reserved?.replicas == 6)
            }
            #expect(decodes.total == before)
            // A node costs 80 USD per hour. Each pool has two nodes, and six are reserved.
            let committed = cluster.policySetNow.policies.first?.totals(in: cluster.committed.commitments())?
                .hourlyAdmitted
            #expect(committed == Money(Int64(160 * Self.applying)))
        }
    }

    @Test("ended tasks are never decoded, and applying tasks once")
    func ended() async throws {
        try await withCluster { _, decodes in
            #expect(decodes[AgentTask.kind] == Self.applying)
        }
    }

    @Test("an admission that the cache does not show yet costs time for its own pools only")
    func activeLease() async throws {
        let sources = Self.sources()
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        let lock = AdmissionLock(cluster: cluster)
        let task = ObjectKey(namespace: "n", name: "planning-1")
        lock.assumed.add(.task(task, uid: "planning-1", version: "7", targets: [Self.target(1), Self.target(9_999)]))
        let (base, before) = (cluster.committed.commitments().appraisals, sources.decodes.total)
        for _ in 0..<20 {
            let context = try lock.assumed.snapshot(for: "nobody", at: now).withoutWorkloads
            #expect(context.commitments.appraisals <= base + 2)
            #expect(context.commitments[ObjectKey(namespace: "n", name: "pool-9999")]?.reserved?.replicas == 6)
        }
        // The unknown pool's namespace is read, but does not exist.
        #expect(sources.decodes.total == before)
        #expect(cluster.committed.commitments()[ObjectKey(namespace: "n", name: "pool-9999")] == nil)
    }

    @Test("the namespaces of a policy are counted once, and not for each change of its status")
    func namespaces() async throws {
        try await withCluster { cluster, decodes in
            let policy = try #require(cluster.policySetNow.policies.first)
            #expect(cluster.matchedNamespaces(policy) == 600)
            let before = decodes.total
            for _ in 0..<10 { #expect(cluster.matchedNamespaces(policy) == 600) }
            #expect(decodes.total == before)
        }
    }

    @Test("lookups find tasks without decoding any")
    func lookups() async throws {
        try await withCluster { cluster, decodes in
            let before = decodes.total
            let pool = ObjectKey(namespace: "n", name: "pool-1")
            #expect(cluster.tasksToPlan(for: .gpuNodePool, pool).map(\.name) == ["planning-1"])
            #expect(Set(cluster.openTasks(for: .gpuNodePool, pool).map(\.name)) == ["planning-1", "applying-1"])
            #expect(cluster.openTasks(of: ObjectKey(namespace: "n", name: "a")).count == Self.applying + 1)
            #expect(cluster.tasks(in: [.planning], namespace: "n").map(\.name) == ["planning-1"])
            let manager = TaskFieldManager.name(of: ObjectKey(namespace: "n", name: "applying-1"))
            #expect(cluster.isActive(manager: manager, besides: pool))
            #expect(!cluster.isActive(manager: manager, besides: ObjectKey(namespace: "n", name: "applying-1")))
            let ended = TaskFieldManager.name(of: ObjectKey(namespace: "n", name: "succeeded-1"))
            #expect(!cluster.isActive(manager: ended, besides: pool))
            #expect(decodes.total == before)
        }
    }
}
