import HTTPServer
import InterlockClient
import KubeClient
import Testing

@testable import InterlockConsole

@Suite("What the console answers if something fails")
struct ConsoleErrorTests {
    /// Sends a form to a console whose API server answers everything with `code`.
    private func status(of path: String, form: String, ifServerSays code: Int) async throws -> Int {
        let server = HTTPServer(configuration: .init(host: "127.0.0.1", port: 0)) { _ in .text(code, "no") }
        var connection = APIClient.Configuration(server: "http://127.0.0.1:\(try await server.start().port)")
        connection.retry.attempts = 1
        let access = try ForwardedAccess(origin: "https://console.example", connection: connection)
        let headers: HTTPHeaderFields = [
            "Host": "console.example", "Origin": "https://console.example", "Authorization": "Bearer alice",
        ]
        let token = access.formToken(for: try HTTPServer.Request(method: "GET", target: "/", headers: headers))
        let answer = await ConsoleServer(visitors: access).answer(
            try HTTPServer.Request(
                method: "POST", target: path, headers: headers, body: Array("token=\(token)&\(form)".utf8)))
        await server.shutdown()
        return answer.status
    }

    @Test(
        "the status says what the API server did",
        arguments: [(401, 401), (403, 403), (404, 404), (409, 409), (422, 400), (503, 502)])
    func ofServer(code: Int, expected: Int) async throws {
        #expect(try await status(of: "/halt", form: "reason=test", ifServerSays: code) == expected)
    }

    @Test("of two forwarded tokens, the console uses one that the API server accepts, and names those that it refuses")
    func tokens() async throws {
        let server = HTTPServer(configuration: .init(host: "127.0.0.1", port: 0)) { request in
            guard let user = request.bearerToken, user != "opaque" else { return .text(401, "no") }
            return .text(201, #"{"status":{"userInfo":{"username":"\#(user)"}}}"#)
        }
        let connection = APIClient.Configuration(server: "http://127.0.0.1:\(try await server.start().port)")
        let access = try ForwardedAccess(origin: "https://console.example", connection: connection)
        func user(_ bearer: String, _ forwarded: String) async throws -> String {
            let headers: HTTPHeaderFields = [
                "Authorization": "Bearer \(bearer)", "X-Forwarded-Access-Token": forwarded,
            ]
            let request = try HTTPServer.Request(method: "GET", target: "/", headers: headers)
            return try await access.withSession(of: request) { try await $0.caller().user }
        }
        for (bearer, forwarded) in [("alice", "opaque"), ("opaque", "alice"), ("alice", "bob"), ("alice", "")] {
            #expect(try await user(bearer, forwarded) == "alice")
        }
        let message = await #expect(throws: ClientError.self) { try await user("", "opaque") }?.message ?? ""
        #expect(message.contains("refused the token in X-Forwarded-Access-Token.") && !message.contains("opaque"))
        await server.shutdown()
    }

    @Test("a form without a reason is the visitor's mistake, and an unknown action is not found")
    func ofVisitor() async throws {
        #expect(try await status(of: "/answer", form: "reason=+", ifServerSays: 503) == 400)
        // Without its digest, a form would approve whatever plan there is.
        let unbound = "reason=ok&verb=approve&kind=AgentTask&namespace=shop&name=a&digest="
        #expect(try await status(of: "/answer", form: unbound, ifServerSays: 503) == 400)
        #expect(try await status(of: "/other", form: "reason=test", ifServerSays: 503) == 404)
    }
}
