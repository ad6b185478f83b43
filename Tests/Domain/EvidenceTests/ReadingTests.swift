import Foundation
import KubeCore
import Programs
import RepositoryRoot
import SSHSignature
import Testing

@testable import Evidence

@Suite("Reading a journal")
struct ReadingTests {
    private func ids(_ journal: TemporaryJournal, _ edit: (inout JournalFilter) -> Void = { _ in }) throws -> [String] {
        var filter = JournalFilter()
        edit(&filter)
        var acts = try journal.folder.acts(filter)
        var ids: [String] = []
        while let act = try acts.next() { ids.append(String(act.entry.id.split(separator: "/").last ?? "")) }
        return ids
    }

    @Test("acts of two writers come in the order of their times, and each once")
    func order() throws {
        let journal = try TemporaryJournal()
        var (first, second) = (journal.writer(), journal.writer())
        let now = TemporaryJournal.start
        try first.append([0, 2, 4].map { TemporaryJournal.act($0) }, at: now)
        try second.append([1, 2, 3, 5].map { TemporaryJournal.act($0) }, at: now)
        #expect(try ids(journal) == ["0", "1", "2", "3", "4", "5"])
        #expect(
            try ids(journal) {
                $0.since = now + .seconds(2); $0.until = now + .seconds(4)
            } == ["2", "3"])
    }

    @Test("filters find acts by object, user, act, policy and plan")
    func filters() throws {
        let journal = try TemporaryJournal()
        var writer = journal.writer()
        var other = TemporaryJournal.act(1, of: "other \"task\"")
        (other.by, other.act, other.policies, other.digest) = ("alice", "Approved", ["gpu", "eu"], "sha256:ab")
        try writer.append([TemporaryJournal.act(0), other], at: TemporaryJournal.start)
        let edits: [(inout JournalFilter) -> Void] = [
            { $0.name = "other \"task\"" }, { $0.by = "alice" }, { $0.act = "Approved" }, { $0.policy = "eu" },
            { $0.digest = "sha256:a" },
        ]
        for edit in edits { #expect(try ids(journal, edit) == ["1"]) }
        #expect(try ids(journal) { $0.namespace = "shop" } == ["0", "1"])
        #expect(try ids(journal) { $0.kind = "GPUNodePool" } == [])
    }

    @Test("an export can be checked with ssh-keygen and sha256sum, and a changed line in it is found")
    func export() async throws {
        let journal = try TemporaryJournal()
        var writer = journal.writer()
        let acts = (0..<20).map { TemporaryJournal.act($0, of: $0 % 5 == 0 ? "task" : "other") }
        try writer.append(acts.prefix(12), signed: true, at: TemporaryJournal.start)
        try writer.append(acts.suffix(8), signed: true, at: TemporaryJournal.start + .seconds(60))
        let archive = try EvidenceArchive(about: "AgentTask", namespace: "shop", "task", in: journal.folder)
        #expect(
            archive.acts.map(\.entry.id) == ["task/Planned/0", "task/Planned/5", "task/Planned/10", "task/Planned/15"])
        #expect(archive.unsigned == 0)
        try Data(archive.tar).write(to: journal.url.appendingPathComponent("task.tar"))
        try Data("journal \(journal.key.publicKey.openSSH)\n".utf8)
            .write(to: journal.url.appendingPathComponent("signers"))

        let commands = "set -e; cd \(journal.url.path); tar xf task.tar; grep '^ *for ' README.txt | sh -e"
        let checked = try await shell(commands)
        #expect(checked.ending == .exited(0), "\(String(decoding: checked.errors, as: UTF8.self))")
        let output = String(decoding: checked.output, as: UTF8.self)
        #expect(output.split(separator: "\n").filter { $0.hasSuffix(": OK") }.count == 4)
        #expect(output.split(separator: "\n").filter { $0.hasPrefix("Good ") }.count == 2)

        let changed = try await shell(
            """
            cd \(journal.url.path); sed -i s/agent/alice/ */7; cp */2 \(journal.files[0])/99
            grep '^ *for ' README.txt | sh
            """)
        let failures = String(decoding: changed.output, as: UTF8.self)
        #expect(failures.contains("/7: FAILED") && failures.contains("/99: FAILED"))
    }

    @Test("the exported file of an incident is as its manual says")
    func example() async throws {
        let journal = try TemporaryJournal()
        let folder = repositoryRoot.appending(path: "examples/incidents/tripled-pool")
        let manual = try String(contentsOf: folder.appending(path: "README.md"), encoding: .utf8)
        let commands = try #require(
            manual.split(separator: "```sh\n").last?.split(separator: "```").first.map(String.init))
        try #require(commands.contains("sha256sum"))
        let checked = try await shell(
            "set -e; cp \(folder.path)/08-* \(journal.url.path); cd \(journal.url.path)\n" + commands)
        let output = String(decoding: checked.output, as: UTF8.self)
        #expect(checked.ending == .exited(0), "\(String(decoding: checked.errors, as: UTF8.self))")
        #expect(output.contains("TaskDenied AgentTask checkout/triple") && output.contains("+393.28 USD per hour"))
        #expect(output.contains("Good ") && output.split(separator: "\n").count { $0.hasSuffix(": OK") } == 9)
    }

    private func shell(_ commands: String) async throws -> BoundedProgram.Outcome {
        try await BoundedProgram(
            path: "/bin/sh", arguments: ["-c", commands], environment: ["PATH": "/usr/bin:/bin"],
            // Only against a hang. Other tests can keep all threads of this process busy for minutes.
            timeLimit: .seconds(1_800), outputLimit: 1 << 20, errorLimit: 1 << 16
        ).run()
    }
}
