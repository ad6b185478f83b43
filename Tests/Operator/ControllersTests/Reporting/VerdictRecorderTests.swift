import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Logging
import Providers
import Synchronization
import Testing

@testable import Controllers

@Suite("Storing verdicts")
struct VerdictRecorderTests {
    /// Stores one record, and answers the first write of its status with an error. It refuses all writes to the namespace `full`.
    private final class Server: ClusterClient {
        let record: Mutex<JSONValue> = Mutex(["metadata": ["name": "verdicts"], "spec": [:]])
        private let failure: Mutex<Int?>

        let refusals: Mutex<Int> = Mutex(0)

        init(failingWith code: Int?) { failure = Mutex(code) }

        func merge(_ reference: ResourceReference, _ patch: JSONValue, into part: PatchedPart) async throws -> JSONValue
        {
            if reference.key.namespace == "full" {
                refusals.withLock { $0 += 1 }
                throw Status(code: 403, reason: "", message: "exceeded quota")
            }
            let code = failure.withLock { $0.take() }
            if code == nil || code == 504 { record.withLock { $0 = $0.merging(patch: patch) } }
            if let code { throw Status(code: code, reason: "", message: "failed") }
            return [:]
        }

        func get(_ reference: ResourceReference) async throws -> JSONValue? { record.withLock { $0 } }
        func metadata(of kind: ResourceKind) async throws -> [JSONValue] { [] }
        func create(_ kind: ResourceKind, in namespace: String, _ object: JSONValue) async throws -> JSONValue {
            object
        }
        func apply(_ reference: ResourceReference, _ manifest: JSONValue, as manager: String, mode: ApplyMode)
            async throws -> JSONValue
        { manifest }
        func delete(_ reference: ResourceReference, uid: String, resourceVersion: String?) async throws {}
    }

    private func recorder(of queue: VerdictQueue, on server: Server) -> VerdictRecorder {
        VerdictRecorder(
            queue, client: server, now: { Timestamp(seconds: 0) },
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
    }

    @Test("a namespace whose writes fail is retried less and less often, and delays no other")
    func backoff() async throws {
        let (queue, server) = (VerdictQueue(), Server(failingWith: nil))
        let recorder = recorder(of: queue, on: server)
        var group = VerdictGroup()
        group.occurrences = [VerdictOccurrence()]
        for round in 1...20 {
            for namespace in ["full", "shop"] { queue.add(group, in: namespace) }
            await recorder.storeRound { _ in }
            #expect(try VerdictRecord(json: server.record.withLock { $0 }).status.groups.map(\.count) == [round])
        }
        #expect(server.refusals.withLock { $0 } == 5, "in the rounds 1, 2, 4, 8 and 16")
    }

    @Test(
        "after an error or a lost answer, each verdict counts once, or is marked as dropped",
        arguments: [409, 500, 504, 422])
    func failure(code: Int) async throws {
        let (queue, server) = (VerdictQueue(), Server(failingWith: code))
        let recorder = recorder(of: queue, on: server)
        var group = VerdictGroup()
        group.occurrences = [VerdictOccurrence()]
        for _ in 0..<2 {
            queue.add(group, in: "shop")
            await recorder.flush()
        }
        let status = try VerdictRecord(json: server.record.withLock { $0 }).status
        #expect(status.groups.map(\.count) == [code == 422 ? 1 : 2])
        #expect((status.droppedUntil != nil) == (code == 422))
    }
}
