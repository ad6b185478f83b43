import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing
import YAML

@testable import InterlockClient

@Suite("Which agents may write where", .serialized, .timeLimit(.minutes(15)))
struct AgentRegistrationTests {
    private static let settings: JSONValue = [
        "apiVersion": "v1", "kind": "ConfigMap", "metadata": ["generateName": "settings-"], "data": ["a": "b"],
    ]

    /// Nil if the agent may create a ConfigMap there.
    private static func refusal(in namespace: String, _ shop: GuardedShop) async throws -> Status? {
        do throws(APIError) {
            _ = try await shop.agent.client.create(.configMap, namespace: namespace, object: settings)
            return nil
        } catch {
            guard let status = error.status else { throw error }
            return status
        }
    }

    private static func apply(_ onboarding: AgentOnboarding, to shop: GuardedShop) async throws {
        for name in onboarding.namespaces {
            try await shop.admin.apply(["apiVersion": "v1", "kind": "Namespace", "metadata": ["name": .string(name)]])
        }
        for object in try YAMLParser.documents(in: try onboarding.manifests(), source: "agent").map(\.value) {
            try await shop.admin.apply(object)
        }
    }

    @Test("one AgentConfig serves several namespaces, and an edit takes one away or stops the agent in all")
    func shared() async throws {
        try await GuardedShop.run { shop, _ in
            var onboarding = AgentOnboarding(name: "sre", namespaces: ["a", "b"])
            (onboarding.user, onboarding.enforces) = ("agent-bot", true)
            try await Self.apply(onboarding, to: shop)
            let key = ObjectKey(namespace: "interlock-system", name: "sre")
            try await shop.cluster.expectReason("Delivered", of: AgentConfig.self, key)
            // The user's earlier agent can no longer be used, and says so.
            try await shop.cluster.expectReason("UserShared", of: AgentConfig.self, shop.key("helper"))
            for namespace in ["a", "b"] { #expect(try await Self.refusal(in: namespace, shop) == nil) }
            #expect(try await shop.agent.inNamespace("b").ownAgent() == "sre")
            func edit(_ spec: JSONValue, generation: Int) async throws {
                _ = try await shop.admin.client.mergePatch(
                    AgentConfig.kind, namespace: key.namespace, name: key.name, patch: ["spec": spec])
                try await shop.cluster.expect(AgentConfig.self, key, to: "be read") {
                    $0.status.observedGeneration == generation
                }
            }
            try await edit(["namespaces": ["a"]], generation: 2)
            #expect(try await Self.refusal(in: "b", shop)?.message.contains("no admitted AgentConfig") == true)
            #expect(try await Self.refusal(in: "a", shop) == nil)
            // The admin of that namespace cannot bring the agent back.
            var local = AgentOnboarding(name: "sre", namespace: "b")
            (local.user, local.enforces) = ("agent-bot", true)
            try await Self.apply(local, to: shop)
            try await shop.cluster.expectReason(
                "UserShared", of: AgentConfig.self, ObjectKey(namespace: "b", name: "sre"))
            #expect(
                try await Self.refusal(in: "b", shop)?.message.contains("belongs to the shared AgentConfig") == true)
            try await edit(["enabled": false], generation: 3)
            #expect(try await Self.refusal(in: "a", shop)?.message.contains("is disabled") == true)
        }
    }

    @Test("an AgentConfig of a team cannot list another namespace, and an audit does not replace a registration")
    func foreign() async throws {
        try await GuardedShop.run { shop, _ in
            var onboarding = AgentOnboarding(name: "sre", namespace: "billing")
            onboarding.user = "agent-bot"
            try await Self.apply(onboarding, to: shop)
            let key = ObjectKey(namespace: "billing", name: "sre")
            try await shop.cluster.expectReason("Delivered", of: AgentConfig.self, key)
            #expect(try await shop.interlock("status", as: "admin").output.contains("audits"))
            _ = try await shop.admin.client.delete(AgentConfig.kind, namespace: key.namespace, name: key.name)
            _ = try await shop.admin.client.mergePatch(
                AgentConfig.kind, namespace: "shop", name: "helper", patch: ["spec": ["namespaces": ["billing"]]])
            try await shop.cluster.expectReason("Denied", of: AgentConfig.self, shop.key("helper"))
            #expect(try await Self.refusal(in: "billing", shop)?.message.contains("no admitted AgentConfig") == true)
        }
    }

    @Test("an agent whose user the webhook does not match is not ready, and doctor says why")
    func unchecked() async throws {
        try await GuardedShop.run { shop, _ in
            var onboarding = AgentOnboarding(name: "outsider", namespace: "billing")
            (onboarding.user, onboarding.enforces) = ("carol", true)
            try await Self.apply(onboarding, to: shop)
            try await shop.cluster.expectReason(
                "WritesUnchecked", of: AgentConfig.self, ObjectKey(namespace: "billing", name: "outsider"))
            let findings = try await Doctor(session: shop.admin).findings { _ in }.filter { $0.check == "writes" }
            #expect(findings.map(\.state) == [.problem] && findings.first?.remedy?.contains("--agent-user") == true)
        }
    }

    @Test("a halt protects the history of Helm, and a release is never left uninstalling")
    func helm() async throws {
        try await GuardedShop.run { shop, _ in
            var onboarding = AgentOnboarding(name: "helper", namespace: "shop")
            (onboarding.user, onboarding.enforces, onboarding.usesHelm) = ("agent-bot", true, true)
            try await Self.apply(onboarding, to: shop)
            let name = "sh.helm.release.v1.news.v1"
            let record: JSONValue = [
                "apiVersion": "v1", "kind": "Secret", "type": "helm.sh/release.v1", "metadata": ["name": .string(name)],
            ]
            _ = try await shop.agent.client.create(.secret, namespace: "shop", object: record)
            await #expect(throws: APIError.self) {
                try await shop.agent.client.mergePatch(
                    .secret, namespace: "shop", name: name, patch: ["metadata": ["labels": ["status": "uninstalling"]]])
            }
            try await shop.cluster.apply(GuardPolicy.make("stop") { $0.halt = true })
            try await shop.cluster.expect(GuardPolicy.self, ObjectKey(name: "stop"), to: "be read") {
                $0.status.observedGeneration == 1
            }
            await #expect(throws: APIError.self) {
                try await shop.agent.client.delete(.secret, namespace: "shop", name: name)
            }
        }
    }

    @Test("the deletions of one command become one request, and each passes after its approval")
    func oneRequest() async throws {
        try await GuardedShop.run { shop, _ in
            func deleteAll() async -> Int {
                await withTaskGroup(of: Bool.self) { group in
                    for name in ["web", "chat"] {
                        group.addTask {
                            (try? await shop.agent.client.delete(GuardedShop.deployments, namespace: "shop", name: name))
                                != nil
                        }
                    }
                    return await group.reduce(0) { $0 + ($1 ? 1 : 0) }
                }
            }
            #expect(await deleteAll() == 0)
            let tasks = try await shop.tasks()
            try #require(tasks.map(\.spec.writes.count) == [2])
            #expect(tasks[0].spec.statedObjective == nil && tasks[0].spec.statedJustification == nil)
            try await shop.answer("approve", tasks[0])
            try await shop.cluster.expectPhase(.applying, of: tasks[0].key)
            #expect(await deleteAll() == 2)
        }
    }
}
