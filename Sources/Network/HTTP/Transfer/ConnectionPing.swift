import CCurl

/// Makes a server send something on an HTTP/2 connection.
///
/// When the last frame of a response overflows its transfer's buffer, libcurl 7.88 notices the end of the response only
/// when more bytes arrive on the connection. It cannot send a PING frame for a multi handle, so this sends `OPTIONS *`,
/// which has no effect (RFC 9110, 9.3.7) and which an API server answers before authentication.
enum ConnectionPing {
    /// How long an unfinished response is silent before the ping.
    static let delay = Duration.milliseconds(100)
    /// Half of the buffer, because the headers fill it too.
    private static let smallestBody = EasyHandle.bufferBytes / 2
    /// From 8.1 on, each stream has a queue instead of that buffer.
    private static let isLibraryAffected = (curl_version_info(CURLVERSION_FIRST)?.pointee.version_num ?? 0) < 0x080100

    static func mayBeNeeded(for transfer: Transfer) -> Bool {
        transfer.body.count >= smallestBody && transfer.head.version == .http2 && isLibraryAffected
    }

    /// Has the TLS settings of `order`, which select the connection, and none of its headers.
    static func order(for order: TransferOrder) -> TransferOrder {
        var request = HTTPRequest(method: "OPTIONS", url: order.request.url)
        request.tls = order.request.tls
        return TransferOrder(
            id: ~order.id, request: request, origin: order.origin, limits: HTTPTimeLimits(total: .seconds(10)),
            maximumBodyBytes: 0, recipient: .ping, begun: .now, cancellation: CancellationMark(), check: nil)
    }
}
