import Synchronization
import Text

/// How requests authenticate; client certificates are part of the TLS settings.
public enum Credentials: Sendable, Hashable {
    case none
    case token(String)
    /// Read again at most once a minute, and when the server answers 401.
    case tokenFile(String)
    /// For a proxy in front of the API server; Kubernetes itself no longer supports it.
    case basic(user: String, password: String)
    /// A token or a client certificate, or both, from a plugin; used until shortly before it expires.
    case exec(ExecPlugin)
    /// Id-tokens of an identity provider, renewed when they expire.
    case oidc(OIDCAuthProvider)
}

extension Credentials {
    /// Whether requests contain a secret.
    var areSecret: Bool { self != .none }
}

extension Credentials: CustomStringConvertible, CustomDebugStringConvertible {
    /// Never the token.
    public var description: String {
        switch self {
        case .none: "no token"
        case .token: "a token"
        case .tokenFile(let path): "the token in \(path)"
        case .basic: "a user name and a password"
        case .exec(let plugin): "the credentials of \(plugin)"
        case .oidc(let provider): "the id-token of \(provider)"
        }
    }

    public var debugDescription: String { description }
}

/// The user that requests impersonate.
public struct Impersonation: Sendable, Hashable {
    /// For the requests of one task, in place of that of the client's configuration.
    @TaskLocal package static var current: Impersonation?

    public var user: String
    public var groups: [String]
    public var uid: String?
    /// More attributes of the user, such as `scopes`; a key has one value or more.
    public var extra: [String: [String]]

    public init(user: String, groups: [String] = [], uid: String? = nil, extra: [String: [String]] = [:]) {
        self.user = user
        self.groups = groups
        self.uid = uid
        self.extra = extra
    }
}

/// The token for the next request.
final class TokenSource: Sendable {
    private struct Cached {
        var token: String
        var readAt: ContinuousClock.Instant
    }

    static let lifetime = Duration.seconds(60)

    private let credentials: Credentials
    private let basic: String
    private let now: @Sendable () -> ContinuousClock.Instant
    // A mutex: it reads a clock, and once a minute a small local file.
    private let cached = Mutex<Cached?>(nil)

    init(_ credentials: Credentials, now: @escaping @Sendable () -> ContinuousClock.Instant = { .now }) {
        self.credentials = credentials
        self.now = now
        if case .basic(let user, let password) = credentials {
            basic = Base64.encode("\(user):\(password)".utf8)
        } else {
            basic = ""
        }
    }

    /// The scheme in the `Authorization` header.
    var scheme: RequestIdentity.Scheme {
        if case .basic = credentials { .basic } else { .bearer }
    }

    func token() throws(ConfigurationError) -> String? {
        switch credentials {
        case .none, .exec, .oidc: nil
        case .basic: basic
        case .token(let token): token
        case .tokenFile(let path): try token(in: path)
        }
    }

    /// Whether the file has another token than the refused one.
    func renew(refused token: String) -> Bool {
        guard case .tokenFile(let path) = credentials else { return false }
        let isOld = cached.withLock { cached in
            guard cached?.token == token else { return false }
            cached?.readAt = now() - Self.lifetime
            return true
        }
        guard isOld else { return true }
        do throws(ConfigurationError) {
            return try self.read(path, at: now()) != token
        } catch {
            // Neither the old nor a new token is usable: the next request reports the error of the file.
            cached.withLock { $0 = nil }
            return false
        }
    }

    private func token(in path: String) throws(ConfigurationError) -> String {
        let time = now()
        let known = cached.withLock { $0 }
        if let known, known.readAt + Self.lifetime > time { return known.token }
        let token: String
        do throws(ConfigurationError) {
            token = try read(path, at: time)
        } catch {
            // While a token is being replaced, the old one is still valid.
            guard let known else { throw error }
            cached.withLock { $0?.readAt = time }
            return known.token
        }
        return token
    }

    private func read(_ path: String, at time: ContinuousClock.Instant) throws(ConfigurationError) -> String {
        let token = try Self.read(path)
        cached.withLock { $0 = Cached(token: token, readAt: time) }
        return token
    }

    private static func read(_ path: String) throws(ConfigurationError) -> String {
        let bytes = try LocalFile.read(path, limit: 64 << 10)
        guard let text = String(validating: bytes, as: UTF8.self) else {
            throw ConfigurationError(source: path, message: "the token is not text")
        }
        let token = String(text.drop { $0.isWhitespace }.reversed().drop { $0.isWhitespace }.reversed())
        guard !token.isEmpty, token.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f }) else {
            throw ConfigurationError(
                source: path, message: "the file must contain one token and nothing else; replace it")
        }
        return token
    }
}
