import HTTPServer
import Synchronization

/// A console whose address is known only when its server listens.
final class LateConsole: Sendable {
    // A mutex: requests may come before the console.
    private let console = Mutex<ConsoleServer?>(nil)

    func begin(_ server: ConsoleServer) { console.withLock { $0 = server } }

    func answer(_ request: HTTPServer.Request) async -> HTTPServer.Response {
        guard let server = console.withLock({ $0 }) else { return .text(503, "The console is starting.\n") }
        return await server.answer(request)
    }
}
