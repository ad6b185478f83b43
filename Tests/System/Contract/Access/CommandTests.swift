import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

extension ContractSuite {
    @Suite("Commands and tools with the documented roles, while nothing writes annotations")
    struct CommandsOfRoles {
        @Test("an agent uses every tool, and an approver finds, reads, denies and approves its task")
        func agentAndApprover() async throws {
            try await UserFixture.open { users in
                #expect(try await users.tool("list_pools")["pools"]?[0]?["name"] == "h100")
                #expect(try await users.tool("list_prices")["priceBooks"]?.arrayValue?.isEmpty == false)
                #expect(try await users.tool("list_rules")["policies"]?.arrayValue?.isEmpty == false)
                #expect(try await users.tool("list_budgets")["budgets"]?.arrayValue != nil)
                let check = try await users.tool("check_change", UserFixture.scaling(to: 6))
                #expect(check["approvers"] != nil, "\(check)")
                // Forbidden is not empty: the pools of other namespaces are missing from the verdict.
                #expect((check["caveat"] != nil) == users.place.sandbox.server.capabilities.evaluatesRBAC)

                let (key, digest) = try await users.waitingTask()
                #expect(try await users.tool("get_change", ["name": .string(key.name)])["state"] == "AwaitingApproval")
                #expect(try await users.run("pending", "-A", as: "alice").contains(key.name))
                #expect(try await users.run("why", key.name, as: "alice", exitCode: 2).contains("requester agent-bot"))
                #expect(try await users.run("why", key.name, "-A", as: "alice", exitCode: 2).contains("  next  "))
                let status = try await users.run("status", as: "alice")
                #expect(
                    status.contains(key.name) && !status.contains("may not read")
                        && !status.contains("permission to read") && !status.contains("requires the role"))
                try await users.run("cost", as: "alice")
                try await users.run("halt", "--status", as: "alice")
                try await users.run("approve", key.name, "-m", "ok", "--digest", digest, "--yes", as: "alice")
                try await users.place.cluster.expectPhase(.succeeded, of: key)
                #expect(try await users.tool("wait_for_change", ["name": .string(key.name)])["state"] == "Succeeded")

                let name = try await users.tool("request_change", UserFixture.scaling(to: 20))["name"]?.stringValue
                let second = users.place.sandbox.key(try #require(name))
                try await users.place.cluster.expectPhase(.awaitingApproval, of: second)
                try await users.run("deny", second.name, "-m", "too many", "--yes", as: "bob")
                try await users.place.cluster.expectPhase(.denied, of: second)
            }
        }

        @Test("an editor plans a task, an edit and a manifest that changes nothing, and rolls a task back")
        func editor() async throws {
            try await UserFixture.open { users in
                let place = users.place
                func pool(floor: Int) -> String {
                    var json = GPUNodePool.make("h100", in: users.namespace, floor: floor, gpuClass: place.gpuClass)
                        .json
                    json["status"] = nil
                    return json.text()
                }
                try await users.run("plan", "-f", "-", as: "carol", input: pool(floor: 2))
                try await users.run("plan", "-f", "-", as: "carol", input: pool(floor: 9), exitCode: 2)
                var task = AgentTask.make(
                    "t", in: users.namespace, agent: place.agent, changes: [.scale("h100", to: 6)])
                task.metadata.annotations = [:]
                try await users.run(
                    "plan", "-f", "-", "--as-user", "agent-bot", as: "carol", input: task.json.text(), exitCode: 2)

                let (key, digest) = try await users.waitingTask()
                try await users.run("approve", key.name, "-m", "ok", "--digest", digest, "--yes", as: "alice")
                try await place.cluster.expectPhase(.succeeded, of: key)
                try await users.run("rollback", key.name, "--yes", as: "carol")
                let edited = try #require(try await place.cluster.read(GPUNodePool.self, place.pool))
                #expect(edited.spec.desiredReplicas == 2)
                #expect(edited.metadata.annotations[InterlockKey.changedBy] == "carol")
            }
        }
    }
}
