import HTTP
import HTTPServer
import Prometheus
import Synchronization
import Testing

@Suite("Prometheus: questions", .timeLimit(.minutes(5)))
struct PrometheusClientTests {
    static let zero =
        #"{"status":"success","data":{"resultType":"vector","result":[{"metric":{},"value":[1795000000,"0"]}]}}"#

    /// Where a token comes from.
    struct Token {
        let read: @Sendable () throws -> String
    }

    /// Runs `body` with a client of a server that answers with `handler`.
    private func withServer(
        timeout: Duration = .seconds(20), limit: Int = 1 << 20, path: String = "",
        token: Token? = nil,
        _ handler: @escaping @Sendable (HTTPServer.Request) async -> HTTPServer.Response,
        _ body: (PrometheusClient) async throws -> Void
    ) async throws {
        let server = HTTPServer(configuration: .init(), handler: handler)
        let bound = try await server.start()
        let address = try PrometheusAddress("http://127.0.0.1:\(bound.port)\(path)")
        var configuration = PrometheusClient.Configuration(
            address: address, timeout: timeout, maximumAnswerBytes: limit)
        configuration.signIn.identity = token.map { .bearer($0.read) }
        let client = PrometheusClient(configuration)
        let result: Result<Void, any Error>
        do { result = .success(try await body(client)) } catch { result = .failure(error) }
        await client.shutdown()
        await server.shutdown()
        try result.get()
    }

    @Test("a query is posted as a form with its instant, whatever characters it has")
    func form() async throws {
        let query = #"max by (Hostname) (a{b=~"x|y"}[5m]) + 1 & ü"#
        let seen = Mutex<[HTTPServer.Request]>([])
        try await withServer(path: "/prometheus") { request in
            seen.withLock { $0.append(request) }
            return .text(200, Self.zero)
        } _: { client in
            let samples = try await client.query(query, at: 1_795_000_000)
            #expect(samples == [PrometheusSample(labels: [:], value: 0)])
        }
        let request = try #require(seen.withLock { $0.first })
        #expect(request.method == "POST")
        #expect(request.target == "/prometheus/api/v1/query")
        #expect(request.headers["Content-Type"] == "application/x-www-form-urlencoded")
        #expect(request.headers["Authorization"] == nil)
        // The server's own reading of a query is that of a form.
        let form = try HTTPServer.Request(method: "GET", target: "/?" + String(decoding: request.body, as: UTF8.self))
        #expect(form.query("query") == query)
        #expect(form.query("time") == "1795000000")
        #expect(form.query("timeout") == "19s")
    }

    @Test("the token is read for each query, and errors do not contain it")
    func token() async throws {
        let tokens = Mutex(["first", "second", "two lines\nof-secret"])
        let seen = Mutex<[String]>([])
        try await withServer(token: Token { tokens.withLock { $0.removeFirst() } }) { request in
            seen.withLock { $0.append(request.headers["Authorization"] ?? "-") }
            return .text(200, Self.zero)
        } _: { client in
            _ = try await client.query("a", at: 1_795_000_000)
            _ = try await client.query("a", at: 1_795_000_000)
            let error = await #expect(throws: PrometheusError.self) { try await client.query("a", at: 1_795_000_000) }
            #expect(error?.kind == .configuration)
            #expect(error?.description.contains("secret") == false)
        }
        #expect(seen.withLock { $0 } == ["Bearer first", "Bearer second"])
    }

    @Test("a server that does not answer in time is an error with that reason")
    func slow() async throws {
        let asked = AsyncStream<Void>.makeStream()
        try await withServer(timeout: .seconds(1)) { _ in
            // Until the client has gone.
            for await _ in asked.stream {}
            return .text(200, Self.zero)
        } _: { client in
            let error = await #expect(throws: PrometheusError.self) { try await client.query("a", at: 1_795_000_000) }
            #expect(error?.kind == .unreachable)
            #expect(error?.description.contains("time limit") == true)
        }
        asked.continuation.finish()
    }

    @Test("an answer that is too large is not taken")
    func large() async throws {
        try await withServer(limit: 1_000) { _ in
            .text(200, Self.zero + String(repeating: " ", count: 1_000))
        } _: { client in
            let error = await #expect(throws: PrometheusError.self) {
                try await client.query("a", at: 1_795_000_000)
            }
            #expect(error?.description.contains("1000 bytes") == true)
        }
    }

    @Test("a redirect is not followed, wherever it leads")
    func redirect() async throws {
        let count = Mutex(0)
        try await withServer { _ in
            count.withLock { $0 += 1 }
            return HTTPServer.Response(status: 307, headers: ["Location": "/elsewhere"])
        } _: { client in
            let error = await #expect(throws: PrometheusError.self) { try await client.query("a", at: 1_795_000_000) }
            #expect(error?.kind == .refused)
        }
        #expect(count.withLock { $0 } == 1)
    }

    @Test("an address without a server is an error that names it")
    func nobody() async throws {
        let client = PrometheusClient(.init(address: try PrometheusAddress("http://127.0.0.1:1")))
        let error = await #expect(throws: PrometheusError.self) { try await client.query("a", at: 1) }
        #expect(error?.kind == .unreachable)
        #expect(error?.description.contains("127.0.0.1:1") == true)
        await client.shutdown()
    }

    @Test("a query that names too much is not sent")
    func long() async throws {
        let client = PrometheusClient(.init(address: try PrometheusAddress("http://127.0.0.1:1")))
        let text = String(repeating: "a", count: PrometheusClient.maximumQueryBytes + 1)
        let error = await #expect(throws: PrometheusError.self) { try await client.query(text, at: 1) }
        #expect(error?.kind == .configuration)
        await client.shutdown()
    }
}
