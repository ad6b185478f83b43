import KubeCore
import SSHSignature

/// The result of checking a whole journal.
public struct JournalVerification: Sendable {
    public var files = 0
    public var lines = 0
    public var checkpoints = 0
    /// Lines after the last checkpoint of their file.
    public var unsignedLines = 0
    public var findings: [JournalFinding] = []
    /// The ends of all files, to remember for the next time.
    public var heads: [JournalHead] = []

    public var isIntact: Bool { !findings.contains { $0.level == .problem } }
}

extension JournalFolder {
    /// Checks every line of every file, in memory that does not grow with the journal.
    ///
    /// - Parameters:
    ///   - key: the key of the installation. It must come from somewhere else than the journal.
    ///   - known: the ends of files as other places remember them. Without any, a cut end of the newest file is not found.
    ///   - since: files from before this time may be missing.
    ///   - progress: called from time to time with the number of lines.
    public func verify(
        key: PublicKey, known: [KnownHead] = [], since: Timestamp? = nil, progress: (Int) -> Void = { _ in }
    ) throws(EvidenceError) -> JournalVerification {
        let files = try files()
        var known = known
        for file in files { known += try openingHeads(of: file) }
        let byFile = Dictionary(grouping: known, by: \.head.file)
        var result = JournalVerification()
        for file in files {
            var check = FileCheck(file: file, key: key, known: byFile[file] ?? [])
            let before = result.lines
            var reader = try JournalReader(self, file)
            while let line = try reader.next() {
                check.follow(line)
                if check.lines % 65_536 == 0 { progress(before + check.lines) }
            }
            check.finish()
            result.files += 1
            result.lines += check.lines
            result.checkpoints += check.checkpoints
            result.unsignedLines += check.unsignedLines
            result.findings += check.findings
            if let head = check.head { result.heads.append(head) }
        }
        let oldest = since.map(JournalFolder.stamp) ?? ""
        let present = Set(files)
        for (file, heads) in byFile.sorted(by: { $0.key < $1.key }) where !present.contains(file) && file >= oldest {
            let last = heads.max { $0.head.lines < $1.head.lines }
            result.findings.append(
                .missingEnd(of: file, "is missing: \(last?.source ?? "") names \(last?.head.lines ?? 0) lines of it"))
        }
        return result
    }

    /// The ends of other files that the first line of a file names.
    private func openingHeads(of file: String) throws(EvidenceError) -> [KnownHead] {
        var reader = try JournalReader(self, file)
        guard let opening = try reader.next().flatMap(JournalLine.init)?.opening else { return [] }
        return opening.others.map { KnownHead($0, from: "the first line of \(file)") }
    }
}
