import DevCluster
import FoundationEssentials
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers
import RepositoryRoot
import Testing
import YAML

@testable import Controllers

/// `Fixtures/store.log` has the last version of each object from a data folder that 0.3.0 wrote, without its definitions,
/// roles, admission policies and events. `Fixtures/signed.yaml` was signed by 0.3.0.
@Suite("Plans and signatures of 0.3.0, with the clock at their date", .timeLimit(.minutes(10)))
struct ReleasedPlansTests {
    private static let fixtures = repositoryRoot.appending(path: "Tests/Operator/ControllersTests/Released/Fixtures")

    private static func run(
        at time: String, hasData: Bool, _ body: (WriteStage) async throws -> Void
    ) async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "released-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        if hasData {
            try FileManager.default.copyItem(
                at: fixtures.appending(path: "store.log"), to: folder.appending(path: "store.log"))
        }
        let clock = LeapingClock(start: try Timestamp(json: .string(time)))
        let server = DevCluster(configuration: .init(dataDirectory: folder.path, clock: { clock.time }))
        let client = TestCluster.client(of: try await server.start(), as: "admin")
        let leases = LeaseScenario(scenario: Scenario(cluster: TestCluster(admin: .init(client))), clock: clock)
        let result: Result<Void, any Error>
        do {
            try await leases.cluster.installDefinitions()
            result = .success(try await WriteStage.lead(leases, body))
        } catch {
            result = .failure(error)
        }
        await client.shutdown()
        await server.shutdown()
        try result.get()
    }

    @Test("each waiting plan keeps its digest, and is admitted by an approval of it")
    func waitingPlans() async throws {
        let digests = [
            "ml/close-training": "2020416f8f79f582b7329ef9cd2a95a214f5d223a531f99e9841d99abcc78889",
            // Alice approved this one under 0.3.0, and it needs two approvals.
            "checkout-prod/triple-h100": "8c5679445b64cd6f09e4592720b6938afda85e297a0679038acb8e89fd5c4893",
            "shop/update-chat-1e7b8bba": "fafe1190d6fc8a17e729314f825d9988cbfbb1707fa708091f1ba4c20857858c",
        ]
        try await Self.run(at: "2026-12-29T14:55:00Z", hasData: true) { stage in
            for (name, digits) in digests.sorted(by: <) {
                let parts = name.split(separator: "/").map(String.init)
                let key = ObjectKey(namespace: parts[0], name: parts[1])
                let waiting = try await stage.cluster.expect(AgentTask.self, key, to: "have terms") {
                    $0.status.plan?.terms != nil
                }
                #expect(
                    waiting.status.plan?.digest == "sha256:" + digits,
                    "\(name): \(waiting.status.plan?.previous.map(\.reason) ?? [])")
                try await stage.scenario.approve(key, by: "bob", digest: "sha256:" + digits)
                try await stage.cluster.expect(AgentTask.self, key, to: "be admitted") { $0.status.admission != nil }
            }
            var shop = stage
            shop.namespace = "shop"
            // The write to web was approved under 0.3.0.
            for (name, replicas, task) in [("chat", 3, "update-chat-1e7b8bba"), ("web", 30, "update-web-fa48f5f8")] {
                #expect(try await shop.write(WriteStage.replicas(replicas), to: name))
                try await stage.cluster.expectPhase(.succeeded, of: shop.key(task))
            }
        }
    }

    @Test("the signed manifest is admitted")
    func signedManifest() async throws {
        try await Self.run(at: "2026-12-29T14:50:00Z", hasData: false) { stage in
            let text = try String(contentsOf: Self.fixtures.appending(path: "signed.yaml"), encoding: .utf8)
            let objects = try YAMLParser.documents(in: text, source: "signed.yaml").map(\.value)
            for name in ["interlock-system", "research"] { try await stage.cluster.createNamespace(name) }
            try await stage.cluster.apply(GuardPolicy(json: objects[1]))
            try await stage.cluster.apply(PriceBook(json: objects[2]))
            try await stage.leases.clock.advance(by: .seconds(300))
            var pool = try GPUNodePool(json: objects[3])
            // As the admission policies record a sync.
            pool.metadata.annotations[InterlockKey.changedBy] = "flux"
            pool.metadata.annotations[InterlockKey.changedGeneration] = "1"
            try await stage.cluster.apply(pool)
            let admitted = try await stage.cluster.expectApplied(2, to: pool.key)
            #expect(admitted.status.approvals?.given.map(\.by) == ["alice"])
        }
    }
}
