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
    private let measured = Mutex<ControllerReport.Volume?>(nil)

    init(folder: JournalFolder, writer: sending JournalWriter) {
        self.folder = folder
        self.writer = Mutex(writer)
    }

    /// Returns the end of the file after the acts are on the disk.
    func append(
        _ entries: [JournalEntry], signed: Bool, at now: Timestamp,
        inForce: @escaping @Sendable () -> [JournalEntry] = { [] }
    ) async throws(EvidenceError) -> JournalHead? {
        try await run { () throws(EvidenceError) in
            defer { if signed { self.measureVolume() } }
            return try self.writer.withLock { writer throws(EvidenceError) in
                try writer.append(entries, signed: signed, at: now, inForce: inForce)
                return writer.head
            }
        }
    }

    /// Call it between appends, which hold the lock while the disk works.
    func takeRemovalProblem() -> EvidenceError? { writer.withLock { $0.takeRemovalProblem() } }

    /// The IDs of the acts on record about these objects.
    func recorded(about objects: Set<String>) async throws(EvidenceError) -> [String: Set<Int>] {
        try await run { () throws(EvidenceError) in try self.folder.recordedActs(about: objects) }
    }

    /// The size of the file system after the last signed append; nil if it is unknown.
    var volume: ControllerReport.Volume? { measured.withLock { $0 } }

    private func measureVolume() {
        var info = statvfs()
        guard statvfs(folder.path, &info) == 0, info.f_blocks > 0 else { return }
        func bytes(_ blocks: fsblkcnt_t) -> Int64 { Int64(clamping: UInt128(blocks) * UInt128(info.f_frsize)) }
        let volume = ControllerReport.Volume(available: bytes(info.f_bavail), capacity: bytes(info.f_blocks))
        measured.withLock { $0 = volume }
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
