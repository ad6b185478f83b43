import Cryptography
import HTTPServer
import InterlockClient
import Synchronization
import Text

/// Who may use the console on this machine: the browser that posts a code, which works once.
///
/// Other users of the machine can reach the port, and pages of other sites can send requests to it. The browser gets a cookie
/// under a host name that only this console has, because cookies are shared between all ports of `localhost`.
final class ConsoleAccess: ConsoleVisitors {
    static let cookie = "interlock"

    /// As in the address that the browser shows.
    let host: String
    private let formToken: String
    private let cookieValue: String
    private let session: ClusterSession
    private let code: Mutex<String?>

    /// - Parameters:
    ///   - name: the first part of the host name.
    ///   - random: texts that nobody can guess.
    init(_ session: ClusterSession, name: String, port: Int, random: () -> String = ConsoleAccess.secret) {
        self.session = session
        host = "\(name).localhost:\(port)"
        (cookieValue, formToken) = (random(), random())
        code = Mutex(random())
    }

    /// 256 bits of the system's generator.
    static func secret() -> String {
        (0..<4).map { _ in Hexadecimal.text(UInt64.random(in: .min ... .max), width: 16) }.joined()
    }

    var origin: String { "http://\(host)" }

    /// Nil after it was used.
    var unusedCode: String? { code.withLock { $0 } }

    /// The cookie for a browser that sends the code, which then works no more.
    func open(with given: String) -> String? {
        code.withLock { code in
            guard let wanted = code, Self.isSame(given, wanted) else { return nil }
            code = nil
            return "\(Self.cookie)=\(cookieValue); HttpOnly; SameSite=Strict; Path=/"
        }
    }

    func formToken(for request: HTTPServer.Request) -> String { formToken }

    func withSession<Result>(
        of request: HTTPServer.Request, _ body: (ClusterSession) async throws -> Result
    ) async throws -> Result { try await body(session) }

    /// Only the browser that posted the code may use the console.
    func problem(with request: HTTPServer.Request, _ form: [String: String]) -> (status: Int, message: String)? {
        guard request.headers["Host"] == host else {
            return (421, "This console is not served at this address. Use the address that interlock console printed.")
        }
        guard request.cookies.contains(where: { Self.isSame(String($0), "\(Self.cookie)=\(cookieValue)") }) else {
            return (
                401,
                "This browser is not signed in. Restart interlock console and open the sign-in file that it prints."
            )
        }
        guard request.method == "POST" else { return nil }
        guard request.headers["Origin"] == origin, Self.isSame(form["token"] ?? "", formToken) else {
            return (403, "This form did not come from this console. Reload the page and try again.")
        }
        return nil
    }

    /// Compares digests, so that the time of an answer says nothing about the secret.
    private static func isSame(_ given: String, _ secret: String) -> Bool {
        Digest.sha256(given.utf8) == Digest.sha256(secret.utf8)
    }
}
