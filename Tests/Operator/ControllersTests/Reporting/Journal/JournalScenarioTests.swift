import Cryptography
import Evidence
import FoundationEssentials
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers
@testable import SSHSignature

@Suite("The journal of a controller", .timeLimit(.minutes(10)))
struct JournalScenarioTests {
    private final class Folder: Sendable {
        let path = FileManager.default.temporaryDirectory.appending(path: "journal-\(UUID().uuidString)").path

        init() throws { try make() }

        deinit { try? FileManager.default.removeItem(atPath: path) }

        func make() throws { try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true) }
    }

    private func configuration(_ folder: Folder?, _ key: PrivateKey) -> InterlockController.Configuration {
        var configuration = InterlockController.Configuration(trustsUnverifiedApprovals: true)
        configuration.journal = folder.map { JournalSettings(folder: JournalFolder($0.path), key: key) }
        return configuration
    }

    private func acts(_ folder: Folder, of kind: String, _ name: String) throws -> [JournalEntry] {
        var filter = JournalFilter()
        (filter.kind, filter.name) = (kind, name)
        var acts = try JournalFolder(folder.path).acts(filter)
        var entries: [JournalEntry] = []
        while let act = try acts.next() { entries.append(act.entry) }
        return entries
    }

    @Test("a task's story is on record: who asked, what was planned and decided, who approved, and what happened")
    func story() async throws {
        let (folder, key) = (try Folder(), try PrivateKey(SigningKey(.ed25519)))
        try await Scenario.withCluster { scenario in
            let task = try await scenario.cluster.withController(configuration: configuration(folder, key)) {
                try await scenario.setUp()
                try await scenario.policy { $0.approvals = [.make(quorum: 1)] }
                let task = try await scenario.submit([.scale("h100", to: 6)])
                let plan = try await scenario.cluster.expectPhase(.awaitingApproval, of: task).status.plan
                try await scenario.approve(task, by: "alice", digest: try #require(plan?.digest))
                try await scenario.cluster.expectPhase(.succeeded, of: task)
                let ended = try #require(try await scenario.cluster.read(AgentTask.self, task))
                try await scenario.cluster.access.delete(
                    ResourceReference(kind: AgentTask.kind, key: task), uid: ended.metadata.uid, resourceVersion: nil)
                // Nothing else shows that the controller has seen it.
                while try !acts(folder, of: "AgentTask", task.name).contains(where: { $0.act == "Deleted" }) {
                    try await Task.sleep(for: .milliseconds(20))
                }
                return task
            }
            let recorded = try acts(folder, of: "AgentTask", task.name)
            let names = recorded.map(\.act)
            for act in [
                "Requested", "Judged", "Planned", "Decided", "Approved", "Admitted", "ChangeApplied", "Succeeded",
                "Deleted",
            ] {
                #expect(names.count { $0 == act } >= 1, "\(act)")
            }
            #expect(recorded.first { $0.act == "Approved" }?.by == "alice")
            #expect(recorded.first { $0.act == "Planned" }?.message.contains("GPUNodePool h100") == true)
            let pool = try acts(folder, of: "GPUNodePool", "h100")
            #expect(pool.filter { $0.act == "Scaled" }.map(\.message).contains("2 → 6 nodes"))
            let result = try JournalFolder(folder.path).verify(key: key.publicKey)
            #expect(result.isIntact && result.unsignedLines == 0, "\(result.findings)")
        }
    }

    @Test("the journal records its leaders, a term whose volume failed, and a restore that ended a halt")
    func continuity() async throws {
        let (folder, absent, key) = (try Folder(), try Folder(), try PrivateKey(SigningKey(.ed25519)))
        try FileManager.default.removeItem(atPath: absent.path)
        let note = ResourceReference(
            kind: .configMap, key: ObjectKey(namespace: "interlock-system", name: "interlock-journal"))
        try await TestCluster.withDevCluster { cluster in
            try await cluster.createNamespace(note.key.namespace)
            /// Returns the annotations of the cluster's note.
            @discardableResult
            func lead(_ name: String, in folder: Folder, until text: String? = nil) async throws -> JSONValue {
                var configuration = configuration(folder, key)
                configuration.instance = name
                return try await cluster.withController(configuration: configuration) {
                    let found = try await cluster.expectObject(.configMap, note.key, to: "name the leader") { object in
                        let stored: String = object?[path: "metadata", "annotations"]?.text() ?? ""
                        return stored.contains(name) && stored.contains(text ?? name)
                    }
                    return found?[path: "metadata", "annotations"] ?? [:]
                }
            }
            func names() throws -> [String] { try acts(folder, of: "Journal", "interlock").map(\.act) }
            let (start, stop) = ("LeaderStarted", "LeaderStopped")
            try await lead("first", in: folder)
            let snapshot: JSONValue = try await lead("second", in: folder)
            #expect(try names() == [start, stop, start, stop])

            try await lead("third", in: absent)
            try await cluster.apply(GuardPolicy.make("incident") { $0.halt = true })
            try await lead("fourth", in: folder, until: "incident")
            #expect(try names().suffix(3) == [start, "Gap", stop])

            _ = try await cluster.access.merge(note, ["metadata": ["annotations": snapshot]], into: .object)
            try await cluster.apply(GuardPolicy.make("incident") { $0.halt = false })
            try await lead("fifth", in: folder)
            let result = try JournalFolder(folder.path).verify(key: key.publicKey)
            #expect(result.isIntact && result.continuity.leaders == 4 && result.continuity.gaps.count == 1)
            #expect(result.continuity.restores.map(\.entry.policies) == [["incident"]])
        }
    }

    @Test("with evidence: Required, nothing is admitted before its plan is on record")
    func required() async throws {
        let (folder, key) = (try Folder(), try PrivateKey(SigningKey(.ed25519)))
        try await Scenario.withCluster { scenario in
            try await scenario.cluster.withController(configuration: configuration(nil, key)) {
                try await scenario.setUp()
                try await scenario.policy { $0.evidence = .required }
                let task = try await scenario.submit([.scale("h100", to: 3)])
                let held = try await scenario.cluster.expect(AgentTask.self, task, to: "be held") {
                    $0.status.message?.hasPrefix("held: ") == true
                }
                #expect(held.status.message?.contains("requires a journal, but the controller has none") == true)
            }
            // The disk is gone, and comes back.
            try FileManager.default.removeItem(atPath: folder.path)
            let task = scenario.key("task")
            try await scenario.cluster.withController(configuration: configuration(folder, key)) {
                try await scenario.cluster.expect(AgentTask.self, task, to: "name the folder") {
                    $0.status.message?.contains(folder.path) == true
                }
                try folder.make()
                try await scenario.cluster.apply(GuardPolicy.make("other") { _ in })
                try await scenario.cluster.expectPhase(.succeeded, of: task)
                #expect(try acts(folder, of: "AgentTask", task.name).contains { $0.act == "Judged" })
            }
        }
    }
}
