import ArgumentParser
import Controllers
import Cryptography
import Evidence
import Foundation
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Providers
import Testing

@testable import InterlockCheck
@testable import InterlockClient
@testable import InterlockReports
@testable import SSHSignature
@testable import ToolFixtures
@testable import interlock

@Suite("What the journal answers", .timeLimit(.minutes(5)))
struct JournalReadersTests {
    /// A journal of one denied and one approved task, written by a controller.
    private func withJournal(_ body: (JournalFolder) async throws -> Void) async throws {
        let path = FileManager.default.temporaryDirectory.appending(path: "journal-\(UUID().uuidString)").path
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: path) }
        var configuration = InterlockController.Configuration(trustsUnverifiedApprovals: true)
        configuration.journal = JournalSettings(
            folder: JournalFolder(path), key: try PrivateKey(SigningKey(.ed25519)))
        try await TestCluster.withDevCluster { cluster in
            try await cluster.withController(configuration: configuration) { try await Self.story(cluster) }
        }
        try await body(JournalFolder(path))
    }

    private static func story(_ cluster: TestCluster) async throws {
        let place = "shop"
        try await cluster.createNamespace(place, labels: ["env": "live"])
        try await cluster.apply(PriceBook.make())
        try await cluster.apply(GuardPolicy.make("guard") { _ in })
        try await cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: "guard"))
        try await cluster.apply(AgentConfig.make("helper", in: place))
        try await cluster.expectReason("Delivered", of: AgentConfig.self, ObjectKey(namespace: place, name: "helper"))
        try await cluster.apply(GPUNodePool.make("h100", in: place))
        try await cluster.expectReason("Ready", of: GPUNodePool.self, ObjectKey(namespace: place, name: "h100"))
        try await cluster.apply(
            GuardPolicy.make("guard") {
                $0.bounds = PolicyBounds()
                $0.bounds?.maxNodesPerPool = 6
                $0.approvals = [.make(quorum: 1, when: "true")]
            })
        try await cluster.expect(GuardPolicy.self, ObjectKey(name: "guard"), to: "be in force") {
            $0.status.observedGeneration == $0.metadata.generation && $0.spec.bounds != nil
        }
        func submit(_ name: String, _ nodes: Int) async throws -> ObjectKey {
            try await cluster.apply(
                AgentTask.make(name, in: place, agent: "helper", changes: [.scale("h100", to: nodes)]))
            return ObjectKey(namespace: place, name: name)
        }
        _ = try await cluster.expectPhase(.denied, of: try await submit("too-many", 9))
        let task = try await submit("more", 4)
        let waiting = try await cluster.expectPhase(.awaitingApproval, of: task)
        let digest = try #require(waiting.status.plan?.digest)
        _ = try await cluster.access.merge(
            .init(kind: AgentTask.kind, key: task),
            ["metadata": ["annotations": ["approvals.interlock.dev/alice": .string("approve \(digest)")]]],
            into: .object)
        _ = try await cluster.expectPhase(.succeeded, of: task)
    }

    private func replay(_ folder: JournalFolder, _ change: (inout GuardPolicySpec) -> Void) throws -> Replay {
        let policy = PolicySet.compile(GuardPolicy.make("guard", change))
        var replay = Replay([policy])
        try replay.run(folder, since: nil)
        return replay
    }

    @Test("replay finds what other rules would have decided, and nothing with the same rules")
    func replays() async throws {
        try await withJournal { folder in
            var same = Replay([])
            try same.run(folder, since: nil)
            #expect(same.judged >= 3 && same.differences.isEmpty && same.approvals == 0)

            let wider = try replay(folder) { $0.approvals = [.make("nobody", quorum: 1, when: "false")] }
            let decisions = wider.differences.map { "\($0.entry.object.name): \($0.before) → \($0.after)" }
            #expect(decisions.contains("too-many: deny → allow") && decisions.contains("more: requireApproval → allow"))
            #expect(wider.approvals < 0)

            let stricter = try replay(folder) {
                $0.bounds = PolicyBounds()
                $0.bounds?.maxNodesPerPool = 3
            }
            #expect(stricter.differences.contains { $0.entry.object.name == "more" && $0.after == .deny })
            // Two more nodes of 8 GPUs, at 10 each.
            #expect(stricter.avoided == Money(160))
            #expect(ReplayReport.lines(stricter).contains("The denied changes add 160.00 USD per hour."))
        }
    }

    @Test("replay selects by the label env, and warns if a journal has it as a digest or gives other verdicts")
    func labels() async throws {
        try await withJournal { folder in
            func stricter() throws -> Replay {
                try replay(folder) {
                    $0.match.namespaceSelector = LabelSelector(matchLabels: ["env": "live"])
                    $0.bounds = PolicyBounds()
                    $0.bounds?.maxNodesPerPool = 3
                }
            }
            #expect(try stricter().differences.contains { $0.entry.object.name == "more" && $0.after == .deny })
            #expect(try ReplayReport.warnings(stricter()) == [])
            try edit(folder, #""env":"live""#, to: #""env":"sha256:00""#)
            try edit(folder, #""maxNodesPerPool":6"#, to: #""maxNodesPerPool":60"#)
            let old = try stricter()
            #expect(old.withHiddenLabels == old.judged && old.mismatches.map(\.entry.object.name) == ["too-many"])
            #expect(ReplayReport.warnings(old).count == 2)
        }
    }

    private func edit(_ folder: JournalFolder, _ text: String, to new: String) throws {
        for file in try folder.files() {
            let path = "\(folder.path)/\(file).jsonl"
            try String(contentsOfFile: path, encoding: .utf8).replacingOccurrences(of: text, with: new)
                .write(toFile: path, atomically: false, encoding: .utf8)
        }
    }

    @Test("each reader ends with exit code 4 and the number of lines that it could not read")
    func damaged() async throws {
        let scratch = try await OpenSSH()
        let policy = try scratch.write(GuardPolicy.make("guard") { _ in }.json.text(), to: "policy.json")
        try await withJournal { folder in
            try edit(folder, #""act":"TaskDenied""#, to: #""act":TaskDenied"#)
            for arguments in [
                ["journal", "show", folder.path, "--act", "TaskDenied"], ["report", folder.path, "--offline"],
                ["replay", folder.path, "--policy", policy],
                ["journal", "export", folder.path, "too-many", "--output", scratch.path("out.tar")],
            ] {
                let exit = await #expect(throws: CommandExit.self) {
                    var command = try #require(try Interlock.parseAsRoot(arguments) as? any AsyncParsableCommand)
                    try await command.run()
                }
                #expect(
                    exit?.code.rawValue == 4 && exit?.message?.contains("1 line cannot be read") == true, "\(arguments)"
                )
            }
        }
    }

    @Test("each reader fails for the directory above a journal, and suggests the right one")
    func noJournal() async throws {
        let scratch = try await OpenSSH()
        let policy = try scratch.write(GuardPolicy.make("guard") { _ in }.json.text(), to: "policy.json")
        let above = scratch.path("audit")
        try FileManager.default.createDirectory(atPath: above + "/journal", withIntermediateDirectories: true)
        _ = try scratch.write("", to: "audit/journal/20200101T000000Z-00000000.jsonl")
        for arguments in [
            ["journal", "show", above], ["report", above, "--offline"], ["replay", above, "--policy", policy],
            ["journal", "export", above, "task", "--output", scratch.path("out.tar")],
            ["journal", "verify", above, "--key", scratch.key + ".pub"],
        ] {
            let exit = await #expect(throws: CommandExit.self) {
                var command = try #require(try Interlock.parseAsRoot(arguments) as? any AsyncParsableCommand)
                try await command.run()
            }
            #expect(exit?.code.rawValue == 1, "\(arguments)")
            #expect(exit?.message == "interlock: \(above) has no journal files; did you mean \(above)/journal?")
        }
    }

    @Test("report counts requests, denials, approvals and their time, by agent and by owner")
    func figures() async throws {
        try await withJournal { folder in
            let month = CostMonth(at: .systemNow())
            let figures = try MonthFigures(month, by: .agent, folder)
            let row = try #require(figures.rows.first)
            #expect(row.name == "shop/helper" && (row.requested, row.denied, row.admitted, row.failed) == (2, 1, 1, 0))
            #expect(row.approvals.count == 1 && row.recoveries.isEmpty)
            #expect(try MonthFigures(month, by: .owner, folder).rows.map(\.name) == ["platform"])
            let csv = FiguresDocument.csv(
                figures, spent: ["shop/helper": ["USD": try #require(Money(parsing: "1500.50"))]])
            #expect(csv.hasPrefix("month,agent,requested,denied,admitted,failed,"))
            #expect(csv.hasSuffix(",,1500.50 USD\r\n"))
        }
    }
}
