import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers

@Suite("Admissions without an answer from the API server")
struct LostAdmissionTests {
    struct ConnectionLost: Error {}

    static let pool = ObjectKey(namespace: "n", name: "a")
    static let task = ObjectKey(namespace: "n", name: "one")

    private func spec(_ replicas: Int) -> GPUNodePoolSpec {
        GPUNodePool.make("a", in: "n") { $0.spec.replicas = replicas }.spec
    }

    private var taskEntry: AssumedAdmissions.Entry {
        var target = AdmittedTarget()
        target.change = "scale"
        target.name = "a"
        target.spec = spec(6).json.objectValue
        return .task(Self.task, uid: "task", version: "7", targets: [target])
    }

    private func poolEntry(_ replicas: Int) -> AssumedAdmissions.Entry {
        var status = GPUNodePoolStatus()
        status.admitted = spec(replicas)
        return .pool(Self.pool, uid: "pool", version: "7", status: status)
    }

    /// A pool of 4 nodes, and a task that is not admitted.
    private func withAdmissionLock(_ body: (AdmissionLock) async throws -> Void) async throws {
        var pool = GPUNodePool.make("a", in: "n") {
            $0.spec.replicas = 4
            $0.status.admitted = $0.spec
        }
        pool.metadata.uid = "pool"
        pool.metadata.resourceVersion = "7"
        var task = AgentTask.make("one", in: "n", agent: "a", changes: [.scale("a", to: 6)]) {
            $0.status.phase = .awaitingApproval
        }
        task.metadata.uid = "task"
        task.metadata.resourceVersion = "7"
        let sources = FrozenSources(objects: [GPUNodePool.kind: [pool.json], AgentTask.kind: [task.json]])
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        try await body(AdmissionLock(cluster: cluster))
    }

    /// The nodes that are reserved for the pool, in addition to the admitted ones, after an admission failed.
    private func reserved(
        _ lock: AdmissionLock, after error: any Error, of entry: AssumedAdmissions.Entry, by uid: String = "another"
    ) async -> Int? {
        await #expect(throws: (any Error).self) {
            try await lock.admitting({ .admit((), entry) }, then: { _ in throw error })
        }
        let commitments = lock.assumed.commitments(for: uid, at: Timestamp(seconds: 1_000_000))
        #expect(commitments[Self.pool]?.admitted == spec(4))
        return commitments[Self.pool]?.claims.map(\.spec.desiredReplicas).max()
    }

    static let unclear: [any Error] = [
        ConnectionLost(), Status(code: 500, reason: "InternalError", message: "?"),
        Status(code: 504, reason: "Timeout", message: "?"), Status(code: 408, reason: "Timeout", message: "?"),
    ]

    @Test("an admission that may have been written counts, so that no other change uses the same budget")
    func lost() async throws {
        for error in Self.unclear {
            try await withAdmissionLock { #expect(await reserved($0, after: error, of: taskEntry) == 6) }
            try await withAdmissionLock { #expect(await reserved($0, after: error, of: poolEntry(6)) == 6) }
        }
    }

    @Test("an admission that the API server refused does not count", arguments: [403, 409, 422, 429])
    func refused(code: Int) async throws {
        let error = Status(code: code, reason: "Refused", message: "no")
        try await withAdmissionLock { #expect(await reserved($0, after: error, of: taskEntry) == nil) }
        try await withAdmissionLock { #expect(await reserved($0, after: error, of: poolEntry(6)) == nil) }
    }

    private func claims(_ lock: AdmissionLock) -> Int? {
        let commitments = lock.assumed.commitments(for: "another", at: Timestamp(seconds: 1_000_000))
        return commitments[Self.pool]?.claims.map(\.spec.desiredReplicas).max()
    }

    @Test("the next decision does not wait for the write of a task's admission, and counts it")
    func underWay() async throws {
        try await withAdmissionLock { lock in
            _ = try await lock.admitting {
                .admit((), taskEntry)
            } then: { _ in
                let seen = await lock.betweenAdmissions { claims(lock) }
                #expect(seen == 6)
                return .outdated
            }
            #expect(claims(lock) == nil)
        }
    }

    @Test("a refused write of a task takes back its own admission, and not that of an earlier try without an answer")
    func refusedAfterLost() async throws {
        let refusal = Status(code: 403, reason: "Forbidden", message: "no")
        let tries: [(error: any Error, claims: Int?)] = [(refusal, nil), (ConnectionLost(), 6), (refusal, 6)]
        try await withAdmissionLock { lock in
            for (error, expected) in tries {
                await #expect(throws: (any Error).self) {
                    try await lock.admitting({ .admit((), taskEntry) }, then: { _ in throw error })
                }
                #expect(claims(lock) == expected)
            }
        }
    }

    @Test("a new policy is in force only after the admissions that were decided before it are written")
    func barrier() async throws {
        try await withAdmissionLock { lock in
            let (order, record) = AsyncStream.makeStream(of: String.self)
            _ = try await lock.admitting {
                .admit((), taskEntry)
            } then: { _ in
                Task {
                    await lock.waitForAdmissions()
                    record.yield("in force")
                }
                for _ in 0..<100 { await Task.yield() }
                record.yield("written")
                return .written
            }
            #expect(await order.prefix(2).reduce([]) { $0 + [$1] } == ["written", "in force"])
        }
    }

    @Test("nodes that may have been released count until that is certain")
    func smaller() async throws {
        try await withAdmissionLock { lock in
            _ = await reserved(lock, after: ConnectionLost(), of: poolEntry(2))
            let commitments = lock.assumed.commitments(for: "another", at: Timestamp(seconds: 1_000_000))
            #expect(commitments[Self.pool]?.admitted?.desiredReplicas == 4)
        }
    }

    @Test("an uncertain admission does not count against a retry")
    func own() async throws {
        try await withAdmissionLock {
            #expect(await reserved($0, after: ConnectionLost(), of: taskEntry, by: "task") == nil)
        }
        try await withAdmissionLock {
            #expect(await reserved($0, after: ConnectionLost(), of: poolEntry(6), by: "pool") == nil)
        }
    }
}
