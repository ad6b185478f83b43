import NIOCore
import NIOHTTP1
import TLS

/// The channel handlers between a socket and its `ConnectionHandler`.
struct ConnectionPipeline: Sendable {
    private let tls: TLSContext?
    private let limits: HTTPServer.Limits
    private let budget: BodyBudget
    private let onOtherProtocol: (@Sendable (HTTPServer.OtherProtocol, String) -> Void)?
    private let handler: @Sendable (HTTPServer.Request) async -> HTTPServer.Response

    init(
        configuration: HTTPServer.Configuration,
        handler: @escaping @Sendable (HTTPServer.Request) async -> HTTPServer.Response
    ) throws(HTTPServerError) {
        tls = if let tls = configuration.tls { try TLSContext.of(tls) } else { nil }
        limits = configuration.limits
        budget = BodyBudget(limit: limits.maximumTotalBodyBytes)
        onOtherProtocol = configuration.onOtherProtocol
        self.handler = handler
    }

    func configure(_ channel: any Channel, among connections: ConnectionRegistry) throws {
        let pipeline = channel.pipeline.syncOperations
        if let tls { try pipeline.addHandler(TLSHandler(tls)) }
        if let onOtherProtocol { try pipeline.addHandler(OpeningWatcher(report: onOtherProtocol)) }

        // The response writer sets the framing, because it knows the request's method and version.
        var encoding = HTTPResponseEncoder.Configuration()
        encoding.automaticallySetFramingHeaders = false
        var decoding = NIOHTTPDecoderLimitConfiguration()
        decoding.maxHeaderFieldSize = limits.maximumHeaderBytes
        decoding.maxHeaderListSize = limits.maximumHeaderBytes
        try pipeline.configureHTTPServerPipeline(
            withErrorHandling: false, withEncoderConfiguration: encoding, withDecoderLimitConfiguration: decoding)

        let isTLS = tls != nil
        try pipeline.addHandler(
            ConnectionHandler(
                limits: limits, budget: budget, connections: connections,
                peerCertificate: { context in isTLS ? Self.peerCertificate(context) : nil },
                handler: handler))
    }

    private static func peerCertificate(_ context: ChannelHandlerContext) -> [UInt8]? {
        // Without such a handler there is no certificate.
        (try? context.pipeline.syncOperations.handler(type: TLSHandler.self))?.peerCertificate
    }
}

extension TLSContext {
    fileprivate static func of(_ tls: HTTPServer.TLS) throws(HTTPServerError) -> TLSContext {
        do throws(TLSError) {
            return try .server(
                certificateChain: tls.certificateChain, privateKey: tls.privateKey,
                clientTrustRoots: tls.clientTrustRoots)
        } catch {
            throw .badTLS(error.part, reason: error.reason)
        }
    }
}
