import SSHSignature
import Text

/// The result of checking an export. Every file in it must be signed, or follow from signed files.
package struct ArchiveVerification: Sendable {
    package private(set) var findings: [JournalFinding] = []
    package let files: Int
    private var list = ActList()

    package var events: Int { list.acts.count }
    package var isIntact: Bool { !findings.contains { $0.level == .problem } }

    /// - Parameter keys: those of the installation. They must come from somewhere else than the archive.
    package init(of tar: [UInt8], keys: [PublicKey]) throws(EvidenceError) {
        var unchecked = try TarArchive.files(in: tar)
        files = unchecked.count
        let signed = checkSignatures(in: &unchecked, keys: keys)
        checkLines(in: &unchecked, against: signed)
        checkActList(unchecked.removeValue(forKey: ActList.path))
        let guide = unchecked.removeValue(forKey: EvidenceGuide.path) ?? []
        if !EvidenceGuide.isOriginal(guide, aboutOneOf: list.acts.map(\.entry.object)) {
            fail(EvidenceGuide.path, "differs from the text that Interlock writes; do not follow its instructions")
        }
        for path in unchecked.keys.sorted() { fail(path, "is not part of an export") }
    }

    private mutating func fail(_ path: String, _ message: String) {
        findings.append(JournalFinding(.problem, path, message))
    }

    /// The rows `DIGEST  PATH` of all lists with a valid signature.
    private mutating func checkSignatures(in files: inout TarArchive.Files, keys: [PublicKey]) -> Set<Substring> {
        var rows: Set<Substring> = []
        for path in files.keys.sorted() where [".sums", ".late.sums"].contains(where: { Place(path, $0) != nil }) {
            let sums = files.removeValue(forKey: path) ?? []
            let armored = String(decoding: files.removeValue(forKey: path + ".sig") ?? [], as: UTF8.self)
            do throws(SSHSignatureError) {
                let signature = try Signature(armored: armored)
                if let problem = signature.problem(asNoneOf: keys) {
                    fail(path, problem)
                    continue
                }
                _ = try signature.verify(Array(sums), namespace: Checkpoint.namespace)
            } catch {
                fail(path, "has no valid signature: \(error)")
                continue
            }
            let lines = String(decoding: sums, as: UTF8.self).split(separator: "\n")
            rows.formUnion(lines)
            if lines.first?.contains(Checkpoint.lateRemark) == true {
                findings.append(
                    JournalFinding(
                        .note, path, "was signed after a crash, in the state in which the next process found it"))
            }
        }
        return rows
    }

    private mutating func checkLines(in files: inout TarArchive.Files, against signed: Set<Substring>) {
        for place in files.keys.compactMap({ Place($0) }).sorted(by: { ($0.file, $0.number) < ($1.file, $1.number) }) {
            let path = "\(place.file)/\(place.number)"
            let bytes = files.removeValue(forKey: path) ?? []
            if !signed.contains("\(LineHash(of: bytes).text)  \(path)") {
                fail(path, "is not in any signed list: it was changed, added, or exported before the next checkpoint")
            }
            guard let entry = try? JournalLine(bytes)?.entry() else {
                fail(path, "is not an audit event")
                continue
            }
            list.add(JournalAct(file: place.file, number: place.number, entry: entry))
        }
    }

    private mutating func checkActList(_ text: ArraySlice<UInt8>?) {
        guard let text else { return fail(ActList.path, "is missing") }
        let expected = list.text()
        if text.elementsEqual(expected) { return }
        let rest = String(decoding: text.dropFirst(expected.count), as: UTF8.self)
        if text.starts(with: expected), rest.hasPrefix(ActList.warningPrefix), rest.hasSuffix("\n"),
            TerminalText.isSafe(rest.dropLast())
        {
            let message = "ends with a warning that events may be missing; that line is not signed"
            return findings.append(JournalFinding(.note, ActList.path, message))
        }
        let line = zip(text, expected).prefix { $0 == $1 }.count { $0.0 == UInt8(ascii: "\n") } + 1
        let unescaped = list.acts.map { $0.entry.unescapedSummary + "\n" }.joined().utf8
        let message =
            !unescaped.elementsEqual(expected) && text.starts(with: unescaped)
            ? "contains user-supplied text that 0.2.0 did not escape, which can imitate an event; read the journal lines, or export again"
            : "does not match the journal lines in this archive"
        findings.append(JournalFinding(.problem, ActList.path, line: line, message))
    }
}

/// A path of the form `FILE/NUMBER`, with a suffix.
private struct Place {
    let file: String
    let number: Int

    init?(_ path: String, _ suffix: String = "") {
        file = String(path.prefix { $0 != "/" })
        guard JournalFolder.isName(file), let number = Int(path.dropFirst(file.count + 1).dropLast(suffix.count)),
            path == "\(file)/\(number)\(suffix)"
        else { return nil }
        self.number = number
    }
}
