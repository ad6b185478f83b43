import AWS
import HTTP
import Text

/// What a query carries besides its text: who asks, and for which tenant.
package struct PrometheusSignIn: Sendable {
    /// Called for each query, so that a replaced secret takes effect at once. Its errors are reported unchanged.
    package typealias Secret = @Sendable () throws -> String

    package enum Identity: Sendable {
        case bearer(Secret)
        case basic(user: String, password: Secret)
        /// For Amazon Managed Service for Prometheus.
        case signature(CredentialSource, region: String, now: @Sendable () -> Int64)
    }

    package var identity: Identity?
    /// Not secret, such as `X-Scope-OrgID`.
    package var headers: HTTPHeaders = [:]
    package var secretHeaders: [String: Secret] = [:]
    /// Whether secrets may go to another machine without TLS.
    package var allowsHTTP: Bool = false

    package init(identity: Identity? = nil) { self.identity = identity }

    /// Why no query can be sent to the address; nil if one can.
    package func problem(at address: PrometheusAddress) -> String? {
        var seen: Set<String> = identity == nil ? [] : ["authorization"]
        for name in headers.map(\.name) + secretHeaders.keys.sorted() {
            guard !name.isEmpty, PercentEncoding.encode(name, except: "-_") == name else {
                return "the name of a header for Prometheus is not valid; write it as in X-Scope-OrgID"
            }
            guard !Self.ownHeaders.contains(name.lowercased()), seen.insert(name.lowercased()).inserted else {
                return "the header \(name) for Prometheus would be sent twice; leave it out"
            }
        }
        if let header = headers.first(where: { !Self.isValue($0.value) }) {
            return "the header \(header.name) for Prometheus has no valid value; write one line of ASCII"
        }
        if case .basic(let user, _)? = identity, user.isEmpty || user.utf8.contains(where: { $0 < 0x20 || $0 == 0x3A })
        {
            return "the user for Prometheus is not valid; write a name without a colon"
        }
        guard identity == nil && secretHeaders.isEmpty || address.scheme == "https" || address.isLocal || allowsHTTP
        else {
            return
                "credentials are sent to Prometheus only over TLS; write its address with https, or give --prometheus-allow-http"
        }
        return nil
    }

    /// Adds the headers to a complete request.
    ///
    /// - Returns: the secrets in it, which no error may repeat.
    func sign(_ request: inout HTTPRequest, for address: PrometheusAddress) async throws(PrometheusError) -> [String] {
        if let problem = problem(at: address) { throw PrometheusError(.configuration, problem) }
        for header in headers { request.headers.add(header.name, header.value) }
        var secrets: [String] = []
        for (name, secret) in secretHeaders {
            let value = try Self.read(secret, as: "header \(name)", form: "one line of ASCII", isValid: Self.isValue)
            request.headers.add(name, value)
            // A server may repeat only the part after a scheme.
            secrets += [value] + value.split(separator: " ").dropFirst().map(String.init)
        }
        switch identity {
        case nil:
            return secrets
        case .bearer(let secret)?:
            let token = try Self.read(secret, as: "token", form: "one line without spaces") {
                Self.isValue($0) && !$0.utf8.contains(0x20)
            }
            request.headers.add("Authorization", "Bearer \(token)")
            return secrets + [token]
        case .basic(let user, let secret)?:
            let password = try Self.read(secret, as: "password", form: "one line") {
                !$0.isEmpty && $0.utf8.allSatisfy { $0 >= 0x20 }
            }
            let pair = Base64.encode("\(user):\(password)".utf8)
            request.headers.add("Authorization", "Basic \(pair)")
            return secrets + [password, pair]
        case .signature(let source, let region, let now)?:
            let credentials: AWSCredentials
            do throws(AWSError) {
                credentials = try await source.credentials(at: now())
            } catch {
                throw PrometheusError(.configuration, "there are no keys for Prometheus, because \(error)")
            }
            guard let target = AWSEndpoint(request.url) else {
                throw PrometheusError(.configuration, "the address of Prometheus cannot be signed; check its host")
            }
            request.headers = RequestSigner(credentials: credentials, region: region, service: "aps").sign(
                request.method, host: target.host, path: target.path,
                headers: request.headers.map { ($0.name, $0.value) },
                body: request.body ?? [], at: now())
            return secrets + credentials.secrets
        }
    }

    /// Call it when the server refuses the credentials.
    func doubt() async {
        if case .signature(let source, _, _)? = identity { await source.doubt() }
    }

    /// What to do when the server refuses a query's credentials.
    var advice: String {
        switch identity {
        case .bearer?: "check the file of its token"
        case .basic?: "check the user and the file of the password"
        case .signature?: "check the region, and that the role may do aps:QueryMetrics"
        case nil where headers.isEmpty && secretHeaders.isEmpty:
            "none were sent, so give it a token, a user and password, or a header such as X-Scope-OrgID"
        case nil: "check the headers, and whether it needs a token or a password, too"
        }
    }

    private static let ownHeaders: Set<String> = [
        "host", "accept", "accept-encoding", "content-type", "content-length", "transfer-encoding", "connection",
        "user-agent", "x-amz-date", "x-amz-content-sha256", "x-amz-security-token",
    ]

    private static func isValue(_ text: String) -> Bool {
        !text.isEmpty && text.utf8.count <= 16 << 10 && text.utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7f }
    }

    private static func read(
        _ secret: Secret, as name: String, form: String, isValid: (String) -> Bool
    ) throws(PrometheusError) -> String {
        let text: String
        do {
            text = try secret()
        } catch {
            throw PrometheusError(.configuration, "the \(name) for Prometheus cannot be used: \(error)")
        }
        guard isValid(text) else { throw PrometheusError(.configuration, "the \(name) for Prometheus must be \(form)") }
        return text
    }
}
