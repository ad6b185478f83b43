import Gate
import InterlockAPI
import JSON
import KubeCore
import Logging
import Providers

/// Adds the queued verdicts to the VerdictRecord of each namespace. No decision waits for it or depends on it.
///
/// It needs no leadership, because each write names the version that it extends. A leader can therefore store its last
/// verdicts after its term.
actor VerdictRecorder {
    /// etcd keeps each version of an object until its next compaction, so the rate of all records together is limited.
    static let bytesPerSecond: Int = 131_072
    /// In rounds, which take about a second.
    private static let longestPause: Int = 30

    private let queue: VerdictQueue
    private let client: any ClusterClient
    private let now: @Sendable () -> Timestamp
    private let logger: Logger
    /// Additions whose write failed, or whose answer was lost.
    private var unconfirmed: [String: VerdictQueue.Addition] = [:]
    /// For each namespace whose last write failed, in rounds: the length of its pause, and what is left of it.
    private var pauses: [String: (length: Int, left: Int)] = [:]

    init(_ queue: VerdictQueue, client: any ClusterClient, now: @escaping @Sendable () -> Timestamp, logger: Logger) {
        self.queue = queue
        self.client = client
        self.now = now
        self.logger = logger
    }

    /// Runs until the task is cancelled.
    func run() async throws {
        for await _ in queue.additions {
            repeat {
                try await storeRound { try await Task.sleep(for: .seconds($0) / Self.bytesPerSecond) }
                try await Task.sleep(for: .seconds(1))
            } while !namespaces.isEmpty
        }
    }

    /// Writes once to each namespace. One whose writes fail skips more and more rounds, so that it delays no other.
    ///
    /// - Parameter throttle: gets the number of bytes after each write.
    func storeRound(throttle: @Sendable (Int) async throws -> Void) async rethrows {
        for namespace in Set(namespaces) {
            let (length, left) = pauses[namespace] ?? (0, 0)
            guard left == 0 else {
                pauses[namespace] = (length, left - 1)
                continue
            }
            try await throttle(await store(in: namespace))
            let next: Int = min(length * 2 + 1, Self.longestPause)
            pauses[namespace] = unconfirmed[namespace] == nil ? nil : (next, length)
        }
    }

    /// Tries to store all that is queued, without pauses.
    func flush() async {
        for namespace in namespaces { _ = await store(in: namespace) }
    }

    private var namespaces: [String] { Array(unconfirmed.keys) + queue.namespaces }

    /// Returns the number of bytes written.
    private func store(in namespace: String) async -> Int {
        guard var addition = unconfirmed[namespace] ?? queue.take(of: namespace) else { return 0 }
        addition.status.batch = addition.status.batch ?? String(UInt64.random(in: 0 ... .max), radix: 36)
        unconfirmed[namespace] = addition
        do {
            let size: Int = try await write(addition, in: namespace)
            unconfirmed[namespace] = nil
            return size
        } catch let status as Status where status.hasCode(.conflict) {
            return 0
        } catch {
            guard !Task.isCancelled else { return 0 }
            if await isGone(namespace) {
                unconfirmed[namespace] = nil
                return 0
            }
            // Content that the API server rejects must not block all later verdicts.
            if let code = (error as? Status)?.code, [400, 413, 422].contains(code) {
                unconfirmed[namespace]?.status.groups = []
                unconfirmed[namespace]?.status.droppedUntil = now()
                unconfirmed[namespace]?.status.writes = []
                unconfirmed[namespace]?.observations = [:]
                if !addition.status.writes.isEmpty { unconfirmed[namespace]?.status.writesDroppedUntil = now() }
            }
            logger.warning(
                "cannot add to the record of verdicts; if this persists, run interlock doctor",
                metadata: ["namespace": "\(namespace)", "error": "\(error)"])
            return 0
        }
    }

    /// No record may get a hidden value without its second key.
    private func locking(_ writes: [RecordedWrite], in namespace: String) async throws -> [RecordedWrite] {
        var objects: [RecordedWrite.KeyHolder: JSONValue] = [:]
        for holder in Set(writes.filter { $0.sealed != nil }.flatMap { $0.keyHolders(in: namespace) }) {
            do {
                objects[holder] = try await client.get(ResourceReference(kind: holder.kind, key: holder.key))
            } catch let status as Status where status.hasCode(.forbidden) {
                continue
            }
        }
        return writes.map { $0.locked(with: $0.keyHolders(in: namespace, among: objects)) }
    }

    private func write(_ queued: VerdictQueue.Addition, in namespace: String) async throws -> Int {
        var addition: VerdictRecordStatus = queued.status
        addition.writes = try await locking(addition.writes, in: namespace)
        let empty = VerdictRecord(metadata: ObjectMeta(name: VerdictRecord.name, namespace: namespace))
        let reference = ResourceReference(kind: VerdictRecord.kind, key: empty.key)
        var stored: JSONValue? = try await client.get(reference)
        if stored == nil { stored = try await client.create(VerdictRecord.kind, in: namespace, empty.json) }
        let record = try VerdictRecord(json: stored ?? [:])
        guard record.status.batch != addition.batch else { return 0 }
        var status: VerdictRecordStatus = record.status.since(now() + .seconds(-86_400 * WriteStatistics.daysKept))
        status.update(queued.observations)
        addition.update(queued.observations)
        status.add(addition)
        status.batch = addition.batch
        status.updatedAt = now().withoutFraction
        let size: Int = status.fit()
        if let operations = status.patch(from: record.status),
            try await client.patchStatus(reference, atVersion: record.metadata.resourceVersion, operations: operations)
                != nil
        {
            return size
        }
        let patch: JSONValue = [
            "metadata": ["resourceVersion": .string(record.metadata.resourceVersion)],
            "status": JSONMergePatch.difference(from: record.status.json, to: status.json) ?? status.json,
        ]
        _ = try await client.mergeStatus(reference, patch)
        return size
    }

    /// False if that cannot be found out, so that the verdicts are kept.
    private func isGone(_ namespace: String) async -> Bool {
        do {
            let object = try await client.get(ResourceReference(kind: .namespace, key: ObjectKey(name: namespace)))
            return object == nil || object?[path: "metadata", "deletionTimestamp"] != nil
        } catch { return false }
    }
}

extension VerdictRecordStatus {
    /// A JSON patch with only the entries that have changed; nil if there is no status to patch.
    fileprivate func patch(from old: VerdictRecordStatus) -> [JSONValue]? {
        guard old.batch != nil else { return nil }
        var (before, after) = (old, self)
        before.groups = []
        after.groups = []
        before.writes = []
        after.writes = []
        guard let rest = JSONMergePatch.difference(from: before.json, to: after.json)?.objectValue else { return nil }
        let fields: [JSONValue] = rest.map { name, value in
            let path: JSONValue = .string("/status/\(name)")
            return value.isNull ? ["op": "remove", "path": path] : ["op": "add", "path": path, "value": value]
        }
        return fields + groups.patch(from: old.groups, at: "/status/groups")
            + writes.patch(from: old.writes, at: "/status/writes")
    }
}
