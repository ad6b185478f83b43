import HTTPServer
import InterlockAPI
import InterlockTestKit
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

            func send(_ target: String, form: String? = nil) async throws -> (status: Int, text: String) {
                let headers: HTTPHeaderFields = ["Host": access.host, "Cookie": cookie, "Origin": access.origin]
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
                    ("/money", "Money in"), ("/policies", users.place.policyName), ("/halt", "Nothing is halted"),
                    ("/agenttask/\(key.namespace)/\(key.name)", "Serve the peak"),
                    ("/gpunodepool/\(key.namespace)/h100", key.name), ("/search?q=h100", "h100"),
                    ("/agentconfig/\(key.namespace)/\(users.place.agent)", users.place.agent),
                    ("/activity", "Activity"),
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

        @Test("a list that the user may not read is not shown as empty")
        func refused() async throws {
            try await Sandbox.open { sandbox in
                let client = sandbox.server.client(as: "contract-nobody", groups: [])
                let browser = try Browser(client)
                // Without RBAC, nothing is refused.
                let isRefused = sandbox.server.capabilities.evaluatesRBAC
                for path in ["/", "/tasks", "/pools", "/agents", "/?namespace=\(sandbox.namespace)"] {
                    let page = try await browser.send(path)
                    #expect(page.status == (isRefused ? 403 : 200), "\(path)")
                    #expect(page.text.contains("You may not read this") == isRefused, "\(path)")
                    #expect(!isRefused || page.text.contains(#"name="namespace""#), "\(path)")
                }
                #expect(try await browser.send("/?namespace=a%2Fb").status == 400)
                await client.shutdown()
            }
        }
    }
}
