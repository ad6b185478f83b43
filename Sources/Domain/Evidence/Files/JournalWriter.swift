import Glibc
import KubeCore
import SSHSignature

/// Appends lines to a file of its own.
///
/// After an error the file is left as it is, because nobody knows what is on the disk, and the next line goes to a new
/// one. So an act can be on record twice, and never in part.
public struct JournalWriter {
    /// Checkpoints sign at most this many lines.
    static let maximumUnsigned = 4_096

    /// When a writer begins the next file.
    public struct Rotation: Sendable, Hashable {
        public var bytes = 64 << 20
        public var age = Duration.seconds(86_400)

        public init() {}
    }

    private struct OpenFile {
        let descriptor: FileDescriptor
        let since: Timestamp
        var chain: JournalChain
        var bytes = 0
    }

    private let folder: JournalFolder
    private let key: PrivateKey
    private let name: String
    private let rotation: Rotation
    private let retention: JournalRetention?
    private var current: OpenFile?
    private var removalProblem: EvidenceError?

    /// - Parameters:
    ///   - name: names this process in the first line of its files.
    ///   - retention: nil keeps all files.
    public init(
        folder: JournalFolder, key: PrivateKey, name: String, rotation: Rotation = Rotation(),
        retention: JournalRetention? = nil
    ) {
        self.folder = folder
        self.key = key
        self.name = name
        self.rotation = rotation
        self.retention = retention
    }

    /// The end of the current file.
    public var head: JournalHead? { current?.chain.head }

    /// Makes the next lines begin a new file. Call it after a signed append.
    package mutating func endFile() { current = nil }

    /// Why an old file was not removed; nil if there is no such file, or this was asked before.
    public mutating func takeRemovalProblem() -> EvidenceError? {
        defer { removalProblem = nil }
        return removalProblem
    }

    /// Returns after all lines are on the disk, or throws, and the caller tries again with all of them.
    ///
    /// - Parameters:
    ///   - signed: whether a checkpoint follows the lines. Many lines get one anyway, and so do the first of a file.
    ///   - inForce: the acts that a new file repeats.
    public mutating func append(
        _ entries: some Sequence<JournalEntry>, signed: Bool = false, at now: Timestamp,
        inForce: () -> [JournalEntry] = { [] }
    ) throws(EvidenceError) {
        if let file = current, file.bytes >= rotation.bytes || now - file.since >= rotation.age {
            if file.chain.unsignedCount > 1 { try write([], to: file, signed: true, at: now) }
            current = nil
        }
        if let file = current { return try write(entries, to: file, signed: signed, at: now) }
        try begin(with: Array(entries) + inForce().map(\.stillInForce), at: now)
    }

    /// The first lines are signed at once: they prove whose file it is, and which files were removed.
    private mutating func begin(with entries: [JournalEntry], at now: Timestamp) throws(EvidenceError) {
        let files = try folder.files()
        let expired = retention?.expired(among: files, in: folder, at: now)
        let opening = Opening(
            file: JournalFolder.newName(at: now), others: folder.ends(of: files, signingWith: key, at: now),
            removedThrough: expired?.files.last)
        var file = OpenFile(
            descriptor: try .creating(folder.path(of: opening.file)), since: now,
            chain: JournalChain(file: opening.file))
        let first = file.chain.open(opening, at: now, by: name)
        do throws(EvidenceError) {
            try write(entries, after: first, to: file, signed: true, at: now)
        } catch {
            // A full disk would otherwise fill with files that never held an act.
            unlink(file.descriptor.path)
            throw error
        }
        do throws(EvidenceError) {
            for old in expired?.files ?? [] { try folder.remove(old) }
            removalProblem = expired?.problem
        } catch {
            removalProblem = error
        }
    }

    private mutating func write(
        _ entries: some Sequence<JournalEntry>, after first: [UInt8] = [], to start: OpenFile, signed: Bool,
        at now: Timestamp
    ) throws(EvidenceError) {
        var file = start
        var bytes = first
        for entry in entries {
            bytes += file.chain.append(entry)
            guard file.chain.unsignedCount >= Self.maximumUnsigned else { continue }
            bytes += try file.chain.appendCheckpoint(at: now, by: key)
        }
        if signed { bytes += try file.chain.appendCheckpoint(at: now, by: key) }
        current = nil
        try file.descriptor.append(bytes)
        file.bytes += bytes.count
        current = file
    }
}
