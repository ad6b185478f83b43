import HTTPServer
import KubeCore
import Logging
import Synchronization

/// Says why the spans of a client never arrive. Exporters try again and again, so it says so once a minute.
final class OtherProtocolLog: Sendable {
    private static let interval: Duration = .seconds(60)

    private let logger: Logger
    // A mutex: the threads of all connections use it.
    private let written: Mutex<[HTTPServer.OtherProtocol: Timestamp]> = Mutex([:])

    init(logger: Logger) { self.logger = logger }

    func report(_ other: HTTPServer.OtherProtocol, from client: String, at now: Timestamp) {
        let isDue = written.withLock { written in
            if let last = written[other], Duration.zero..<Self.interval ~= now - last { return false }
            written[other] = now
            return true
        }
        guard isDue else { return }
        let cause =
            switch other {
            case .http2: "uses gRPC or HTTP/2; set"
            case .tls: "uses TLS, as gRPC does by default; give it an http:// address and set"
            }
        logger.warning(
            "spans are being dropped because a client \(cause) OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf, or put an OpenTelemetry Collector in between",
            metadata: ["client": "\(client)"])
    }
}
