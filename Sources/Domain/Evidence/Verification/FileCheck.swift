import KubeCore
import SSHSignature

/// Checks one file: its chain, its checkpoints, and what others remember of it.
struct FileCheck {
    /// The hashes of so many lines without a checkpoint are not kept.
    private static let maximumUnsigned = 1 << 16

    private let file: String
    private let keys: [PublicKey]
    private let known: [Int: [KnownHead]]
    private let lateSignatures: [Int: Checkpoint]
    private var chain: ChainCheck
    /// The hashes from the last checkpoint on.
    private(set) var unsigned: [LineHash] = []
    /// The last line that a signature covers, or that is one.
    private var signedThrough = 0
    /// Findings of the chain that an earlier checkpoint covered.
    private var settled = 0
    private(set) var checkpoints = 0
    private(set) var notes: [JournalFinding] = []
    private(set) var continuity = JournalContinuity()
    private var hasEnded = false

    /// - Parameter lateSignatures: from the first lines of other files, by the last line that each signs.
    init(file: String, keys: [PublicKey], known: [KnownHead] = [], lateSignatures: [Int: Checkpoint] = [:]) {
        self.file = file
        self.keys = keys
        self.known = Dictionary(grouping: known, by: \.head.lines)
        self.lateSignatures = lateSignatures
        chain = ChainCheck(file: file)
    }

    var lines: Int { chain.lines }
    var findings: [JournalFinding] { chain.findings + notes }
    var unsignedLines: Int { chain.lines - signedThrough }
    var head: JournalHead? { chain.hash.map { JournalHead(file: file, lines: chain.lines, hash: $0) } }
    /// Whether one of the keys signed the first line, and nothing is wrong with any line.
    var isAuthentic: Bool { checkpoints > 0 && !findings.contains { $0.level == .problem } }

    /// - Parameter progress: called from time to time with the number of lines.
    mutating func read(from folder: JournalFolder, progress: (Int) -> Void = { _ in }) throws(EvidenceError) {
        var reader = try JournalReader(folder, file)
        while !hasEnded, let line = try reader.next() {
            follow(line)
            if lines % 65_536 == 0 { progress(lines) }
        }
        finish()
    }

    private mutating func follow(_ bytes: ArraySlice<UInt8>) {
        if let conversion = Conversion(of: bytes, isFirst: chain.lines == 0) {
            // Each further line would be reported as changed, which would bury the cause.
            notes.append(.converted(file, by: conversion))
            hasEnded = true
            return
        }
        guard let line = JournalLine(bytes) else {
            if JournalLine.isUnfinished(bytes) {
                // Nothing was acknowledged before the line was whole, and the next start writes the act again.
                notes.append(
                    JournalFinding(
                        .note, file, line: chain.lines + 1,
                        "is incomplete, which can happen after a crash or when the disk is full"))
            } else {
                chain.report(nil, "what follows line \(chain.lines) is not a journal line")
            }
            return
        }
        if line.number == 1, chain.lines == 0 { checkOpening(line) }
        let before = chain.lines
        chain.follow(line)
        guard chain.lines > before else { return }
        if line.isCheckpoint { check(line) } else { continuity.follow(line, of: file) }
        if unsigned.count < Self.maximumUnsigned, let hash = chain.hash { unsigned.append(hash) }
        for other in known[line.number] ?? [] where other.head.hash != chain.hash {
            chain.report(
                line.number,
                "does not match the hash recorded in \(other.source): this copy has diverged or was rewritten"
            )
        }
        if let signature = lateSignatures[line.number] { check(late: signature) }
    }

    private mutating func check(late signature: Checkpoint) {
        guard chain.findings.count == settled, !chain.hasSuspect else { return }
        do throws(EvidenceError) {
            try signature.verify(unsigned, of: file, by: keys)
        } catch {
            return chain.report(chain.lines, "has a signature in a later file, which \(error)")
        }
        notes.append(
            JournalFinding(
                .note, file, line: signedThrough + 1,
                "and the lines up to \(chain.lines) were signed at \(signature.at), as found after a crash"))
        signedThrough = chain.lines
    }

    private mutating func checkOpening(_ line: JournalLine) {
        guard let opening = line.opening else {
            chain.report(1, "is not the opening line of a journal")
            return
        }
        if opening.file != file { chain.report(1, "belongs to the file \(opening.file)") }
    }

    private mutating func check(_ line: JournalLine) {
        defer {
            unsigned = []
            settled = chain.findings.count
        }
        checkpoints += 1
        signedThrough = line.number
        // Where the chain is broken, the signature cannot fit, and the place is known already.
        guard chain.findings.count == settled, !chain.hasSuspect else { return }
        do throws(EvidenceError) {
            let checkpoint = try Checkpoint(json: try line.json())
            guard checkpoint.from == line.number - unsigned.count else {
                throw EvidenceError(
                    "signs the lines starting at \(checkpoint.from) instead of those since the last checkpoint")
            }
            try checkpoint.verify(unsigned, of: file, by: keys)
        } catch {
            chain.report(line.number, error.description)
        }
    }

    private mutating func finish() {
        guard !hasEnded else { return }
        hasEnded = true
        chain.finish()
        for (lines, others) in known.sorted(by: { $0.key < $1.key }) where lines > chain.lines {
            for other in others {
                let message = """
                    ends after line \(chain.lines), but \(other.source) records \(lines) lines: it was truncated, or this \
                    is an older copy
                    """
                notes.append(.missingEnd(of: file, message))
            }
        }
    }
}

extension JournalLine {
    private static let checkpoint = Array(#","act":"Checkpoint","#.utf8)

    /// The act stands within the first members, before any text that somebody else wrote.
    var isCheckpoint: Bool {
        JournalLine.contains(Self.checkpoint, in: bytes.prefix(96))
    }
}

extension Checkpoint {
    /// Verifies that one of the keys signed the hashes of exactly these lines.
    func verify(
        _ hashes: some Sequence<LineHash>, of file: String, by keys: [PublicKey]
    ) throws(EvidenceError) {
        let signature: Signature
        do throws(SSHSignatureError) {
            signature = try Signature(armored: self.signature)
        } catch {
            throw EvidenceError("has no valid signature: \(error)")
        }
        if let problem = signature.problem(asNoneOf: keys) { throw EvidenceError(problem) }
        let statement = statement(hashes, of: file)
        do throws(SSHSignatureError) {
            _ = try signature.verify(Array(statement.utf8), namespace: Self.namespace)
        } catch {
            throw EvidenceError(
                "does not sign the lines before it, starting at line \(from): they were rewritten without the key")
        }
    }
}

extension Signature {
    /// Nil if it names one of the keys.
    func problem(asNoneOf keys: [PublicKey]) -> String? {
        keys.contains(key) ? nil : "is signed with \(key) instead of \(keys.map { "\($0)" }.joined(separator: " or "))"
    }
}
