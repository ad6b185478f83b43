/// Why there is no answer, or only a part of it.
public struct HTTPError: Error, Sendable, Hashable {
    /// What went wrong.
    public enum Kind: Sendable, Hashable {
        /// The request itself cannot be sent.
        case invalidRequest
        case couldNotResolve
        case connectionRefused
        /// No connection, for another reason than a refusal.
        case connectionFailed
        case proxy
        case tls(TLSFailure)
        case timeout(Timeout)
        /// The caller's `HTTPSendCheck` refused the request, with the reason in `detail`.
        case heldBack
        /// The task was cancelled, or the reader cancelled the stream.
        case cancelled
        /// The reader of a stream was too slow for the buffer's limit.
        case streamOverflow(limit: Int)
        case bodyTooLarge(limit: Int)
        /// The body ended before its announced length.
        case truncated
        /// The connection ended before the answer.
        case connectionLost
        /// The other side violates the HTTP protocol.
        case protocolViolation
        /// The client was shut down.
        case shutDown
        /// The system provided no thread or memory.
        case outOfResources
    }

    /// Which part of TLS failed.
    public enum TLSFailure: Sendable, Hashable {
        case serverNotTrusted
        case clientCertificate
        case authorities
        case handshake
    }

    /// Which time limit passed.
    public enum Timeout: Sendable, Hashable {
        case connect, idle, total
    }

    public let kind: Kind
    /// The requested host and port.
    public let origin: String
    /// The message of libcurl or the system, bounded; may be empty.
    public let detail: String
    /// Whether the server may have received the request or a part of it.
    public let mayHaveBeenSent: Bool

    public init(_ kind: Kind, origin: String, detail: String = "", mayHaveBeenSent: Bool = false) {
        self.kind = kind
        self.origin = origin
        self.detail = String(detail.prefix(300))
        self.mayHaveBeenSent = mayHaveBeenSent
    }

    /// Whether the same request may succeed later, without any change.
    public var isTransient: Bool {
        switch kind {
        case .couldNotResolve, .connectionRefused, .connectionFailed, .proxy, .timeout, .truncated, .connectionLost,
            .protocolViolation, .streamOverflow, .outOfResources, .tls(.handshake):
            true
        case .invalidRequest, .tls, .heldBack, .cancelled, .bodyTooLarge, .shutDown:
            false
        }
    }

    /// Whether any request, even a non-idempotent one, may be sent again: the error may pass, and nothing was sent.
    public var isSafeToRetry: Bool { isTransient && !mayHaveBeenSent }

    /// One of a small fixed set of words, for metrics.
    public var label: String {
        switch kind {
        case .invalidRequest: "invalid_request"
        case .couldNotResolve: "resolve"
        case .connectionRefused: "refused"
        case .connectionFailed: "connect"
        case .proxy: "proxy"
        case .tls(.serverNotTrusted): "tls_untrusted"
        case .tls(.clientCertificate): "tls_client_certificate"
        case .tls(.authorities): "tls_authorities"
        case .tls(.handshake): "tls_handshake"
        case .timeout(.connect): "timeout_connect"
        case .timeout(.idle): "timeout_idle"
        case .timeout(.total): "timeout_total"
        case .heldBack: "held_back"
        case .cancelled: "cancelled"
        case .streamOverflow: "stream_overflow"
        case .bodyTooLarge: "body_too_large"
        case .truncated: "truncated"
        case .connectionLost: "connection_lost"
        case .protocolViolation: "protocol"
        case .shutDown: "shut_down"
        case .outOfResources: "resources"
        }
    }
}

extension HTTPError: CustomStringConvertible {
    public var description: String {
        switch kind {
        case .invalidRequest: "the request to \(origin) cannot be sent\(because)"
        case .couldNotResolve: "the host name of \(origin) cannot be resolved; check the name and the DNS\(words)"
        case .connectionRefused: "\(origin) refused the connection; check that the server runs and listens there"
        case .connectionFailed: "no connection to \(origin); check address, network and firewalls\(words)"
        case .proxy: "the proxy on the way to \(origin) failed; check the proxy URL and its exceptions\(words)"
        case .tls(.serverNotTrusted):
            "the certificate of \(origin) is not trusted; check the certificate authority and the server name\(words)"
        case .tls(.clientCertificate):
            "the client certificate or key for \(origin) cannot be used; both must be PEM and belong together\(words)"
        case .tls(.authorities):
            "the certificate authorities for \(origin) cannot be read; they must be PEM certificates\(words)"
        case .tls(.handshake): "no TLS connection with \(origin); check that the port speaks TLS 1.2 or later\(words)"
        case .timeout(.connect):
            "\(origin) did not accept a connection within the connect time limit; check the network"
        case .timeout(.idle): "\(origin) sent nothing within the idle time limit; the connection counts as dead"
        case .timeout(.total): "\(origin) did not answer within the total time limit; try again"
        case .heldBack: "the request to \(origin) was refused before it was sent\(because)"
        case .cancelled: "the request to \(origin) was cancelled"
        case .streamOverflow(let limit):
            "the stream from \(origin) was not read fast enough and exceeded its buffer of \(limit) bytes; start it again"
        case .bodyTooLarge(let limit):
            "the answer of \(origin) is larger than \(limit) bytes; request less data at a time"
        case .truncated: "the answer of \(origin) ended prematurely; try again\(words)"
        case .connectionLost: "the connection to \(origin) was lost before an answer came; \(outcome)\(words)"
        case .protocolViolation: "\(origin) violates the HTTP protocol; check which program listens there\(words)"
        case .shutDown: "the HTTP client was shut down before \(origin) answered"
        case .outOfResources: "the system has no thread or memory for the request to \(origin); try again later"
        }
    }

    private var because: String { detail.isEmpty ? "" : ": \(detail)" }
    private var words: String { detail.isEmpty ? "" : " (\(detail))" }
    private var outcome: String {
        mayHaveBeenSent ? "it may or may not have been executed" : "it was not sent"
    }
}
