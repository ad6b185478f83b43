import Cryptography
import HTTPServer
import InterlockClient
import KubeClient
import Text

/// Who may use a console in a cluster: people whom a proxy has signed in, with their own Kubernetes tokens.
///
/// The console has no rights of its own, and keeps nothing of one person for another.
struct ForwardedAccess: ConsoleVisitors {
    /// As in `https://interlock.example.com`, which the browser shows.
    let origin: String
    private let connection: APIClient.Configuration

    init(origin: String, connection: APIClient.Configuration) throws {
        guard origin.hasPrefix("https://") || origin.hasPrefix("http://"), !origin.dropFirst(8).contains("/") else {
            throw ClientError(.invalid, "--url must be a URL without a path, such as https://interlock.example.com")
        }
        self.origin = origin
        self.connection = connection
    }

    private var host: Substring { origin.drop { $0 != ":" }.dropFirst(3) }

    /// The visitor's token is the secret: no other site knows it, and every replica of the console does.
    func formToken(for request: HTTPServer.Request) -> String {
        let secret = Array(Self.tokens(in: request).map(\.value).joined(separator: "\n").utf8)
        return Hexadecimal.text(AuthenticationCode.sha256(Array("form of \(origin)".utf8), secret: secret))
    }

    func problem(with request: HTTPServer.Request, _ form: [String: String]) -> (status: Int, message: String)? {
        guard request.headers["Host"].map({ $0 == host }) == true else {
            return (
                421,
                "This console is not served at this address. The proxy must forward the Host header that matches --url."
            )
        }
        guard !Self.tokens(in: request).isEmpty else {
            return (401, "You are not signed in. The proxy in front of the console must forward your Kubernetes token.")
        }
        guard request.method == "POST" else { return nil }
        guard request.headers["Origin"] == origin else {
            return (403, "This form did not come from this console. Reload the page and try again.")
        }
        guard form["token"] == formToken(for: request) else {
            return (403, "Nothing was changed, because your sign-in was renewed after this form was loaded. Try again.")
        }
        return nil
    }

    func withSession<Result>(of request: HTTPServer.Request, _ body: (ClusterSession) async throws -> Result)
        async throws
        -> Result
    {
        let tokens = Self.tokens(in: request)
        do {
            let token = try await accepted(among: tokens.map(\.value))
            return try await ClusterSession.connected(by: connection.acting(with: token), body)
        } catch  where ClientError(error).kind == .unauthenticated {
            throw ClientError(
                .unauthenticated,
                """
                The API server refused the token in \(tokens.map(\.header).joined(separator: " and the one in ")). \
                Sign in again. If that does not help, the proxy is forwarding the wrong token: OIDC needs the ID token \
                (--pass-authorization-header of oauth2-proxy), and GKE the access token (--pass-access-token).
                """)
        }
    }

    /// The first token that the API server accepts, or else the last. It is chosen in advance, so that the action of a
    /// form never runs twice.
    private func accepted(among tokens: [String]) async throws -> String {
        for token in tokens.dropLast() {
            do {
                _ = try await ClusterSession.connected(by: connection.acting(with: token)) { try await $0.caller() }
                return token
            } catch  where ClientError(error).kind == .unauthenticated {
                continue
            }
        }
        return tokens.last ?? ""
    }

    /// A proxy can forward the ID token and the access token of one sign-in, and clusters differ in which they accept.
    private static func tokens(in request: HTTPServer.Request) -> [(header: String, value: String)] {
        let forwarded = "X-Forwarded-Access-Token"
        return [("Authorization", request.bearerToken ?? ""), (forwarded, request.headers[forwarded] ?? "")]
            .filter { !$0.1.isEmpty }
    }
}

extension HTTPServer.Request {
    /// Each as `name=value`.
    var cookies: [Substring] {
        (headers["Cookie"] ?? "").split(separator: ";").map { $0.drop { $0 == " " } }
    }
}
