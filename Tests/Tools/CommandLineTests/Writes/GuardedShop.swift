import DevCluster
import Foundation
import InterlockAPI
import InterlockDemo
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing
import YAML

@testable import InterlockClient

/// examples/agents/shop.yaml, an onboarded agent-bot, and an API server that sends its writes to a controller process.
struct GuardedShop: Sendable {
    static let deployments = ResourceKind(group: "apps", version: "v1", kind: "Deployment", plural: "deployments")
    static let policy = ObjectKey(name: "shop-helper")

    let server: DevCluster
    let cluster: TestCluster
    let admin: ClusterSession
    let agent: ClusterSession
    let folder: URL
    let port: Int

    /// - Parameters:
    ///   - policy: merged into the spec of the starter policy.
    ///   - throughFollower: whether the API server calls a second controller, which does not lead.
    static func run(
        policy: JSONValue = [:], throughFollower: Bool = false,
        _ body: (GuardedShop, ControllerUnderTest) async throws -> Void
    )
        async throws
    {
        var serving = DevCluster.Configuration()
        serving.publishesRootCA = true
        let server = DevCluster(configuration: serving)
        let endpoint = try await server.start()
        let folder = FileManager.default.temporaryDirectory.appending(path: "writes-\(UUID().uuidString)")
        try server.writeKubeconfigs(to: folder.path)
        let clients = ["admin", "agent-bot"].map { TestCluster.client(of: endpoint, as: $0) }
        let shop = GuardedShop(
            server: server, cluster: TestCluster(admin: .init(clients[0]), patience: .seconds(120)),
            admin: ClusterSession(client: clients[0], namespace: "shop"),
            agent: ClusterSession(client: clients[1], namespace: "shop"),
            folder: folder, port: try await LocalPort.unused())
        let result: Result<Void, any Error>
        do {
            try await shop.install(policy: policy)
            let controller = try await shop.startController(
                "first", port: throughFollower ? LocalPort.unused() : shop.port)
            try await shop.cluster.expectApprovalsBelieved()
            try await shop.cluster.expectReason("Delivered", of: AgentConfig.self, shop.key("helper"))
            let follower = throughFollower ? try await shop.startController("second", port: shop.port) : nil
            // Each try is a request, and nothing else shows when a follower knows its leader.
            let end = ContinuousClock.now + .seconds(120)
            while let refusal = try await shop.scale("web", to: 2, dryRun: true) {
                try #require(ContinuousClock.now < end, "\(refusal.message)")
            }
            try await body(shop, controller)
            await follower?.kill()
            result = .success(await controller.kill())
        } catch {
            result = .failure(error)
        }
        for client in clients { await client.shutdown() }
        await server.shutdown()
        try? FileManager.default.removeItem(at: folder)
        try result.get()
    }

    private func install(policy: JSONValue) async throws {
        try await admin.installEmbedded()
        try await admin.guardEmbeddedWrites(certificateIn: certificate, port: port)
        var onboarding = AgentOnboarding(name: "helper", namespace: "shop")
        (onboarding.user, onboarding.enforces) = ("agent-bot", true)
        let examples = try ["examples/agents/shop.yaml", "examples/story/02-prices.yaml"].map(EmbeddedFiles.text)
        for text in examples + [try onboarding.manifests()] {
            for object in try YAMLParser.documents(in: text, source: "shop").map(\.value) {
                try await admin.apply(
                    object["kind"] == "GuardPolicy" ? object.merging(patch: ["spec": policy]) : object)
            }
        }
    }

    var certificate: String { folder.appending(path: "webhook").path }

    func key(_ name: String) -> ObjectKey { ObjectKey(namespace: "shop", name: name) }

    func startController(_ name: String, port: Int, _ more: [String] = []) async throws -> ControllerUnderTest {
        try await ControllerUnderTest(
            name, kubeconfig: folder.appending(path: "kubeconfig-controller"),
            log: folder.appending(path: "\(name).log"),
            arguments: [
                "--leader-elect", "--admission-grace", "1", "--webhook-dir", certificate, "--webhook-listen",
                "127.0.0.1:\(port)",
            ] + more)
    }

    /// Nil if the agent's patch passes.
    func refusal(of patch: JSONValue, to name: String, dryRun: Bool = false) async throws -> Status? {
        do throws(APIError) {
            _ = try await agent.client.mergePatch(
                Self.deployments, namespace: "shop", name: name, patch: patch, dryRun: dryRun)
            return nil
        } catch {
            guard let status = error.status else { throw error }
            return status
        }
    }

    func scale(_ name: String, to replicas: Int, dryRun: Bool = false) async throws -> Status? {
        try await refusal(of: ["spec": ["replicas": replicas.json]], to: name, dryRun: dryRun)
    }

    func replicas(of name: String) async throws -> JSONValue? {
        try await admin.client.get(Self.deployments, namespace: "shop", name: name)[path: "spec", "replicas"]
    }

    func tasks() async throws -> [AgentTask] {
        try await admin.client.listAll(AgentTask.kind, namespace: "shop").objects.map(AgentTask.init(json:))
    }

    /// Runs the program in the namespace.
    @discardableResult
    func interlock(_ arguments: String..., as user: String, input: String = "") async throws -> Command.Outcome {
        try await Command.run(
            try ControllerUnderTest.program(), arguments + ["-n", "shop"],
            environment: ["KUBECONFIG": folder.appending(path: "kubeconfig-\(user)").path], input: input)
    }

    func answer(_ verb: String, _ task: AgentTask) async throws {
        let planned = try await cluster.expectPhase(.awaitingApproval, of: task.key)
        let digest = try #require(planned.status.plan?.digest)
        let outcome = try await interlock(
            verb, "agenttask/\(task.metadata.name)", "--digest", digest, "-m", "seen", as: "alice")
        try #require(outcome.code == 0, "\(outcome.errors)")
    }
}
