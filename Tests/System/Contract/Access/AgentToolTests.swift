import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

extension ContractSuite {
    @Suite("An agent's own tasks over MCP, with the documented roles")
    struct OwnTasksOverMCP {
        @Test("equal requests make one task, and only its agent can withdraw it")
        func repeatAndWithdraw() async throws {
            try await UserFixture.open { users in
                let request = UserFixture.scaling(to: 5).merging(patch: ["key": "peak"])
                async let racing = users.tool("request_change", request)
                let answers = try await [users.tool("request_change", request), racing]
                #expect(Set(answers.map { $0["name"] }).count == 1 && Set(answers.map { $0["repeated"] }).count == 2)
                let other = UserFixture.scaling(to: 7).merging(patch: ["key": "peak"])
                #expect(try await users.failure(of: "request_change", other).contains("requests something else"))
                let (key, _) = try await users.waitingTask()
                #expect(try await users.tool("request_change", UserFixture.scaling(to: 6))["name"] == .string(key.name))
                #expect(try await users.tool("list_changes")["total"] == 2)

                let name: JSONValue = ["name": .string(key.name)]
                #expect(try await users.tool("get_change", name)[path: "summary", "sentence"] != nil)
                #expect(try await users.failure(of: "cancel_change", name, as: "carol").contains("only your own"))
                #expect(try await users.tool("cancel_change", name)["endsLease"] == false)
                #expect(try await users.place.cluster.read(AgentTask.self, key) == nil)
            }
        }

        @Test("a renewal waits for a new approval while the lease goes on, and the agent can end the lease")
        func lease() async throws {
            try await UserFixture.open { users in
                let request = UserFixture.scaling(to: 6).merging(patch: ["lease": "1h"])
                let name = try #require(try await users.tool("request_change", request)["name"]?.stringValue)
                let (key, cluster) = (users.place.sandbox.key(name), users.place.cluster)
                let digest = try #require(try await cluster.expectPhase(.awaitingApproval, of: key).status.plan?.digest)
                try await users.run("approve", name, "-m", "ok", "--digest", digest, "--yes", as: "alice")
                let first = try await cluster.expectPhase(.succeeded, of: key)

                let renewal: JSONValue = ["name": .string(name), "lease": "1h", "justification": "The queue is long"]
                #expect(try await users.tool("renew_lease", renewal)["hasEnded"] == false)
                let waiting = try await cluster.expectPhase(.awaitingApproval, of: key)
                #expect(waiting.status.lease == first.status.lease && waiting.status.plan?.digest != digest)
                #expect(try await users.tool("renew_lease", renewal)["repeated"] == true)

                #expect(try await users.failure(of: "cancel_change", ["name": .string(name)]).contains("endLease"))
                #expect(
                    try await users.tool("cancel_change", ["name": .string(name), "endLease": true])["endsLease"]
                        == true)
                try await cluster.expect(GPUNodePool.self, users.place.pool, to: "lose the lease") {
                    $0.status.activeLeases.isEmpty
                }
            }
        }

        @Test("an agent learns who it is and what is left, and what a change does; it never reads a Secret")
        func reading() async throws {
            try await UserFixture.open { users in
                try await users.place.policy { spec in
                    var budget = Budget()
                    (budget.currency, budget.maxHourly, budget.division) = ("USD", Money(500), .namespace)
                    spec.budget = budget
                }
                let identity = try await users.tool("whoami")
                #expect(identity["user"] == "agent-bot" && identity["agents"]?[0]?["name"] == "assistant")
                let limit = identity["budgets"]?[0]?["limits"]?[0]
                #expect(limit?["left"] == Money(340).json && limit?["caveat"] == nil, "\(identity)")

                let check = try await users.tool("check_change", UserFixture.scaling(to: 3))
                #expect(check["impact"] != nil && check[path: "summary", "sentence"] != nil)
                #expect(check["differences"]?[0]?["text"]?.stringValue?.contains("replicas: 3") == true, "\(check)")
                let model: JSONValue = [
                    "target": ["kind": "AgentConfig", "name": "assistant"], "spec": ["model": "other"],
                ]
                let owned = try await users.tool("check_change", ["changes": [model]])
                #expect(owned["answer"] == "Denied" && owned.text().contains("spec.model of"), "\(owned)")

                let pool = try await users.tool("get_object", ["kind": "GPUNodePool", "name": "h100"])
                #expect(pool[path: "object", "spec", "floor"] == 2)
                let secret: JSONValue = ["apiVersion": "v1", "kind": "Secret", "name": "any"]
                #expect(try await users.failure(of: "get_object", secret).contains("neither reads"))
                let path: JSONValue = ["apiVersion": "v1", "kind": "ConfigMap", "name": "../secrets/any"]
                #expect(try await users.failure(of: "get_object", path).hasPrefix("name: "))
            }
        }
    }
}
