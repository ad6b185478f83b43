import KubeCore
import SSHSignature

/// The result of checking a whole journal.
public struct JournalVerification: Sendable {
    public var files = 0
    public var lines = 0
    public var checkpoints = 0
    /// Lines at the end of their file that no signature covers.
    public var unsignedLines = 0
    public var findings: [JournalFinding] = []
    /// The ends of all files, to remember for the next time.
    public var heads: [JournalHead] = []
    /// A journal with gaps is still intact: it says truthfully what it may lack.
    package var continuity = JournalContinuity()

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
        try verify(keys: [key], known: known, since: since, progress: progress)
    }

    /// The same for an installation whose key was rotated. Each of the keys is trusted for every line.
    package func verify(
        keys: [PublicKey], known: [KnownHead] = [], since: Timestamp? = nil, progress: (Int) -> Void = { _ in }
    ) throws(EvidenceError) -> JournalVerification {
        let files = try files()
        var known = known
        var openings: [String: Opening] = [:]
        for file in files {
            guard let opening = try opening(of: file) else { continue }
            openings[file] = opening
            known += opening.others.map { KnownHead($0.head, from: "the first line of \(file)") }
        }
        let byFile = Dictionary(grouping: known, by: \.head.file)
        let lateSignatures = files.compactMap { openings[$0] }.lateSignatures()
        var result = JournalVerification()
        result.findings = try compressedFiles().map { JournalFinding(.note, $0, "was not verified; decompress it") }
        var removal: (through: String, by: String)?
        for file in files {
            var check = FileCheck(
                file: file, keys: keys, known: byFile[file] ?? [], lateSignatures: lateSignatures[file] ?? [:])
            let before = result.lines
            try check.read(from: self) { progress(before + $0) }
            result.add(check)
            if check.isAuthentic, let through = openings[file]?.removedThrough, through >= removal?.through ?? "" {
                removal = (through, file)
            }
        }
        if let removal {
            let message =
                "records that the files up to \(removal.through) were removed, because their retention period had ended"
            result.findings.append(JournalFinding(.note, removal.by, line: 1, message))
        }
        let oldest = since.map(JournalFolder.stamp) ?? ""
        let present = Set(files)
        for (file, heads) in byFile.sorted(by: { $0.key < $1.key }) where !present.contains(file) && file >= oldest {
            let isOldest = files.first.map { file < $0 } ?? false
            // The writer removes the oldest files first, so it leaves no gap.
            if isOldest, let removal, file <= removal.through { continue }
            let last = heads.max { $0.head.lines < $1.head.lines }
            let message = "is missing: \(last?.source ?? "") records \(last?.head.lines ?? 0) lines of it"
            let hint = isOldest ? "; if you moved the oldest files elsewhere, use --since" : ""
            result.findings.append(.missingEnd(of: file, message + hint))
        }
        return result
    }
}

extension JournalVerification {
    fileprivate mutating func add(_ check: FileCheck) {
        files += 1
        lines += check.lines
        checkpoints += check.checkpoints
        unsignedLines += check.unsignedLines
        findings += check.findings
        continuity.add(check.continuity)
        if let head = check.head { heads.append(head) }
    }
}
