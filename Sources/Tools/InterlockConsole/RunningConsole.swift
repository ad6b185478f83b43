import Evidence
import HTTPServer
import InterlockClient
import KubeClient

/// A console that listens.
package struct RunningConsole {
    /// Where it listens, as `host:port`.
    package let address: String
    /// As the browser shows it.
    package let origin: String
    /// Nil behind a proxy, which signs people in itself.
    package let signInFile: SignInFile?
    private let server: HTTPServer

    /// For the user of this machine alone, with the rights of their session.
    package init(for session: ClusterSession, port: Int, journal: JournalFolder?, cluster: String? = nil) async throws {
        let console = LateConsole()
        server = Self.server(host: "127.0.0.1", port: port) { await console.answer($0) }
        let bound = try await server.start()
        let access = ConsoleAccess(session, name: "il-\(ConsoleAccess.secret().prefix(8))", port: bound.port)
        console.begin(ConsoleServer(visitors: access, journal: journal, cluster: cluster))
        address = "\(bound.host):\(bound.port)"
        origin = access.origin
        signInFile = try SignInFile(access)
    }

    /// For everybody whose token the proxy at `origin` forwards.
    package init(
        behind origin: String, host: String, port: Int, connection: APIClient.Configuration, cluster: String? = nil
    ) async throws {
        let console = ConsoleServer(
            visitors: try ForwardedAccess(origin: origin, connection: connection), cluster: cluster)
        server = Self.server(host: host, port: port) { await console.answer($0) }
        let bound = try await server.start()
        address = "\(bound.host):\(bound.port)"
        self.origin = origin
        signInFile = nil
    }

    package func stop() async {
        signInFile?.delete()
        await server.shutdown()
    }

    private static func server(
        host: String, port: Int, handler: @escaping @Sendable (HTTPServer.Request) async -> HTTPServer.Response
    ) -> HTTPServer {
        HTTPServer(
            configuration: HTTPServer.Configuration(
                host: host, port: port, limits: HTTPServer.Limits(maximumBodyBytes: 1 << 16)), handler: handler)
    }
}
