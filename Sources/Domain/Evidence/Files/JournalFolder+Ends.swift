import KubeCore
import SSHSignature

/// What the first line of a new file says about the other files.
extension JournalFolder {
    /// A new file names the ends of this many others.
    private static let namedFiles = 32

    /// The ends of the newest files. One that cannot be read is left out, and `verify` reports it.
    ///
    /// The first writer that finds a file ended signs the lines after its last checkpoint. No later one does, so lines
    /// that somebody adds to an old file stay unsigned.
    func ends(of files: [String], signingWith key: PrivateKey, at now: Timestamp) -> [Opening.Other] {
        let newest = files.suffix(Self.namedFiles)
        var endedBefore: Set<String>?
        return newest.compactMap { file in
            guard let found = try? end(of: file) else { return nil }
            var other = found.other
            guard other.hasEnded, !found.isSigned else { return other }
            // Files of the same second sort by chance, so the one that names a file can stand before it.
            let ended = endedBefore ?? endedFiles(namedBy: files.suffix(Self.namedFiles + 4))
            endedBefore = ended
            if !ended.contains(file) { other.lateSignature = try? lateSignature(upTo: other.head, by: key, at: now) }
            return other
        }
    }

    func end(of file: String) throws(EvidenceError) -> (other: Opening.Other, isSigned: Bool)? {
        // A copy from the bucket has no writer here. An empty file may not have its lock yet, which asking would prevent.
        var hasEnded = false
        if FileDescriptor.exists(path(of: file)) {
            let descriptor = try FileDescriptor.reading(path(of: file))
            hasEnded = try descriptor.size > 0 && !descriptor.isBeingWritten
        }
        guard let last = try lastLine(of: file) else { return nil }
        let head = JournalHead(file: file, lines: last.number, hash: last.hash)
        return (Opening.Other(head: head, hasEnded: hasEnded), last.isCheckpoint)
    }

    private func endedFiles(namedBy files: ArraySlice<String>) -> Set<String> {
        Set(files.compactMap { try? opening(of: $0) }.flatMap(\.others).filter(\.hasEnded).map(\.head.file))
    }

    /// Nil unless the key has signed the file's earlier lines: anybody who can write to the folder can make a file.
    private func lateSignature(
        upTo head: JournalHead, by key: PrivateKey, at now: Timestamp
    ) throws(EvidenceError) -> Checkpoint? {
        var check = FileCheck(file: head.file, keys: [key.publicKey])
        try check.read(from: self)
        guard check.isAuthentic, check.head == head, check.unsigned.count == check.unsignedLines + 1 else { return nil }
        return try Checkpoint(signing: check.unsigned, upTo: head, isLate: true, at: now, by: key)
    }
}
