import HTTP
import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// Sends a message once. Does not follow redirects or read the receiver's text.
final class EscalationSender: Sendable {
    static let maximumFileBytes = 64 << 10

    private let configuration: EscalationConfiguration
    private let clients: [String: HTTPClient]

    init(_ configuration: EscalationConfiguration) {
        self.configuration = configuration
        var clients: [String: HTTPClient] = [:]
        for scheme in ["http", "https"] {
            clients[scheme] = HTTPClient(
                configuration: .init(
                    tls: HTTPClientTLS(authorities: configuration.authorities.map { .file($0) }),
                    proxy: HTTPProxy(environment: configuration.environment, scheme: scheme),
                    limits: HTTPTimeLimits(connect: .seconds(5), idle: .seconds(15), total: .seconds(15))))
        }
        self.clients = clients
    }

    /// - Returns: the result, and the receiver's host and port if they are known.
    func send(
        _ escalation: EscalationMessage, to destination: EscalationDestination, at now: Timestamp
    ) async -> (answer: EscalationAnswer, host: String?) {
        let url: EscalationURL
        var request: HTTPRequest
        do {
            url = try self.url(of: destination)
            request = try self.request(escalation, format: destination.format, url: url, at: now)
        } catch let error as EscalationURL.Invalid {
            return (.unusable(error.message), nil)
        } catch let error as EscalationSecrets.Invalid {
            return (.unusable("cannot use the file of --escalation-secret-file: \(error.message)"), nil)
        } catch {
            return (.unusable("\(error)"), nil)
        }
        // Receivers recognize a repeated message by its id.
        request.isIdempotent = true
        guard let client = clients[url.scheme] else {
            return (.unusable("the webhook's URL has an unsupported scheme"), url.host)
        }
        do throws(HTTPError) {
            let response = try await client.stream(request)
            // The body may be large, and must not get into a log.
            response.cancel()
            let wait = EscalationAnswer.retryAfter(response.headers["Retry-After"], now: now)
            return (.status(response.status, retryAfter: wait), url.host)
        } catch {
            return (.unanswered(error.label), url.host)
        }
    }

    func shutdown() async {
        for client in clients.values { await client.shutdown() }
    }

    private func url(of destination: EscalationDestination) throws -> EscalationURL {
        switch destination.source {
        case .url(let text):
            return try EscalationURL(text, allowsHTTP: configuration.allowsHTTP)
        case .file(let name):
            guard let folder = configuration.folder else {
                throw EscalationURL.Invalid(
                    message:
                        "the policy reads the webhook's URL from a file; start the controller with --escalation-dir"
                )
            }
            // The schema checks this, too, but an old policy may have been stored before.
            guard Self.isFileName(name) else {
                throw EscalationURL.Invalid(message: "urlFrom.file must be a file name without a directory")
            }
            let bytes = try LocalFile.read("\(folder)/\(name)", limit: Self.maximumFileBytes)
            let lines = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
            guard lines.count == 1, let line = lines.first else {
                throw EscalationURL.Invalid(
                    message: "the file \(name) of --escalation-dir must contain one line with the URL")
            }
            return try EscalationURL(String(line), allowsHTTP: configuration.allowsHTTP)
        }
    }

    private func request(
        _ escalation: EscalationMessage, format: MessageFormat, url: EscalationURL, at now: Timestamp
    ) throws -> HTTPRequest {
        var escalation = escalation
        escalation.link = configuration.console?.link(to: escalation.object, plan: escalation.plan)
        let body = escalation.body(in: format).bytes()
        var headers: HTTPHeaders = ["Content-Type": "application/json", "User-Agent": "interlock"]
        if let file = configuration.secretFile {
            // Read for each message, so that a new secret is used without a restart.
            let text = String(decoding: try LocalFile.read(file, limit: Self.maximumFileBytes), as: UTF8.self)
            for field in try EscalationSecrets(text).headers(id: escalation.id, at: now, body: body) {
                headers.add(field.name, field.value)
            }
        } else if format == .interlock {
            throw EscalationURL.Invalid(
                message:
                    "notifications in the Interlock format must be signed; start the controller with --escalation-secret-file"
            )
        }
        return HTTPRequest(method: "POST", url: url.text, headers: headers, body: body)
    }

    /// Rejects paths to other folders, and the links of a mounted Secret, which begin with two full stops.
    static func isFileName(_ name: String) -> Bool {
        (1...253).contains(name.utf8.count) && !name.hasPrefix(".")
            && name.utf8.allSatisfy { byte in
                switch byte {
                case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                    UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "."), UInt8(ascii: "-"), UInt8(ascii: "_"):
                    true
                default: false
                }
            }
    }
}
