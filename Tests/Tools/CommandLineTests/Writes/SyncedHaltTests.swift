import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient

@Suite("A halt beside a GitOps tool", .serialized, .timeLimit(.minutes(10)))
struct SyncedHaltTests {
    private static func sync(_ name: String, halt: Bool, _ shop: GuardedShop) async throws {
        let manifest: JSONValue = [
            "apiVersion": .string(GuardPolicy.kind.apiVersion), "kind": "GuardPolicy",
            "metadata": ["name": .string(name)],
            "spec": [
                "halt": .bool(halt),
                "match": name == "team" ? ["namespaces": ["shop"], "kinds": ["Deployment.apps"]] : [:],
            ],
        ]
        _ = try await shop.admin.client.apply(
            GuardPolicy.kind, name: name, object: manifest, fieldManager: "kustomize-controller", force: true)
    }

    /// A write that is denied reads only the controller's cache, so this first waits for that.
    private static func agentIsHalted(_ shop: GuardedShop) async throws -> Bool {
        for policy in try await shop.admin.guardPolicies() {
            try await shop.cluster.expect(GuardPolicy.self, policy.key, to: "be read") {
                $0.status.observedGeneration == $0.metadata.generation
            }
        }
        return try await shop.scale("web", to: 3, dryRun: true)?.message.contains("has halted agents") == true
    }

    @Test("no sync ends a halt that a person has started, and resume does", arguments: ["team", "interlock-halt"])
    func synced(name: String) async throws {
        try await GuardedShop.run { shop, _ in
            try await Self.sync(name, halt: false, shop)
            #expect(try await shop.interlock("halt", name, "-m", "INC-1", "--yes", as: "admin").errors.isEmpty)
            #expect(try await shop.cluster.read(GuardPolicy.self, ObjectKey(name: name))?.spec.halt == true)
            try await Self.sync(name, halt: false, shop)
            #expect(try await Self.agentIsHalted(shop))
            let deletion =
                [
                    "name": "web", "verb": "Delete",
                    "target": ["apiVersion": "apps/v1", "kind": "Deployment", "name": "web"],
                ] as JSONValue
            let refusal = await #expect(throws: APIError.self) {
                try await shop.agent.client.create(
                    AgentTask.kind, namespace: "shop",
                    object: [
                        "apiVersion": .string(AgentTask.kind.apiVersion), "kind": "AgentTask",
                        "metadata": ["name": "delete"],
                        "spec": ["agent": "helper", "objective": "o", "justification": "j", "writes": [deletion]],
                    ])
            }
            #expect(refusal?.status?.message.contains("has halted agents") == true)
            let halted = try await shop.admin.haltStates().filter(\.isHalted)
            #expect(halted.map(\.policy) == [name] && halted.first?.reason == "INC-1")
            #expect(try await shop.interlock("resume", name, "--yes", as: "admin").code == 0)
            #expect(try await !Self.agentIsHalted(shop))
            #expect(
                try await shop.admin.guardPolicies().map(\.metadata.name).sorted() == [name, "shop-helper"].sorted())
            try await Self.sync(name, halt: true, shop)
            let committed = try #require(try await shop.admin.haltStates().first(where: \.isHalted))
            #expect(committed.by == nil && committed.reason == nil)
        }
    }

    @Test("a halt outlasts the prune of its policy, and resume warns about a halt that is in Git")
    func pruned() async throws {
        try await GuardedShop.run { shop, _ in
            try await Self.sync("team", halt: true, shop)
            #expect(
                try await shop.interlock("resume", "team", "--yes", as: "admin").output.contains(
                    "next sync starts the halt again"))
            try await shop.interlock("halt", "team", "-m", "INC-1", "--yes", as: "admin")
            _ = try await shop.admin.client.delete(GuardPolicy.kind, name: "team")
            #expect(try await Self.agentIsHalted(shop))
            #expect(try await shop.interlock("resume", "interlock-halt-team", "--yes", as: "admin").code == 0)
            #expect(try await shop.admin.haltStates().map(\.policy) == ["shop-helper"])
        }
    }

    @Test("the role interlock-halter starts and ends halts, and changes nothing else")
    func role() async throws {
        try await GuardedShop.run { shop, _ in
            try await shop.admin.apply([
                "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
                "metadata": ["name": "on-call"],
                "roleRef": [
                    "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "interlock-halter",
                ],
                "subjects": [["apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "bob"]],
            ])
            for name in ["shop-helper", "interlock-halt"] {
                let halt =
                    try await name == "shop-helper"
                    ? shop.interlock("halt", name, "-m", "INC-1", as: "bob")
                    : shop.interlock("halt", "-m", "INC-1", as: "bob")
                #expect(halt.code == 0 && halt.errors.isEmpty, "\(halt.errors)")
                #expect(try await Self.agentIsHalted(shop))
                #expect(try await shop.interlock("resume", name, "--yes", as: "bob").code == 0)
                #expect(try await !Self.agentIsHalted(shop))
            }
            var connection = shop.admin.client.configuration
            connection.impersonation = Impersonation(user: "bob", groups: [])
            await ClusterSession.connected(by: connection) { bob in
                let changes: [(String, JSONValue)] = [
                    ("shop-helper", ["halt": true]), ("interlock-halt", ["match": ["kinds": ["Service"]]]),
                    ("interlock-halt", ["enforcement": "Audit"]),
                    ("interlock-halt", ["routine": [["operation": "Restart"]]]),
                ]
                for (name, spec) in changes {
                    let error = await #expect(throws: APIError.self) {
                        try await bob.client.mergePatch(GuardPolicy.kind, name: name, patch: ["spec": spec])
                    }
                    #expect(error?.status?.message.contains("interlock-halters") == true, "\(spec)")
                }
                await #expect(throws: APIError.self) {
                    try await bob.client.delete(GuardPolicy.kind, name: "shop-helper")
                }
            }
        }
    }
}
