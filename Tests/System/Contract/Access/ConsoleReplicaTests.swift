import HTTPServer
import InterlockAPI
import InterlockTestKit
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockConsole

extension ContractSuite {
    @Suite("Two replicas of the console behind a proxy")
    struct ConsoleReplicas {
        /// Knows the API server, and nothing that another replica knows.
        private struct Replica {
            static let host = "interlock.example.com"

            let server: ConsoleServer

            init(connection: APIClient.Configuration) throws {
                server = ConsoleServer(
                    visitors: try ForwardedAccess(origin: "https://\(Self.host)", connection: connection))
            }

            func send(_ target: String, token: String, form: String? = nil) async throws -> (status: Int, text: String)
            {
                let headers: HTTPHeaderFields = [
                    "Host": Self.host, "Origin": "https://\(Self.host)", "X-Forwarded-Access-Token": token,
                ]
                var request = try HTTPServer.Request(
                    method: form == nil ? "GET" : "POST", target: target, headers: headers)
                request.body = Array((form ?? "").utf8)
                let response = await server.answer(request)
                guard case .bytes(let bytes) = response.body else { return (response.status, "") }
                return (response.status, String(decoding: bytes, as: UTF8.self))
            }
        }

        private static func connection(of user: String, _ users: UserFixture) throws -> APIClient.Configuration {
            let path = try users.place.sandbox.server.kubeconfig(of: user)
            return try Kubeconfig.load(path: path, environment: [:]).clientConfiguration()
        }

        private static func token(in connection: APIClient.Configuration) -> String? {
            guard connection.impersonation == nil, case .token(let token) = connection.credentials else { return nil }
            return token
        }

        @Test("one takes the form of the other, but only from the person who got it")
        func forms() async throws {
            try await UserFixture.open { users in
                let connection = try Self.connection(of: "alice", users)
                // In a cluster that was handed in, the admin may only impersonate people.
                guard let alice = Self.token(in: connection),
                    let bob = Self.token(in: try Self.connection(of: "bob", users))
                else { return }
                let (key, _) = try await users.waitingTask()
                let (first, second) = (try Replica(connection: connection), try Replica(connection: connection))
                let page = try await first.send("/agenttask/\(key.namespace)/\(key.name)", token: alice)
                let hidden = page.text.matches(of: /type="hidden" name="(\w+)" value="([^"]*)"/)
                let form = (hidden.map { "\($0.1)=\($0.2)" } + ["verb=approve", "reason=ok"]).joined(separator: "&")
                #expect(try await second.send("/answer", token: bob, form: form).status == 403)
                let answer = try await second.send("/answer", token: alice, form: form)
                #expect(answer.status == 303, "\(answer.text)")
                let task = try await users.place.cluster.expectPhase(.succeeded, of: key)
                #expect(task.status.approvals?.given.map(\.by) == ["alice"])
                #expect(try await second.send("/", token: "expired").status == 401)
            }
        }
    }
}
