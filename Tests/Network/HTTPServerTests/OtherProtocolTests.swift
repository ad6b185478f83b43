import HTTPServer
import Synchronization
import Testing

@Suite("HTTPServer: clients of other protocols")
struct OtherProtocolTests {
    private final class Reports: Sendable {
        let all: Mutex<[String]> = Mutex([])
    }

    @Test(
        "HTTP/2 and TLS are reported once with the client's address, and nothing else is",
        arguments: [
            (["PRI * HT", "TP/2.0\r\n\r\nSM\r\n\r\n"], ["http2 127.0.0.1"]), (["\u{16}\u{3}\u{1}"], ["tls 127.0.0.1"]),
            (["POST / HTTP/1.0\r\nContent-Length: 14\r\n\r\n", "PRI * HTTP/2.0"], []), (["nonsense\r\n\r\n"], []),
        ] as [([String], [String])])
    func reported(pieces: [String], expected: [String]) async throws {
        let reports = Reports()
        var configuration = HTTPServer.Configuration(limits: .init(shutdownTimeout: .milliseconds(200)))
        configuration.onOtherProtocol = { other, client in reports.all.withLock { $0.append("\(other) \(client)") } }
        let server = HTTPServer(configuration: configuration, handler: describe)
        var client = try await RawClient(port: try await server.start().port)
        for piece in pieces { try await client.send(piece) }
        _ = await client.response()
        await client.close()
        await server.shutdown()
        #expect(reports.all.withLock { $0 } == expected)
    }
}
