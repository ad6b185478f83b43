import HTTPServer
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockConsole

extension ContractSuite {
    @Suite("The console with the documented roles, while nothing writes annotations")
    struct ConsoleOfApprover {
        /// A browser that has signed in. Its kubeconfig names a namespace in which the user has no role.
        private struct Browser {
            let access: ConsoleAccess
            let cookie: String

            init(_ client: APIClient) throws {
                access = ConsoleAccess(ClusterSession(client: client, namespace: "default"), name: "il", port: 1)
                let code = try #require(access.unusedCode)
                cookie = String(try #require(access.open(with: code)).split(separator: ";")[0])
            }

            func send(_ target: String, form: String? = nil, remembering readable: [String] = []) async throws -> (
                status: Int, text: String
            ) {
                let cookies = cookie + "; interlock-readable=" + readable.joined(separator: ".")
                let headers: HTTPHeaderFields = ["Host": access.host, "Cookie": cookies, "Origin": access.origin]
                var request = try HTTPServer.Request(
                    method: form == nil ? "GET" : "POST", target: target, headers: headers)
                if let form { request.body = Array("token=\(access.formToken(for: request))&\(form)".utf8) }
                let response = await ConsoleServer(visitors: access).answer(request)
                guard case .bytes(let bytes) = response.body else { return (response.status, "") }
                return (response.status, String(decoding: bytes, as: UTF8.self))
            }
        }

        @Test("an approver sees what waits, opens every page, and approves")
        func approver() async throws {
            try await UserFixture.open { users in
                let (key, digest) = try await users.waitingTask()
                let browser = try Browser(try users.place.sandbox.server.person("alice"))
                for (path, text) in [
                    ("/", key.name), ("/tasks", key.name), ("/pools", "h100"), ("/agents", users.place.agent),
                    ("/money", "Cost in"), ("/policies", users.place.policyName), ("/halt", "Nothing is halted"),
                    ("/agenttask/\(key.namespace)/\(key.name)", "Serve the peak"),
                    ("/gpunodepool/\(key.namespace)/h100", key.name), ("/search?q=h100", "h100"),
                    ("/agentconfig/\(key.namespace)/\(users.place.agent)", users.place.agent),
                    ("/activity", key.name), ("/schedules", "No schedules yet"),
                    ("/money.csv", "month,namespace,spent"),
                ] {
                    let page = try await browser.send(path)
                    #expect(page.status == 200 && page.text.contains(text), "\(path): \(page)")
                }
                let form = "verb=approve&kind=AgentTask&namespace=\(key.namespace)&name=\(key.name)&digest=\(digest)"
                let answer = try await browser.send("/answer", form: form + "&reason=ok")
                #expect(answer.status == 303, "\(answer.text)")
                try await users.place.cluster.expectPhase(.succeeded, of: key)
            }
        }

        @Test("a namespace in which the approver no longer has a role does not hide the others")
        func lostRole() async throws {
            try await UserFixture.open { users in
                let (key, _) = try await users.waitingTask()
                // The group of approvers keeps losing roles while the namespaces of earlier tests are deleted.
                let (server, user) = (users.place.sandbox.server, "contract-former-approver")
                try await users.place.sandbox.bind("interlock-approver", toUser: user)
                try await eventually("the role to be in force") {
                    guard server.capabilities.evaluatesRBAC else { return true }
                    return try await server.isAllowed(user, "list", AgentTask.kind, namespace: key.namespace)
                }
                let browser = try Browser(server.client(as: user, groups: ["contract-readers"]))
                for (path, text) in [("/", key.name), ("/money.csv", "month,namespace,spent")] {
                    let page = try await browser.send(path, remembering: ["kube-system", key.namespace])
                    #expect(page.status == 200 && page.text.contains(text), "\(path): \(page)")
                }
            }
        }

