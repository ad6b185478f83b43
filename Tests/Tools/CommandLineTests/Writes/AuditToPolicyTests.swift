import FoundationEssentials
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing
import YAML

@testable import InterlockClient

extension DirectWriteTests {
    private func expectRecord(of count: Int, in shop: GuardedShop) async throws {
        try await shop.cluster.expect(VerdictRecord.self, shop.key(VerdictRecord.name), to: "have \(count) verdicts") {
            $0.status.groups.filter { $0.source != .edit }.map(\.count).reduce(0, +) == count
        }
    }

    @Test("an audit outlives its policy, and becomes a draft whose preview evaluates the writes")
    func auditToPolicy() async throws {
        try await GuardedShop.run(policy: ["enforcement": "Audit", "allow": []]) { shop, _ in
            #expect(try await shop.refusal(of: ["metadata": ["labels": ["tier": "front"]]], to: "web") == nil)
            #expect(try await shop.scale("chat", to: 4) == nil)
            try await expectRecord(of: 2, in: shop)
            _ = try await shop.admin.client.delete(GuardPolicy.kind, namespace: "", name: GuardedShop.policy.name)

            #expect(
                try await shop.interlock("agent", "writes", "-o", "json", as: "admin").output.contains("labels/tier"))
            #expect(try await shop.interlock("why", "deploy/web", as: "alice").output.contains("labels/tier"))
            let draft = try await shop.interlock("policy", "suggest", "--enforce", as: "admin").output
            let plan = try JSONValue(
                parsing: try await shop.interlock("plan", "-f", "-", "-o", "json", as: "admin", input: draft).output)
            #expect(plan[0]?["judged"]?["writes"] == 2)
            #expect(
                plan[0]?["recent"]?.arrayValue?.map { [$0["name"], $0["answer"]] } == [["chat", "ApprovalNeeded"]])

