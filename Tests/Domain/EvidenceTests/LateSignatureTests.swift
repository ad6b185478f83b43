import Foundation
import KubeCore
import Programs
import SSHSignature
import Testing

@testable import Evidence

@Suite("The last lines before a crash")
struct LateSignatureTests {
    private static let start = TemporaryJournal.start

    /// Two acts are signed, and three are not.
    private func crashed() throws -> TemporaryJournal {
        let journal = try TemporaryJournal()
        var writer = journal.writer()
        try writer.append((0..<2).map { TemporaryJournal.act($0) }, at: Self.start)
        try writer.append((2..<5).map { TemporaryJournal.act($0) }, at: Self.start)
        return journal
    }

    private func unsigned(_ journal: TemporaryJournal) throws -> Int {
        try journal.folder.verify(key: journal.key.publicKey).unsignedLines
    }

    @Test("a journal whose key was rotated verifies with both keys, and with neither alone")
    func rotated() throws {
        let (journal, next) = (try TemporaryJournal(), try TemporaryJournal.newKey())
        try journal.write(2)
        try journal.write(2, at: Self.start + .seconds(60), by: next)
        let keys = [journal.key.publicKey, next.publicKey]
        #expect(try journal.folder.verify(keys: keys).isIntact)
        for key in keys { #expect(try !journal.folder.verify(key: key).isIntact) }
    }

    @Test("the next writer signs them, verify says so, and an export proves them")
    func signed() async throws {
        let journal = try crashed()
        #expect(try unsigned(journal) == 3)
        try journal.write(0, at: Self.start + .seconds(60))
        let result = try journal.folder.verify(key: journal.key.publicKey)
        #expect(result.isIntact && result.unsignedLines == 0)
        #expect(result.findings.count == 1 && result.findings.first?.message.contains("after a crash") == true)
        let archive = try EvidenceArchive(about: "AgentTask", namespace: "shop", "task", in: journal.folder)
        #expect(archive.acts.count == 5 && archive.unsigned == 0)
        try Data(archive.tar).write(to: journal.url.appendingPathComponent("task.tar"))
        let commands = """
            set -e; cd \(journal.url.path); tar xf task.tar; echo 'journal \(journal.key.publicKey.openSSH)' > signers
            for list in */*.sums; do
            ssh-keygen -Y verify -f signers -I journal -n journal@interlock.dev -s $list.sig < $list; done
            cat */*.sums | sha256sum --check --ignore-missing
            """
        let checked = try await BoundedProgram(
            path: "/bin/sh", arguments: ["-c", commands], environment: ["PATH": "/usr/bin:/bin"],
            // Only against a hang. Other tests can keep all threads of this process busy for minutes.
            timeLimit: .seconds(1_800), outputLimit: 1 << 20, errorLimit: 1 << 16
        ).run()
        let lines = String(decoding: checked.output, as: UTF8.self).split(separator: "\n")
        #expect(checked.ending == .exited(0) && lines.count { $0.hasSuffix(": OK") } == 5, "\(lines)")
    }

    @Test("lines that are added to an ended file later, or stand in a stranger's file, get no signature")
    func forged() throws {
        let journal = try crashed()
        try journal.write(0, at: Self.start + .seconds(60))
        var lines = try journal.lines()
        lines.append(lines[6].replacingOccurrences(of: #"{"number":7"#, with: #"{"number":8"#))
        Tampering.chain(&lines)
        try journal.replace(lines)
        var chain = JournalChain(file: JournalFolder.newName(at: Self.start + .seconds(90)))
        let bytes =
            chain.open(Opening(file: chain.file), at: Self.start, by: "x") + chain.append(TemporaryJournal.act(9))
        try Data(bytes).write(to: URL(filePath: journal.folder.path(of: chain.file)))
        try journal.write(0, at: Self.start + .seconds(120))
        #expect(try unsigned(journal) == 3)
    }

    @Test("the file of a running writer is left to it")
    func running() throws {
        let journal = try TemporaryJournal()
        var writer = journal.writer()
        for number in 0..<2 { try writer.append([TemporaryJournal.act(number)], at: Self.start) }
        try journal.write(0, at: Self.start + .seconds(60))
        #expect(try unsigned(journal) == 1)
        withExtendedLifetime(writer) {}
    }
}