        @Test("an editor promotes the step that was shown, and no later one")
        func rollout() async throws {
            try await ControllerSandbox.open { place in
                let (server, key) = (place.sandbox.server, place.sandbox.key(place.agent))
                try await place.policy { $0.approvals = [.make(quorum: 1)] }
                let steps: JSONValue = [["pause": [:]], ["pause": [:]], ["setWeight": 50]]
                try await place.edit(
                    AgentConfig.kind, key, ["spec": ["model": "next", "rollout": ["steps": steps]]], by: "carol")
                func agent() async throws -> AgentConfig {
                    try #require(try await place.cluster.read(AgentConfig.self, key))
                }
                try await place.cluster.expectReason("AwaitingApproval", of: AgentConfig.self, key)
                let digest = try #require(try await agent().status.plan?.digest)
                try await place.answer(by: "alice", digest: digest, on: AgentConfig.kind, key)
                try await place.cluster.expectReason("RolloutPaused", of: AgentConfig.self, key)

                let shown = try #require(try await agent().status.rollout).place
                let path = "/agentconfig/\(key.namespace)/\(key.name)?namespace=\(key.namespace)"
                let (editor, approver) = (
                    try Browser(try server.person("carol")), try Browser(try server.person("alice"))
                )
                try await place.sandbox.bind("interlock-viewer", toUser: "carol")
                #expect(try await editor.send(path).text.contains(#"name="place" value="\#(shown)""#))
                #expect(
                    try await approver.send(path).text.contains("interlock-editor") == server.capabilities.evaluatesRBAC
                )
                let form = "namespace=\(key.namespace)&name=\(key.name)&place=\(shown.replacing(" ", with: "+"))"
                #expect(try await editor.send("/rollout", form: form + "&verb=promote").status == 303)
                #expect(try await editor.send("/rollout", form: form + "&verb=promote").status == 409)
                try await eventually("the second pause") { try await agent().status.rollout?.step == 1 }
                #expect(try await editor.send("/rollout", form: form + "&verb=rollback").status == 409)
                #expect(try await agent().status.rollout?.phase == .paused)
            }
        }

        @Test("a halt needs a reason, and a page ends only the halt that it showed")
        func halt() async throws {
            try await ControllerSandbox.open { place in
                let browser = try Browser(place.sandbox.server.admin)
                let form = "policy=\(place.policyName)"
                #expect(try await browser.send("/halt", form: form + "&reason=+").status == 400)
                #expect(try await browser.send("/halt", form: form + "&reason=incident").status == 303)
                #expect(try await browser.send("/halt").text.contains("Some changes are halted"))
                let policy = try await place.cluster.read(GuardPolicy.self, ObjectKey(name: place.policyName))
                let since = try #require(policy?.metadata.annotations[InterlockKey.haltedAt])
                #expect(try await browser.send("/resume", form: form + "&since=2020-01-01T00:00:00Z").status == 409)
                // The controller writes the policy's status after the halt, which a resume takes for a change.
                try await eventually("the halt to end") {
                    try await browser.send("/resume", form: form + "&since=\(since)").status == 303
                }
                #expect(try await browser.send("/halt").text.contains("Nothing is halted"))
            }
        }

        @Test("a list that the user may not read is not shown as empty")
        func refused() async throws {
            try await Sandbox.open { sandbox in
                let client = sandbox.server.client(as: "contract-nobody", groups: [])
                let browser = try Browser(client)
                // Without RBAC, nothing is refused.
                let isRefused = sandbox.server.capabilities.evaluatesRBAC
                for path in [
                    "/", "/tasks", "/pools", "/agents", "/money", "/policies", "/schedules", "/activity", "/halt",
                    "/?namespace=\(sandbox.namespace)",
                ] {
                    let page = try await browser.send(path)
                    #expect(page.status == (isRefused ? 403 : 200), "\(path)")
                    #expect(page.text.contains("Access denied") == isRefused, "\(path)")
                    #expect(!isRefused || page.text.contains(#"name="namespace""#), "\(path)")
                }
                #expect(try await browser.send("/?namespace=a%2Fb").status == 400)
                await client.shutdown()
            }
        }
    }
}
