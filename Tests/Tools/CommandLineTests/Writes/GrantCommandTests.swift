import InterlockAPI
import InterlockClient
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@Suite("Grants and leases on the command line", .serialized, .timeLimit(.minutes(15)))
struct GrantCommandTests {
    @Test("an agent requests a grant and cannot approve it; status shows it, and an approver revokes it")
    func granted() async throws {
        try await GuardedShop.run { shop, _ in
            let unpaid = try await shop.interlock(
                "grant", "request", "--for", "2h", "--gpus", "8", "-m", "sweep", as: "agent-bot")
            #expect(unpaid.code == 1 && unpaid.errors.contains("needs a budget"))
            let asked = try await shop.interlock(
                "grant", "request", "--for", "2h", "--gpus", "8", "--budget", "90", "-m", "sweep", as: "agent-bot")
            #expect(asked.code == 2, "\(asked.errors)")
            let task = try #require(try await shop.tasks().first)
            #expect(
                try await shop.interlock("approve", task.key.name, "--yes", "-m", "mine", as: "agent-bot").code == 1)
            try await shop.answer("approve", task)
            #expect(
                try await shop.interlock("wait", task.key.name, as: "agent-bot").output.contains("90.00 of 90.00 USD"))
            #expect(try await shop.interlock("status", as: "admin").output.contains("0 of 8 GPUs"))
            let more = try await shop.interlock(
                "grant", "request", "--for", "2h", "--gpus", "8", "--budget", "90", "-m", "longer", "--extend",
                task.key.name, as: "agent-bot")
            #expect(more.code == 2, "\(more.output) \(more.errors)")
            let revoked = try await shop.interlock("grant", "revoke", task.key.name, as: "alice")
            #expect(revoked.output.contains("revoked by alice"), "\(revoked.errors)")
            #expect(try await shop.interlock("grant", "list", as: "agent-bot").output.contains("Revoked"))
        }
    }

    @Test("during a halt, an agent can return its grant, but neither extend nor resume it")
    func returnedInHalt() async throws {
        try await GuardedShop.run { shop, _ in
            _ = try await shop.interlock(
                "grant", "request", "--for", "2h", "--gpus", "8", "--budget", "90", "-m", "sweep", as: "agent-bot")
            let task = try #require(try await shop.tasks().first)
            try await shop.answer("approve", task)
            try await shop.cluster.expect(AgentTask.self, task.key, to: "have a grant") { $0.status.grant != nil }
            #expect(try await shop.interlock("halt", "shop-helper", "-m", "stop", "--yes", as: "admin").code == 0)
            func edit(_ spec: JSONValue) async throws -> String? {
                do throws(APIError) {
                    _ = try await shop.agent.client.mergePatch(
                        AgentTask.kind, namespace: "shop", name: task.key.name, patch: ["spec": spec])
                    return nil
                } catch { return error.status?.message }
            }
            #expect(try await edit(["suspend": true, "grant": ["gpus": 16]])?.contains("has halted agents") == true)
            #expect(try await edit(["suspend": true]) == nil)
            try await shop.cluster.expect(AgentTask.self, task.key, to: "end") { $0.status.grant?.endedAt != nil }
            #expect(try await edit(["suspend": false])?.contains("agents may not resume") == true)
        }
    }

    @Test("an approver gives a scale-up an end, and cannot turn it into a grant")
    func terms() async throws {
        try await GuardedShop.run { shop, _ in
            _ = try await shop.scale("chat", to: 4)
            let task = try await shop.cluster.expectPhase(
                .awaitingApproval, of: try #require(try await shop.tasks().first).key)
            let (name, digest) = (task.key.name, try #require(task.status.plan?.digest))
            let wide = try await shop.interlock(
                "approve", name, "--digest", digest, "-m", "ok", "--for", "1h", as: "alice")
            #expect(wide.code == 1 && wide.errors.contains("a grant does not cover this request"), "\(wide.errors)")
            #expect(try await shop.scale("chat", to: 4)?.code == 403)
            let leased = try await shop.interlock(
                "approve", name, "--digest", digest, "-m", "ok", "--lease", "4h", as: "alice")
            #expect(leased.code == 0, "\(leased.errors)")
            try await shop.cluster.expectPhase(.applying, of: task.key)
            #expect(try await shop.scale("chat", to: 4) == nil)
            #expect(try await shop.interlock("status", as: "admin").output.contains("scales it back to 1 replica"))
        }
    }
}