            let policy = try GuardPolicy(
                json: try #require(try YAMLParser.documents(in: draft, source: "draft").first).value)
            #expect(policy.spec.enforcement == .enforce && policy.spec.allow?.flatMap(\.actions) == [.label])
        }
    }

    @Test("a preview blames a new policy only for what it stops itself, also in a namespace that was labeled later")
    func newPolicy() async throws {
        try await GuardedShop.run { shop, _ in
            #expect(try await shop.scale("chat", to: 4) != nil)
            try await expectRecord(of: 1, in: shop)
            _ = try await shop.admin.client.mergePatch(
                .namespace, namespace: "", name: "shop", patch: ["metadata": ["labels": ["tier": "gold"]]])
            func stopped(byRule expression: String) async throws -> [JSONValue?]? {
                let policy = """
                    ---
                    apiVersion: interlock.dev/v1alpha1
                    kind: GuardPolicy
                    metadata: {name: gold}
                    spec:
                      match: {namespaceSelector: {matchLabels: {tier: gold}}, kinds: [Deployment.apps]}
                      rules: {validations: [{name: small, expression: "\(expression)"}]}
                    """
                let plan = try JSONValue(
                    parsing: try await shop.interlock("plan", "-f", "-", "-o", "json", as: "admin", input: policy)
                        .output)
                #expect(plan[0]?["judged"]?["writes"] == 1)
                return plan[0]?["recent"]?.arrayValue?.map { $0["answer"] }
            }
            #expect(try await stopped(byRule: "object.spec.replicas < 9") == [])
            #expect(try await stopped(byRule: "object.spec.replicas < 4") == ["Denied"])
            let mistyped = try await Command.run(
                try ControllerUnderTest.program(), ["policy", "suggest", "-n", "shp"],
                environment: ["KUBECONFIG": shop.folder.path + "/kubeconfig-admin"])
            #expect(mistyped.code == 1 && mistyped.errors.contains("did you mean shop?"), "\(mistyped.errors)")
        }
    }

    @Test("a task that is denied during an audit names the audit, and the draft says that it was not evaluated")
    func taskDuringAudit() async throws {
        try await GuardedShop.run(policy: ["enforcement": "Audit"]) { shop, _ in
            let target: JSONValue = ["apiVersion": "apps/v1", "kind": "Deployment", "name": "web"]
            let spec: JSONValue = [
                "agent": "helper", "objective": "grow", "justification": "load",
                "changes": [["name": "web", "target": target, "spec": ["replicas": 4]]],
            ]
            _ = try await shop.agent.client.create(
                AgentTask.kind, namespace: "shop",
                object: [
                    "apiVersion": "interlock.dev/v1alpha1", "kind": "AgentTask", "metadata": ["name": "grow"],
                    "spec": spec,
                ])
            let task = try await shop.cluster.expectPhase(.denied, of: shop.key("grow"))
            #expect(task.status.verdict?.rules.first?.values["auditingPolicy"] == "shop-helper")
            try await expectRecord(of: 1, in: shop)
            let record = try await shop.cluster.read(VerdictRecord.self, shop.key(VerdictRecord.name))
            let group = try #require(record?.status.groups.first { $0.source == .task })
            #expect(group.changes.map(\.actions) == [[]])

            // A conflict on the status of the task makes the controller record the same verdict again.
            var status = try #require(record?.status)
            status.groups = [group]
            status.add(status)
            #expect(status.groups.map(\.count) == [1])
            #expect(try await shop.interlock("policy", "suggest", as: "admin").output.contains("Change Deployment web"))
        }
    }

    @Test("after its task is deleted, history shows a denial once, and a preview says if a policy would overrule it")
    func recordedDecision() async throws {
        try await GuardedShop.run { shop, _ in
            #expect(try await shop.scale("chat", to: 4) != nil)
            let task = try #require(try await shop.tasks().first)
            try await shop.answer("deny", task)
            try await expectRecord(of: 2, in: shop)
            #expect(
                try await shop.interlock("why", "deployment", "chat", as: "alice").output.contains(
                    "Denied by alice: seen"))
            func decisions() async throws -> [JSONValue?]? {
                try JSONValue(parsing: try await shop.interlock("history", "-o", "json", as: "alice").output)["items"]?
                    .arrayValue?.flatMap { [$0["by"], $0["decision"], $0["justification"]] }
            }
            #expect(try await decisions() == ["alice", "Denied", "seen"])
            _ = try await shop.admin.client.delete(AgentTask.kind, namespace: "shop", name: task.metadata.name)
            #expect(try await decisions() == ["alice", "Denied", "seen"])
            #expect(try await shop.interlock("why", "deployment", "chat", as: "alice").code == 3)

            let wide =
                "{apiVersion: interlock.dev/v1alpha1, kind: GuardPolicy, metadata: {name: shop-helper}, spec: {match: {namespaces: [shop]}, allow: [{actions: [Scale], upTo: {gpus: 64}}]}}"
            let plan = try JSONValue(
                parsing: try await shop.interlock("plan", "-f", "-", "-o", "json", as: "admin", input: "---\n" + wide)
                    .output)
            #expect(plan[0]?["overruled"]?.arrayValue?.map { $0["name"] } == ["chat"])
        }
    }

    @Test("the repeat of a denied write is recorded with its change")
    func repeatAfterDenial() async throws {
        try await GuardedShop.run { shop, _ in
            #expect(try await shop.scale("chat", to: 4) != nil)
            let task = try #require(try await shop.tasks().first)
            try await shop.answer("deny", task)
            try await shop.cluster.expectPhase(.denied, of: task.key)
            #expect(try await shop.scale("chat", to: 4) != nil)
            try await expectRecord(of: 3, in: shop)
            let record = try await shop.cluster.read(VerdictRecord.self, shop.key(VerdictRecord.name))
            let writes = (record?.status.groups ?? []).filter { $0.source == .write }
            #expect(writes.map(\.operation) == ["Scale", "Scale"] && Set(writes.map(\.summary)).count == 1)
        }
    }
}
