import DevCluster
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient

extension DirectWriteTests {
    private func web(of shop: GuardedShop) async throws -> JSONValue {
        try await shop.admin.client.get(GuardedShop.deployments, namespace: "shop", name: "web")
    }

    /// A patch that changes the first container of `web`.
    private func patch(of shop: GuardedShop, _ change: JSONValue) async throws -> JSONValue {
        let container = try #require(try await web(of: shop)[path: "spec", "template", "spec", "containers"]?[0])
        return ["spec": ["template": ["spec": ["containers": [container.merging(patch: change)]]]]]
    }

    @Test("history lists the writes that passed, and rollback reverts them during a halt, around a person's change")
    func historyAndRollback() async throws {
        try await GuardedShop.run { shop, _ in
            let before = try await web(of: shop)
            let secret = try await patch(of: shop, ["env": [["name": "TOKEN", "value": "hunter2"]]])
            #expect(try await shop.refusal(of: secret, to: "web") == nil)
            #expect(try await shop.scale("web", to: 4) == nil)
            #expect(try await shop.scale("chat", to: 4) != nil)
            let record = try await shop.cluster.expect(
                VerdictRecord.self, shop.key(VerdictRecord.name), to: "have two writes"
            ) { $0.status.writes.count == 2 }
            #expect(!record.json.text().contains("hunter2"))

            let listed = try JSONValue(
                parsing: try await shop.interlock("history", "--object", "deploy/web", "-o", "json", as: "alice").output
            )
            #expect(listed["writes"]?.arrayValue?.map { $0["agent"] } == ["helper", "helper"])
            #expect(listed["writes"]?[0]?["allowedBy"] == "policy shop-helper (Scale)")
            let text = try await shop.interlock("history", as: "alice").output
            #expect(text.contains("/spec/replicas: ") && text.contains("[name=TOKEN]") && !text.contains("hunter2"))
            #expect(try await shop.interlock("history", "--agent", "helpr", as: "alice").output.contains("by helper"))

            _ = try await shop.admin.client.mergePatch(
                GuardedShop.deployments, namespace: "shop", name: "web", patch: ["spec": ["replicas": 5]])
            #expect(try await shop.interlock("halt", "shop-helper", "-m", "stop", "--yes", as: "admin").code == 0)
            let shown = try await shop.interlock(
                "rollback", "--agent", "helper", "--since", "1h", "--dry-run", as: "admin")
            #expect(shown.output.contains("hunter2") && !shown.output.contains("You cannot list"))
            let forbidden = Status(code: 403, reason: "Forbidden", message: "no role")
            try shop.server.inject(Fault(verb: "list", plural: "services", effect: .answer(forbidden), count: .max))
            let blind = try await shop.interlock(
                "rollback", "--agent", "helper", "--since", "1h", "--dry-run", as: "admin")
            #expect(blind.output.contains("You cannot list services"))
            try shop.server.removeFaults()
            #expect(try await web(of: shop)[path: "spec", "template"] != before[path: "spec", "template"])

            let done = try await shop.interlock("rollback", "--agent", "helper", "--since", "1h", "--yes", as: "admin")
            #expect(done.code == 1 && done.output.contains("Not rolled back: /spec/replicas"), "\(done.errors)")
            let after = try await web(of: shop)
            #expect(after[path: "spec", "template"] == before[path: "spec", "template"])
            #expect(after[path: "spec", "replicas"] == 5)
            let single = try await shop.interlock(
                "rollback", "write/\(record.status.writes[1].id)", "--yes", as: "admin")
            #expect(single.code == 0 && single.output.contains("nothing is left to restore"))
            #expect(try await shop.interlock("rollback", "write/unknown", "--yes", as: "admin").code == 1)
        }
    }

    @Test("the rollback of a write that the agent has overwritten names a command that works")
    func rollbackAfterSecondTry() async throws {
        try await GuardedShop.run { shop, _ in
            let before = try await web(of: shop)
            for value in ["a", "b"] {
                let change = try await patch(of: shop, ["env": [["name": "MODE", "value": value.json]]])
                #expect(try await shop.refusal(of: change, to: "web") == nil)
            }
            let ids = try await shop.cluster.expect(
                VerdictRecord.self, shop.key(VerdictRecord.name), to: "have two writes"
            ) { $0.status.writes.count == 2 }.status.writes.map { "write/\($0.id)" }
            let first = try await shop.interlock("rollback", ids[1], "--yes", as: "admin")
            #expect(first.code == 1 && first.output.contains("rollback \(ids[0]) \(ids[1]) -n shop"), "\(first.output)")
            #expect(try await shop.interlock("rollback", ids[0], ids[1], "--yes", as: "admin").code == 0)
            #expect(try await web(of: shop)["spec"] == before["spec"])
        }
    }
}
