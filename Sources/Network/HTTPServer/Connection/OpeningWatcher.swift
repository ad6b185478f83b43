import NIOCore

extension HTTPServer {
    /// What a client spoke instead of plain HTTP/1.1.
    public enum OtherProtocol: Sendable, Hashable, CaseIterable {
        /// Without asking first, as gRPC does.
        case http2
        /// On a port without a certificate.
        case tls

        fileprivate var opening: [UInt8] {
            switch self {
            case .http2: Array("PRI * HTTP/2.0".utf8)
            case .tls: [0x16, 0x03]
            }
        }
    }
}

/// Recognises another protocol by the first bytes of a connection, and passes all bytes on.
///
/// The parser of HTTP refuses these bytes as it does any others, and does not say what they were.
final class OpeningWatcher: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private static let longest: Int = HTTPServer.OtherProtocol.allCases.map(\.opening.count).max() ?? 0

    private let report: @Sendable (HTTPServer.OtherProtocol, String) -> Void
    private var opening: [UInt8] = []
    private var isReported: Bool = false

    init(report: @escaping @Sendable (HTTPServer.OtherProtocol, String) -> Void) { self.report = report }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if !isReported, opening.count < Self.longest {
            opening += unwrapInboundIn(data).readableBytesView.prefix(Self.longest - opening.count)
            if let other = HTTPServer.OtherProtocol.allCases.first(where: { opening.starts(with: $0.opening) }) {
                isReported = true
                report(other, context.remoteAddress?.ipAddress ?? "")
            }
        }
        context.fireChannelRead(data)
    }
}
