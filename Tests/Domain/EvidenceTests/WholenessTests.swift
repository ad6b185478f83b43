import Foundation
import JSON
import KubeCore
import SSHSignature
import Testing

@testable import Evidence

extension TemporaryJournal {
    func read(_ edit: (inout JournalFilter) -> Void = { _ in }) throws -> (acts: [JournalEntry], damage: JournalDamage)
    {
        var filter = JournalFilter()
        edit(&filter)
        var sequence = try folder.acts(filter)
        var acts: [JournalEntry] = []
        while let act = try sequence.next() { acts.append(act.entry) }
        return (acts, sequence.damage)
    }
}

@Suite("A journal that is not whole")
struct WholenessTests {
    @Test("a reader says so for every change of a line, also of one that its filter skips", arguments: 1..<6)
    func damage(_ kind: Int) throws {
        let journal = try TemporaryJournal()
        try journal.write(4, 5)
        #expect(try journal.read().damage.summary == nil)
        var lines = try journal.lines()
        switch kind {
        case 1: lines[2] = "#" + lines[2]
        case 2: lines[2] = lines[2].replacingOccurrences(of: #""message":"#, with: "message")
        case 3: lines[2] = lines[2].replacingOccurrences(of: "AgentTask", with: "AgentTusk")
        case 4: lines[2] = String(lines[2].prefix(40)) + "\n"
        default: lines.remove(at: 2)
        }
        try journal.replace(lines)
        let (acts, damage) = try journal.read { $0.kind = "AgentTask" }
        #expect(acts.count == 8 && damage.unreadableLines + damage.alteredLines == 1, "\(damage)")
        let archive = try EvidenceArchive(about: "AgentTask", namespace: "shop", "task", in: journal.folder)
        #expect(String(decoding: archive.tar, as: UTF8.self).contains("Acts may be missing here"))
    }

    @Test("a compressed file is named, and a directory with no other file is not a journal")
    func compressed() throws {
        let journal = try TemporaryJournal()
        let name = "20200101T000000Z-00000000.jsonl.gz"
        try Data().write(to: journal.url.appending(path: name))
        let error = #expect(throws: EvidenceError.self) { try JournalFolder(reading: journal.url.path) }
        #expect(error?.description.hasSuffix("has no journal files; decompress files such as \(name)") == true)
        try journal.write(2)
        #expect(try journal.read().damage.summary?.contains(name) == true)
    }

    @Test("a line just above the limit is reported with the limit")
    func longLine() throws {
        let journal = try TemporaryJournal()
        try journal.write(2)
        try journal.replace(journal.lines() + [String(repeating: "x", count: JournalReader.maximumLine + 1) + "\n"])
        #expect(try journal.read().damage.summary?.contains("longer than 16 MiB") == true)
    }

    @Test("a file that cannot be read hides no other, and does not stop a writer")
    func unreadableFile() throws {
        let journal = try TemporaryJournal()
        try journal.write(2)
        try FileManager.default.createDirectory(
            atPath: journal.folder.path(of: "20200101T000000Z-00000000"), withIntermediateDirectories: false)
        let (acts, damage) = try journal.read()
        #expect(acts.count == 2 && damage.unreadableFiles == 1)
        #expect(try journal.folder.recordedActs(about: ["task"])["task"]?.count == 2)
        try journal.write(1, at: TemporaryJournal.start + .seconds(60))
    }

    @Test(
        "verify names a conversion as the one cause",
        arguments: ["CRLF", "or CR line", "byte-order mark", "encoded in UTF-16", "UTF-16,"])
    func conversions(_ cause: String) throws {
        let journal = try TemporaryJournal()
        try journal.write(4, 5)
        let text = try journal.lines().joined()
        let converted: Data? =
            switch cause {
            case "CRLF": Data(text.replacingOccurrences(of: "\n", with: "\r\n").utf8)
            case "or CR line": Data(text.replacingOccurrences(of: "\n", with: "\r").utf8)
            case "byte-order mark": Data(("\u{FEFF}" + text).utf8)
            case "encoded in UTF-16": text.data(using: .utf16)
            default: text.data(using: .utf16BigEndian)
            }
        try #require(converted).write(to: journal.path())
        let findings = try journal.findings()
        #expect(findings.count == 1 && findings[0].contains(cause), "\(findings)")
        // Only with CRLF can every line still be read.
        let (acts, damage) = try journal.read()
        #expect(cause == "CRLF" ? acts.count == 9 : damage.summary?.contains(cause) == true, "\(damage)")
    }

    @Test("an act that an earlier version recorded is not shown twice, and another person's answer is not lost")
    func upgrade() throws {
        func answer(by person: String, id: String) -> JournalEntry {
            var act = TemporaryJournal.act(0)
            act.id = id
            act.by = person
            act.details = ["answer": ["at": "2026-12-22T00:00:00Z"]]
            return act
        }
        let journal = try TemporaryJournal()
        var writer = journal.writer()
        try writer.append([answer(by: "ada", id: "task/Approved/x")], at: TemporaryJournal.start)
        let new = [answer(by: "ada", id: "task/Approved/x~1"), answer(by: "ben", id: "task/Approved/x~2")]
        let known = try journal.folder.recordedActs(about: ["task"])["task"] ?? []
        #expect(new.map { known.contains($0.formerID.hashValue) } == [true, false])
        try writer.append(new, at: TemporaryJournal.start)
        #expect(try journal.read().acts.map(\.by) == ["ada", "ben"])
    }
}
