import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers

@Suite("A ledger while the cache lacks a pool's admission")
struct MissingAdmissionTests {
    private static let now = Timestamp(parsing: "2026-11-21T10:00:00Z") ?? Timestamp(seconds: 0)

    /// The last count of a ledger that was counted ten minutes ago.
    ///
    /// - Parameters:
    ///   - admitted: when this process admitted the pool's nodes; nil if it did not.
    ///   - earlier: the admission that the cache has.
    private static func counted(admitted: Timestamp?, earlier: Timestamp? = nil) async throws -> String? {
        let owner = LedgerOwner(clusterIn: "USD")
        let identity = try #require(owner.identity(at: now))
        var ledger = SpendLedger(metadata: ObjectMeta(name: identity.names[0]), spec: identity.spec)
        (ledger.metadata.uid, ledger.metadata.resourceVersion) = ("ledger", "7")
        ledger.status.through = now + .seconds(-600)
        var pool = GPUNodePool.make("a", in: "n")
        (pool.metadata.uid, pool.metadata.resourceVersion) = ("pool", "7")
        pool.status = status(of: pool, admitted: earlier)
        let sources = FrozenSources(objects: [
            PriceBook.kind: [PriceBook.make().json], SpendLedger.kind: [ledger.json], GPUNodePool.kind: [pool.json],
            .namespace: [["metadata": ["name": "n", "uid": "n"]]],
        ])
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        let access = PatchLog([ledger.key: ledger.json])
        let services = ControllerServices.fixture(on: cluster, access, at: now)
        if let admitted {
            let entry = AssumedAdmissions.Entry.pool(
                pool.key, uid: "pool", version: "7", status: status(of: pool, admitted: admitted))
            services.lock.assumed.add(entry)
        }
        let reconciler = SpendLedgerReconciler(
            context: services.context, ledgers: services.ledgers, admission: services.admission, metrics: SpendMetrics()
        )
        _ = try await reconciler.reconcile(LedgerOwner.clusterKey)
        return access.patches.last?[path: "status", "through"]?.stringValue
    }

    private static func status(of pool: GPUNodePool, admitted: Timestamp?) -> GPUNodePoolStatus {
        var status = GPUNodePoolStatus()
        guard let admitted else { return status }
        status.admitted = pool.spec
        var source = AdmittedBy()
        source.at = admitted
        status.admittedBy = source
        return status
    }

    @Test("the ledger counts until the admission, and the rest when the cache shows it")
    func waits() async throws {
        #expect(try await Self.counted(admitted: nil) == "\(Self.now)")
        let admitted = Self.now + .seconds(-300)
        #expect(try await Self.counted(admitted: admitted) == "\(admitted)")
    }

    @Test("a lease that changes no node does not move the ledger to the pool's last admission")
    func unchangedNodes() async throws {
        let earlier = Self.now + .seconds(-40 * 86_400)
        #expect(try await Self.counted(admitted: earlier, earlier: earlier) == "\(Self.now)")
    }
}
