import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Seeds
import Testing

@testable import Controllers

@Suite("Writing the workload ledger", .timeLimit(.minutes(10)))
struct WorkloadLedgerTests {
    private static let key = ObjectKey(name: SpendLedger.workloadsName)

    private static func entry(_ number: Int) -> CountedWorkload {
        var entry = CountedWorkload()
        (entry.namespace, entry.kind, entry.name, entry.apiVersion) = ("ml", .job, "job-\(number)", "batch/v1")
        return entry
    }

    /// Its cache does not watch, so it learns nothing of other writers.
    private static func open(on cluster: TestCluster) async throws -> WorkloadLedger {
        let cache = ClusterCache(sources: FrozenSources(), staleAfter: .seconds(330))
        try await cache.ledgerCache.createWorkloadLedger(through: cluster.access)
        return cache.workloadLedger
    }

    private static func edit(
        _ ledger: WorkloadLedger, on cluster: TestCluster, canWait: Bool = false,
        _ change: (inout [CountedWorkload]) -> Void
    ) throws -> WorkloadLedger.Receipt? {
        let current = try #require(ledger.current)
        var status = current.status
        change(&status.workloads)
        return try ledger.set(status, of: current, canWait: canWait, through: cluster.access)
    }

    @Test("a patch has only the entries that changed")
    func small() throws {
        var old = SpendLedgerStatus()
        old.workloads = (0..<300).map(Self.entry)
        var new = old
        new.workloads.remove(at: 3)
        new.workloads[150].gpus = 8
        #expect(try #require(new.listPatch(from: old)).compactMap { $0["value"] } == [new.workloads[150].json])
    }

    @Test("the API server has every change whose receipt has succeeded, however they are batched")
    func stored() async throws {
        try await TestCluster.withDevCluster { cluster in
            let ledger = try await Self.open(on: cluster)
            var random = SeededGenerator()
            var expected: [CountedWorkload] = []
            for round in 0..<20 {
                let receipts = try (0...Int.random(in: 0..<5, using: &random)).map { number in
                    expected.removeAll { _ in Int.random(in: 0..<4, using: &random) == 0 }
                    if Bool.random(using: &random) {
                        expected.insert(
                            Self.entry(round * 10 + number), at: .random(in: 0...expected.count, using: &random))
                    }
                    return try Self.edit(ledger, on: cluster) { $0 = expected }
                }
                for receipt in receipts { try await receipt?.wait() }
                #expect(
                    try await cluster.read(SpendLedger.self, Self.key)?.status.workloads == expected,
                    "seed \(random.seed)")
            }
        }
    }

    @Test("after another leader's write, a change is refused, whether or not its index still fits", arguments: [1, 3])
    func conflict(entries: Int) async throws {
        try await TestCluster.withDevCluster { cluster in
            let ledger = try await Self.open(on: cluster)
            try await Self.edit(ledger, on: cluster) { $0 = (0..<3).map(Self.entry) }?.wait()
            let foreign = (10..<10 + entries).map(Self.entry)
            _ = try await cluster.access.mergeStatus(
                ResourceReference(kind: SpendLedger.kind, key: Self.key), ["status": ["workloads": foreign.json]])
            await #expect(throws: ControllerError.self) {
                try await Self.edit(ledger, on: cluster) { $0.removeLast() }?.wait()
            }
            #expect(try await cluster.read(SpendLedger.self, Self.key)?.status.workloads == foreign)
        }
    }

    @Test(
        "in a large ledger, a change that can wait counts at once, and is stored with the next one or by itself",
        arguments: [false, true], [false, true])
    func postponed(isDuringWrite: Bool, isFollowed: Bool) async throws {
        try await TestCluster.withDevCluster { cluster in
            func stored() async throws -> Int? {
                try await cluster.read(SpendLedger.self, Self.key)?.status.workloads.count
            }
            let ledger = try await Self.open(on: cluster)
            let first = try Self.edit(ledger, on: cluster) { $0 = (0..<110).map(Self.entry) }
            if !isDuringWrite { try await first?.wait() }
            let receipt = try Self.edit(ledger, on: cluster, canWait: true) { $0.removeLast() }
            #expect(receipt == nil && ledger.current?.status.workloads.count == 109)
            guard isFollowed else { return try await poll("the postponed write") { try await stored() == 109 } }
            try await Self.edit(ledger, on: cluster) { $0.removeFirst() }?.wait()
            #expect(try await stored() == 108)
        }
    }
}
