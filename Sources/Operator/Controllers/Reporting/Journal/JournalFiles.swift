import Dispatch
import Evidence
import Glibc
import KubeCore
import Summaries
import Synchronization

/// Writes a journal's files on a thread of its own, because the disk may take long.
final class JournalFiles: Sendable {
    let folder: JournalFolder
    private let queue = DispatchQueue(label: "interlock.journal")
    // A mutex only to satisfy `Sendable`: appends never run concurrently.
    private let writer: Mutex<JournalWriter>
    // A mutex: the health monitor reads it, and must not wait for the disk.
    private let measured = Mutex<JournalReport.Volume?>(nil)
    // A mutex, for the same reason.
    private let appending = Mutex<(since: ContinuousClock.Instant?, hasFailed: Bool)>((nil, false))
    // A mutex only to satisfy `Sendable`. The sizes of the files when their acts were last read.
    private let read = Mutex<[String: Int]>([:])

    init(folder: JournalFolder, writer: sending JournalWriter) {
        self.folder = folder
        self.writer = Mutex(writer)
    }

    /// Returns the end of the file after the acts are on the disk.
    func append(
        _ entries: [JournalEntry], signed: Bool, at now: Timestamp,
        inForce: @escaping @Sendable () -> [JournalEntry] = { [] }
    ) async throws(EvidenceError) -> JournalHead? {
        appending.withLock { $0.since = .now }
        var hasFailed: Bool = true
        defer { appending.withLock { [hasFailed] in $0 = (nil, hasFailed) } }
        let head: JournalHead? = try await run { () throws(EvidenceError) in
            try self.writer.withLock { writer throws(EvidenceError) in
                try writer.append(entries, signed: signed, at: now, inForce: inForce)
                return writer.head
            }
        }
        hasFailed = false
        return head
    }

    /// Whether the last append has failed, or the running one has taken far too long.
    var isFailing: Bool {
        appending.withLock { state in state.hasFailed || state.since.map { .now - $0 > .seconds(20) } == true }
    }

    /// Call it between appends, after a signed one.
    func endFile() { writer.withLock { $0.endFile() } }

    func endsUnsigned() async -> Bool { (try? await run { self.folder.endsUnsigned }) ?? false }

    /// Call it between appends, which hold the lock while the disk works.
    func takeRemovalProblem() -> EvidenceError? { writer.withLock { $0.takeRemovalProblem() } }

    /// The IDs of the acts about these objects, in the files that have changed since the last call.
    func newlyRecorded(about objects: Set<String>) async throws(EvidenceError) -> [String: Set<Int>] {
        try await run { () throws(EvidenceError) in
            let sizes: [String: Int] = try self.folder.sizes()
            let changed: [String] = self.read.withLock { read in
                defer { read = sizes }
                return sizes.keys.filter { read[$0] != sizes[$0] }
            }
            return self.folder.recordedActs(about: objects, in: changed)
        }
    }

    /// As last measured; nil if it is unknown.
    var volume: JournalReport.Volume? { measured.withLock { $0 } }

    /// Returns at once, because the disk may hang.
    func measure(_ growth: JournalGrowth, at now: Timestamp) {
        queue.async { [self] in
            var info = statvfs()
            guard statvfs(folder.path, &info) == 0, info.f_blocks > 0, let sizes = try? folder.sizes() else {
                return measured.withLock { $0 = nil }
            }
            func bytes(_ blocks: fsblkcnt_t) -> Int64 { Int64(clamping: UInt128(blocks) * UInt128(info.f_frsize)) }
            let disk = JournalReport.Volume(available: bytes(info.f_bavail), capacity: bytes(info.f_blocks))
            measured.withLock { $0 = growth.volume(on: disk, sizes: sizes, at: now) }
        }
    }

    func lock() async throws(EvidenceError) -> JournalLock? {
        try await run { () throws(EvidenceError) in try self.folder.lockCopies() }
    }

    func nextPart(of file: String) async throws(EvidenceError) -> JournalPart? {
        try await run { () throws(EvidenceError) in try self.folder.nextPart(of: file) }
    }

    func markCopied(_ part: JournalPart) async throws(EvidenceError) {
        try await run { () throws(EvidenceError) in try self.folder.markCopied(part) }
    }

    private func run<Result: Sendable>(
        _ body: @escaping @Sendable () throws(EvidenceError) -> Result
    ) async throws(EvidenceError) -> Result {
        let result = await withCheckedContinuation { continuation in
            queue.async {
                continuation.resume(returning: Swift.Result { () throws(EvidenceError) in try body() })
            }
        }
        return try result.get()
    }
}
