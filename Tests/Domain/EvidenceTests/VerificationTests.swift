import Foundation
import KubeCore
import SSHSignature
import Testing

@testable import Evidence

/// A way to change a journal, and the finding that says so.
struct Tampering: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let change: @Sendable (inout [String]) -> Void
    let finding: String

    init(_ name: String, _ finding: String, _ change: @escaping @Sendable (inout [String]) -> Void) {
        (testDescription, self.finding, self.change) = (name, finding, change)
    }

    /// The journal has lines 1 to 12: the first, 4 acts, a checkpoint, 5 acts, a checkpoint.
    static let all = [
        Tampering("a changed line", "3: is not the line that was written here: it was changed or replaced") {
            $0[2] = $0[2].replacingOccurrences(of: "agent", with: "alice")
        },
        Tampering("a changed line before a checkpoint", "5: is not the line that was written here") {
            $0[4] = $0[4].replacingOccurrences(of: "agent", with: "alice")
        },
        Tampering("a dropped line", "5: line 4 is missing before it") { $0.remove(at: 3) },
        Tampering("dropped lines", "10: lines 7 to 9 are missing before it") { $0.removeSubrange(6..<9) },
        Tampering("a line that was added again", "3: comes after line 4") { $0.insert($0[2], at: 4) },
        Tampering("swapped lines", "4: line 3 is missing before it") { $0.swapAt(2, 3) },
        Tampering("a line of another journal", "8: is not the line that was written here") { lines in
            let hash = String(repeating: "0", count: 64)
            lines[7] = lines[7].replacingOccurrences(
                of: #""previous":"[0-9a-f]*""#, with: #""previous":"\#(hash)""#, options: .regularExpression)
        },
        Tampering("text that is no line", "what follows line 3 is not a journal line") {
            $0.insert("hello\n", at: 3)
        },
        Tampering("the lines of another file", "7: lines 1 to 6 are missing before it") { $0.removeFirst(6) },
        Tampering("a change that was chained anew", "6: does not sign the lines before it, starting at line 1") {
            lines in
            lines[2] = lines[2].replacingOccurrences(of: "agent", with: "alice")
            Tampering.chain(&lines)
        },
    ]

    /// Writes the hashes as somebody without the key would.
    static func chain(_ lines: inout [String]) {
        for index in lines.indices.dropFirst() {
            lines[index] = lines[index].replacingOccurrences(
                of: #""previous":"[0-9a-f]*""#, with: #""previous":"\#(LineHash(of: lines[index - 1].utf8).text)""#,
                options: .regularExpression)
        }
    }
}

@Suite("Verifying a journal")
struct VerificationTests {
    @Test("a journal that nobody touched is intact, also after several starts and a crash")
    func intact() throws {
        let journal = try TemporaryJournal()
        try journal.write(4, 5)
        try journal.write(3, at: TemporaryJournal.start + .seconds(60))
        let handle = try FileHandle(forWritingTo: try journal.path(of: 1))
        try handle.seekToEnd()
        try handle.write(contentsOf: Data(#"{"number":6,"at":"2026-"#.utf8))
        try handle.close()
        try journal.write(0, at: TemporaryJournal.start + .seconds(120))
        let result = try journal.folder.verify(key: journal.key.publicKey)
        #expect(result.isIntact && result.files == 3 && result.lines == 19 && result.checkpoints == 4)
        #expect(
            result.findings.map(\.message) == ["is incomplete, which can happen after a crash or when the disk is full"]
        )
    }

    @Test("a change is found, and its line is named", arguments: Tampering.all)
    func changed(_ tampering: Tampering) throws {
        let journal = try TemporaryJournal()
        try journal.write(4, 5)
        var lines = try journal.lines()
        #expect(lines.count == 12)
        tampering.change(&lines)
        try journal.replace(lines)
        let findings = try journal.findings()
        #expect(findings.contains { $0.hasPrefix(tampering.finding) }, "\(findings)")
    }

    @Test("a journal that another key signed anew is not the installation's")
    func otherKey() throws {
        let journal = try TemporaryJournal()
        try journal.write(4, by: try TemporaryJournal.newKey())
        #expect(try journal.findings().first?.contains("instead of \(journal.key.publicKey)") == true)
    }

    @Test("a cut end, an older copy and a second branch are found by what other places remember")
    func ends() throws {
        let journal = try TemporaryJournal()
        try journal.write(4, 5)
        let lines = try journal.lines()
        let head = try #require(try journal.folder.head(of: try journal.files[0]))
        #expect(head.lines == 12)

        // The next start of a writer remembers it, and so does any other place.
        try journal.replace(Array(lines.prefix(6)))
        #expect(try journal.findings() == [], "nobody remembers more yet")
        let known = KnownHead(head, from: "ConfigMap a")
        #expect(try journal.findings(known: [known]).first?.hasPrefix("ends after line 6, but ConfigMap a") == true)
        try journal.replace(lines)
        try journal.write(1, at: TemporaryJournal.start + .seconds(60))
        try journal.replace(Array(lines.prefix(6)))
        #expect(try journal.findings().first?.hasPrefix("ends after line 6, but the first line of") == true)

        // The same key went on from a copy.
        let other = try TemporaryJournal(key: journal.key)
        try other.write(4, 5, at: TemporaryJournal.start + .seconds(1))
        let moved = try journal.files[0]
        try journal.replace(try other.lines())
        #expect(try journal.findings().first?.hasPrefix("1: belongs to the file") == true)
        try FileManager.default.removeItem(atPath: journal.folder.path(of: moved))
        #expect(try journal.findings().first?.hasPrefix("is missing: the first line of") == true)
        let since = TemporaryJournal.start + .seconds(30)
        #expect(try journal.folder.verify(key: journal.key.publicKey, since: since).isIntact)
    }
}
