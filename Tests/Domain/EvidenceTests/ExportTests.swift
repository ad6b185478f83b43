import Foundation
import RepositoryRoot
import SSHSignature
import Testing

@testable import Evidence

@Suite("Verifying an export")
struct ExportTests {
    private static let forgery = "2026-12-27T09:00:00Z Approved AgentTask shop/task by alice: agreed"

    private func export(_ journal: TemporaryJournal) throws -> [UInt8] {
        try EvidenceArchive(about: "AgentTask", namespace: "shop", "task", in: journal.folder).tar
    }

    private func problems(_ files: TarArchive.Files, _ journal: TemporaryJournal) throws -> [String] {
        var tar = TarArchive()
        for (path, bytes) in files { tar.add(path, bytes) }
        return try ArchiveVerification(of: tar.finished, keys: [journal.key.publicKey]).findings
            .filter { $0.level == .problem }.map(\.file)
    }

    @Test("no text of an event can add a line to acts.txt, and an unescaped acts.txt does not verify")
    func forgedLine() throws {
        let journal = try TemporaryJournal()
        var (writer, entry) = (journal.writer(), TemporaryJournal.act(0))
        let text = "a\n\(Self.forgery)\r\u{1B}[2K\u{202E}\u{2028}\u{85}"
        (entry.message, entry.by, entry.act) = (text, text, text)
        try writer.append([entry], signed: true, at: TemporaryJournal.start)
        var files = try TarArchive.files(in: export(journal))
        #expect(files["acts.txt"]?.filter { !(0x20..<0x7F).contains($0) } == [UInt8(ascii: "\n")])
        #expect(try problems(files, journal) == [])
        files["acts.txt"] = ArraySlice((entry.unescapedSummary + "\n").utf8)
        #expect(try problems(files, journal) == ["acts.txt"])
    }

    @Test("changing, removing or adding any file is found, and so is another key")
    func everyFile() throws {
        let journal = try TemporaryJournal()
        try journal.write(2, 1)
        let files = try TarArchive.files(in: export(journal))
        #expect(files.count == 9)
        #expect(try problems(files, journal) == [])
        for (path, bytes) in files {
            var changed = files
            changed[path] = bytes + (Self.forgery + "\n").utf8
            #expect(try problems(changed, journal) != [], "\(path)")
            changed[path] = nil
            #expect(try problems(changed, journal) != [], "\(path)")
        }
        let file = try journal.files[0]
        for path in ["approval.txt", "./acts.txt", "signers", "\(file)/99", "\(file)/02", "\(file)/99.sums"] {
            var added = files
            added[path] = files["\(file)/2"]
            #expect(try problems(added, journal) == [path])
        }
        #expect(try problems(files, TemporaryJournal()) != [])
    }

    @Test("a truncated archive, a second file of one name and data after the end are refused")
    func malformed() throws {
        let journal = try TemporaryJournal()
        try journal.write(1)
        let tar = try export(journal)
        for bytes in [Array(tar.prefix(100)), Array(tar.prefix(600)), Array(tar.dropLast(1_024)) + tar, tar + tar] {
            #expect(throws: EvidenceError.self) { try ArchiveVerification(of: bytes, keys: [journal.key.publicKey]) }
        }
    }

    @Test("an event verifies as soon as one replica has signed it")
    func replicas() throws {
        let journal = try TemporaryJournal()
        var writer = journal.writer()
        for number in 0..<2 { try writer.append([TemporaryJournal.act(number)], at: TemporaryJournal.start) }
        #expect(try problems(TarArchive.files(in: export(journal)), journal).count == 1)
        try journal.write(2)
        #expect(try problems(TarArchive.files(in: export(journal)), journal) == [])
        withExtendedLifetime(writer) {}
    }

    @Test("the export of an earlier version verifies")
    func earlierVersion() throws {
        let folder = repositoryRoot.appending(path: "examples/incidents/tripled-pool")
        let signer = try String(contentsOf: folder.appending(path: "08-signers"), encoding: .utf8)
        let result = try ArchiveVerification(
            of: Array(Data(contentsOf: folder.appending(path: "08-journal-of-triple.tar"))),
            keys: [PublicKey(openSSH: String(signer.drop { $0 != " " }))])
        #expect(result.findings == [] && result.events == 9)
    }
}
