import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers

@Suite("Releasing stale reservations before an admission")
struct StaleReservationTests {
    private static let now = Timestamp(seconds: 1_795_000_000)

    private static func task(_ phase: TaskPhase, admitted digest: String?) -> AgentTask {
        var task = AgentTask.make("one", in: "n", agent: "agent", changes: [.scale("a", to: 6)])
        task.metadata.uid = "task"
        task.metadata.resourceVersion = "9"
        task.metadata.generation = 1
        task.status.phase = phase
        if let digest {
            task.status.admission = TaskAdmission()
            task.status.admission?.digest = digest
        }
        return task
    }

    private static func reservation(_ holder: String = "AgentTask/n/one", uid: String = "task") -> Reservation {
        var reservation = Reservation()
        (reservation.holder, reservation.uid, reservation.digest) = (holder, uid, "sha256:plan")
        reservation.hourly = Money(320)
        reservation.at = now
        return reservation
    }

    /// - Parameters:
    ///   - cached: the cached task; nil if there is none.
    ///   - live: the task in the API server.
    private func releaseStale(
        cached: AgentTask?, live: AgentTask?, for uid: String? = nil, reservation: Reservation = Self.reservation(),
        entry: AssumedAdmissions.Entry? = nil
    ) async throws -> (kept: [String], patches: [JSONValue]) {
        let access = PatchLog(live.map { [$0.key: $0.json] } ?? [:])
        let sources = FrozenSources(objects: [AgentTask.kind: cached.map { [$0.json] } ?? []])
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        let services = ControllerServices.fixture(on: cluster, access, at: Self.now)
        if let entry { services.lock.assumed.add(entry) }
        let kept = try await services.ledgers.releaseStale([reservation], replacing: uid, at: Self.now)
        return (kept.map(\.uid), access.patches)
    }

    @Test("the reservation of an admitted task stays until the target has adopted the change")
    func shown() async throws {
        let open = try await releaseStale(
            cached: Self.task(.applying, admitted: "sha256:plan"), live: nil)
        #expect(open.kept == ["task"] && open.patches.isEmpty)
        let over = try await releaseStale(
            cached: Self.task(.succeeded, admitted: "sha256:plan"), live: nil)
        #expect(over.kept.isEmpty && over.patches.isEmpty)
    }

    @Test("a reservation without an admission is released after a write to its holder, so that a late admission fails")
    func unseen() async throws {
        let waiting = Self.task(.planning, admitted: nil)
        let answer = try await releaseStale(cached: waiting, live: waiting)
        #expect(answer.kept.isEmpty)
        #expect(answer.patches.map { $0[path: "metadata", "resourceVersion"] } == ["9"])
        #expect(answer.patches.allSatisfy { $0[path: "status", "message"]?.stringValue?.isEmpty == false })
        let other = Self.task(.applying, admitted: "sha256:another")
        #expect(try await releaseStale(cached: other, live: other).patches.count == 1)
    }

    @Test("an admission that the cache does not show yet stops this one")
    func behind() async throws {
        await #expect(throws: ControllerError.outdatedRead("AgentTask n/one")) {
            try await releaseStale(
                cached: Self.task(.planning, admitted: nil), live: Self.task(.applying, admitted: "sha256:plan"))
        }
    }

    @Test("a holder that was deleted or replaced reserves nothing, and is not written")
    func gone() async throws {
        var other = Self.task(.planning, admitted: nil)
        other.metadata.uid = "other"
        for live in [nil, other] {
            let answer = try await releaseStale(cached: nil, live: live)
            #expect(answer.kept.isEmpty && answer.patches.isEmpty)
        }
        let nobody = try await releaseStale(
            cached: nil, live: nil, reservation: Self.reservation("who/knows", uid: "?"))
        #expect(nobody.kept.isEmpty)
    }

    @Test("an admission by this process keeps its reservation, and a new one replaces the requester's old one")
    func own() async throws {
        let waiting = Self.task(.planning, admitted: nil)
        let entry = AssumedAdmissions.Entry.task(waiting.key, uid: "task", version: "9", targets: [])
        let counted = try await releaseStale(cached: waiting, live: waiting, entry: entry)
        #expect(counted.kept == ["task"] && counted.patches.isEmpty)
        let asker = try await releaseStale(cached: waiting, live: waiting, for: "task")
        #expect(asker.kept.isEmpty && asker.patches.isEmpty)
    }
}
