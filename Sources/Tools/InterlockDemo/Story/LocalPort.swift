import HTTPServer

package enum LocalPort {
    /// A port on 127.0.0.1 that is free now. The API server must know the port of a webhook before that listens.
    package static func unused() async throws -> Int {
        let server = HTTPServer(configuration: .init(host: "127.0.0.1", port: 0)) { _ in .text(404, "") }
        let port = try await server.start().port
        await server.shutdown()
        return port
    }
}
