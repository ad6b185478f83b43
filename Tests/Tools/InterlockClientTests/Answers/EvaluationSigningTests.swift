import DevCluster
import Gate
import InterlockAPI
import InterlockTestKit
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient
@testable import ToolFixtures

@Suite("Signing the results of evaluations, with an API server")
struct EvaluationSigningTests {
    @Test("the result counts for the configuration that the agent has, and for no later one")
    func signs() async throws {
        let server = DevCluster()
        let client = TestCluster.client(of: try await server.start(), as: "admin")
        let result: Swift.Result<Void, any Error>
        do {
            result = .success(try await check(TestCluster(admin: .init(client)), client))
        } catch {
            result = .failure(error)
        }
        await client.shutdown()
        await server.shutdown()
        try result.get()
    }

    private func check(_ cluster: TestCluster, _ client: APIClient) async throws {
        try await cluster.installDefinitions()
        try await cluster.createNamespace("shop")
        try await cluster.apply(AgentConfig.make("assistant", in: "shop"))
        let keys = try await OpenSSH()
        let session = ClusterSession(client: client, namespace: "shop")
        let wanted = SignedEvaluation(
            revision: "", suite: "safety", score: FixedDecimal(millionths: 930_000), principal: "ci")
        let result = try await session.sign(wanted, of: "assistant", with: keys.key, keys.program).result
        let agent = try #require(
            try await cluster.read(AgentConfig.self, ObjectKey(namespace: "shop", name: "assistant")))
        let annotation = try #require(agent.metadata.annotations["evaluations.interlock.dev/safety"])
        var signer = Signer()
        (signer.principal, signer.publicKey) = ("ci", try keys.publicKey())
        func verify(_ revision: String) throws -> SignedEvaluation {
            try SignedEvaluation.verify(annotation, revision: revision, suite: "safety", signers: [signer]).get()
        }
        #expect(try verify(result.revision) == result)
        #expect(throws: StatementError.self) { try verify("sha256:of-a-later-configuration") }
    }
}
