extension HTTPServer {
    /// Where to listen, and the limits.
    public struct Configuration: Sendable {
        /// An address, or a name that resolves to one.
        public var host: String
        /// 0 chooses any free port; `start()` returns it.
        public var port: Int
        /// `nil` speaks plain HTTP.
        public var tls: TLS?
        public var limits: Limits
        /// Called with the address of each client that is refused because it speaks another protocol. It must not block.
        public var onOtherProtocol: (@Sendable (OtherProtocol, _ client: String) -> Void)?

        public init(host: String = "127.0.0.1", port: Int = 0, tls: TLS? = nil, limits: Limits = Limits()) {
            self.host = host
            self.port = port
            self.tls = tls
            self.limits = limits
        }
    }

    /// The server's certificate, for TLS 1.2 or later.
    public struct TLS: Sendable {
        /// PEM (leaf first, then its issuers) or one DER certificate.
        public var certificateChain: [UInt8]
        /// PEM or DER.
        public var privateKey: [UInt8]
        /// PEM or one DER certificate. If set, clients are asked for a certificate: one that these roots do not trust
        /// ends the handshake, and none is allowed.
        public var clientTrustRoots: [UInt8]?

        public init(certificateChain: [UInt8], privateKey: [UInt8], clientTrustRoots: [UInt8]? = nil) {
            self.certificateChain = certificateChain
            self.privateKey = privateKey
            self.clientTrustRoots = clientTrustRoots
        }
    }

    /// Limits of what one client can cost.
    public struct Limits: Sendable {
        /// Bytes of the target and all header fields; beyond this the answer is 431.
        public var maximumHeaderBytes: Int
        /// Bytes of a request's body; beyond this the answer is 413.
        public var maximumBodyBytes: Int
        /// Bytes of the bodies of all requests that are being received or answered; beyond this the answer is 503.
        public var maximumTotalBodyBytes = Int.max
        /// Concurrent connections; further ones are closed at once.
        public var maximumConnections: Int
        /// From a new connection to the end of its first request's header, including the TLS handshake.
        public var headerTimeout: Duration
        /// From a request's header to the end of its body; beyond this the answer is 408.
        public var bodyTimeout: Duration
        /// Between two requests of a connection, and without progress while a response is written.
        public var idleTimeout: Duration
        /// How long `shutdown()` waits for running requests.
        public var shutdownTimeout: Duration

        public init(
            maximumHeaderBytes: Int = 64 << 10, maximumBodyBytes: Int = 3 << 20, maximumConnections: Int = 10_000,
            headerTimeout: Duration = .seconds(10), bodyTimeout: Duration = .seconds(60),
            idleTimeout: Duration = .seconds(120), shutdownTimeout: Duration = .seconds(10)
        ) {
            self.maximumHeaderBytes = maximumHeaderBytes
            self.maximumBodyBytes = maximumBodyBytes
            self.maximumConnections = maximumConnections
            self.headerTimeout = headerTimeout
            self.bodyTimeout = bodyTimeout
            self.idleTimeout = idleTimeout
            self.shutdownTimeout = shutdownTimeout
        }
    }
}
