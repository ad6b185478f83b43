import Evidence
import Foundation
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient
@testable import ToolFixtures

@Suite("Direct writes while leaders change", .timeLimit(.minutes(10)))
struct JournaledWritesTests {
    /// Each try is a request, and nothing else shows when a controller judges writes.
    private func untilJudged(_ shop: GuardedShop) async throws {
        while try await shop.scale("web", to: 2, dryRun: true) != nil { try Task.checkCancellation() }
    }

    private func acts(in folder: String) throws -> [String] {
        var (acts, names) = (try JournalFolder(folder).acts(), [String]())
        while let act = try acts.next() { names.append(act.entry.act) }
        return names
    }

    @Test("a leader that stops records its last write, and one that is killed leaves a gap that verify reports")
    func stops() async throws {
        let keys = try await OpenSSH()
        try await GuardedShop.run { shop, first in
            let folder: String = shop.folder.appending(path: "journal").path
            let journal: [String] = ["--journal", folder, "--journal-key", keys.key]
            let verify: [String] = ["journal", "verify", folder, "--key", keys.key + ".pub", "--fail-on-gaps"]
            first.signal(SIGTERM)
            _ = await first.wait()

            let stopped = try await shop.startController("stopped", port: shop.port, journal)
            try await untilJudged(shop)
            for number in 1...3 {
                let patch: JSONValue = ["metadata": ["annotations": ["note": .string("\(number)")]]]
                #expect(try await shop.refusal(of: patch, to: "web") == nil)
            }
            stopped.signal(SIGTERM)
            #expect(await stopped.wait() == 0)
            #expect(try acts(in: folder).count { $0 == "WritePassed" } == 3)
            #expect(try await Command.run(try ControllerUnderTest.program(), verify, environment: [:]).code == 0)

            let killed = try await shop.startController("killed", port: shop.port, journal)
            try await untilJudged(shop)
            await killed.kill()
            let last = try await shop.startController("last", port: shop.port, journal + ["--no-leader-elect"])
            _ = try await shop.cluster.expectAny(.configMap, "the next leader to take over") {
                $0[path: "metadata", "annotations", "interlock.dev/handover"]?.stringValue?.contains("\"last\"") == true
            }
            last.signal(SIGTERM)
            _ = await last.wait()
            let outcome = try await Command.run(try ControllerUnderTest.program(), verify, environment: [:])
            #expect(outcome.code == 4 && outcome.output.contains("the leader killed stopped without"), "\(outcome)")
        }
    }

    @Test("a probe gets the leader's answer through a follower, and a halt says when no webhook checks writes")
    func probe() async throws {
        try await GuardedShop.run(throughFollower: true) { shop, _ in
            let probe: JSONValue = [
                "apiVersion": "v1", "kind": "ConfigMap", "metadata": ["name": "interlock-webhook-probe"],
            ]
            let error = await #expect(throws: APIError.self) {
                try await shop.admin.client.create(.configMap, namespace: "shop", object: probe, dryRun: true)
            }
            #expect(error?.status?.reason == "InterlockProbeAnswered")
            let guarded = try await shop.interlock("halt", "-m", "a test", "--yes", as: "admin")
            #expect(guarded.code == 0 && !(guarded.output + guarded.errors).contains("no webhook checks"))
            _ = try await shop.admin.client.delete(WriteWebhook.kind, name: WriteWebhook.name)
            let status = try await shop.interlock("status", as: "admin")
            #expect(status.output.contains("but a halt misses the direct writes of agents"), "\(status.output)")
        }
    }
}
