import CCurl

/// One transfer: its libcurl handle, the received data, and its time limits.
///
/// Lives on the loop's thread. libcurl's callbacks only record what arrived; the loop handles it after libcurl has
/// returned.
final class Transfer {
    let order: TransferOrder
    var easy: EasyHandle
    private(set) var head = ResponseHead()
    private(set) var body: [UInt8] = []
    /// Why a callback stopped the transfer.
    private(set) var stop: HTTPError.Kind?
    private var stopDetail = ""
    /// How often the request was started on a connection.
    private(set) var attempts = 0
    /// How long the transfer may be silent; can change during a stream.
    var idleLimit: Duration?
    /// Whether data has arrived since the loop's last check.
    var hasReceived = false
    /// When to send a `ConnectionPing`, unless more data arrives.
    var pingTime: ContinuousClock.Instant?
    /// For the cancellation of a stream by its reader.
    private var loop: TransferLoop?
    private var isStreamStarted = false
    private var isVersionTaken = false
    private var proxyURL = ""
    private var lastProgress: ContinuousClock.Instant
    private var uploaded: Int64 = 0
    private var fields: UnsafeMutablePointer<curl_slist>?
    private var connectTo: UnsafeMutablePointer<curl_slist>?
    private let errorText: UnsafeMutablePointer<CChar>

    init(order: TransferOrder, easy: EasyHandle) {
        self.order = order
        self.easy = easy
        idleLimit = order.limits.idle
        lastProgress = .now
        errorText = .allocate(capacity: il_error_size)
        errorText.initialize(repeating: 0, count: il_error_size)
    }

    /// The handle must already be removed from the multi handle.
    deinit {
        curl_easy_cleanup(easy.pointer)
        curl_slist_free_all(fields)
        curl_slist_free_all(connectTo)
        errorText.deallocate()
    }

    /// Sets all options of the request.
    ///
    /// - Returns: the error of an option that cannot be set.
    func prepare(_ loop: TransferLoop) -> HTTPError? {
        self.loop = loop
        var configuration = loop.configuration
        if let tls = order.request.tls { configuration.tls = tls }
        let proxy = loop.proxy.url(for: order.origin)
        proxyURL = proxy
        easy.set(CURLOPT_ERRORBUFFER, UnsafeMutableRawPointer(errorText))
        easy.setConnection(configuration, proxy: proxy, origin: order.origin, limits: order.limits)
        easy.setMessage(order.request, isStream: isStream)
        if case .ping = order.recipient { easy.set(CURLOPT_REQUEST_TARGET, "*") }
        if loop.isPaced { easy.set(CURLOPT_HTTP_VERSION, il_http_version_1_1) }
        guard setURL(serverName: configuration.tls.serverName) else {
            return HTTPError(
                .invalidRequest, origin: order.origin.description, detail: "the TLS server name is not a host name")
        }
        for line in order.request.fieldLines(configuration, origin: order.origin) {
            guard let longer = curl_slist_append(fields, line) else {
                return HTTPError(.outOfResources, origin: order.origin.description)
            }
            fields = longer
        }
        easy.set(CURLOPT_HTTPHEADER, fields)
        setCallbacks()
        guard let refusal = easy.refusal else { return nil }
        return HTTPError(
            curlCode: refusal.code, origin: order.origin,
            detail: "option \(refusal.option.rawValue): \(String(cString: curl_easy_strerror(refusal.code)))")
    }

    private var isStream: Bool {
        if case .stream = order.recipient { true } else { false }
    }

    /// For another TLS server name, the URL gets that host, and `CURLOPT_CONNECT_TO` leads the connection to the
    /// original one.
    private func setURL(serverName: String?) -> Bool {
        guard let serverName, order.origin.isSecure else {
            easy.set(CURLOPT_URL, order.request.url)
            return true
        }
        guard let url = order.origin.url(order.request.url, host: serverName) else { return false }
        let (host, port) = (order.origin.host, order.origin.port)
        connectTo = curl_slist_append(nil, "\(serverName):\(port):\(host):\(port)")
        easy.set(CURLOPT_URL, url)
        easy.set(CURLOPT_CONNECT_TO, connectTo)
        return connectTo != nil
    }

    private func setCallbacks() {
        // Unretained: the loop keeps the transfer while its handle is added.
        let context = Unmanaged.passUnretained(self).toOpaque()
        easy.set(CURLOPT_HEADERDATA, context)
        easy.set(CURLOPT_HEADERFUNCTION) { data, size, count, context in
            Transfer.receive(data, size &* count, context) { $0.takeHead($1) }
        }
        easy.set(CURLOPT_WRITEDATA, context)
        easy.set(CURLOPT_WRITEFUNCTION) { data, size, count, context in
            Transfer.receive(data, size &* count, context) { $0.takeBody($1) }
        }
        easy.set(CURLOPT_PREREQDATA, context)
        easy.set { context, _, _, _, _ in
            guard let context else { return il_prerequest_abort }
            let transfer = Unmanaged<Transfer>.fromOpaque(context).takeUnretainedValue()
            return transfer.mayBegin() ? il_prerequest_proceed : il_prerequest_abort
        }
    }

    private static func receive(
        _ data: UnsafeMutablePointer<CChar>?, _ count: Int, _ context: UnsafeMutableRawPointer?,
        _ take: (Transfer, UnsafeRawBufferPointer) -> Bool
    ) -> Int {
        guard count > 0, let data, let context else { return 0 }
        let transfer = Unmanaged<Transfer>.fromOpaque(context).takeUnretainedValue()
        transfer.hasReceived = true
        // Any other number than the count makes libcurl end the transfer.
        let isTaken = take(transfer, UnsafeRawBufferPointer(start: data, count: count))
        // Afterwards, because a paced stream may have waited for its reader, which is no silence of the server.
        transfer.lastProgress = .now
        return isTaken ? count : 0
    }

    /// libcurl starts again by itself if a reused connection is dead. A request that must not be sent twice ends here
    /// instead.
    private func mayBegin() -> Bool {
        lastProgress = .now
        guard attempts == 0 || order.request.isIdempotent else {
            stop = .connectionLost
            return false
        }
        if let refusal = order.check?() {
            stop = .heldBack
            stopDetail = refusal
            return false
        }
        attempts += 1
        return true
    }

    private func takeHead(_ line: UnsafeRawBufferPointer) -> Bool {
        if head.append(line: Array(line)) { return true }
        stop = .protocolViolation
        return false
    }

    private func takeBody(_ bytes: UnsafeRawBufferPointer) -> Bool {
        switch order.recipient {
        case .ping: return true
        case .unary:
            guard bytes.count <= order.maximumBodyBytes - body.count else {
                stop = .bodyTooLarge(limit: order.maximumBodyBytes)
                return false
            }
            body.append(contentsOf: bytes)
            return true
        case .stream(_, let buffer):
            // The buffer may wait for a reader, which must have the stream by then.
            if buffer.waitsForRoom { startStream() }
            switch buffer.append(bytes) {
            case .taken: return true
            case .full: stop = .streamOverflow(limit: buffer.limit)
            case .ended: stop = .cancelled
            }
            return false
        }
    }

    func takeReceived() -> [UInt8] {
        defer { body = [] }
        return body
    }

    /// Returns the stream to its caller, once its head has arrived.
    ///
    /// Can be called from inside libcurl: resuming a task only schedules it.
    func startStream() {
        guard case .stream(let continuation, let buffer) = order.recipient, head.isComplete, !isStreamStarted, let loop
        else { return }
        isStreamStarted = true
        continuation.resume(
            returning: .success(
                HTTPResponseStream(
                    head: head, origin: order.origin.description, buffer: buffer,
                    transfer: TransferReference(id: order.id, loop: loop))))
    }

    /// The protocol version of a stream's head; only the first call returns it.
    func takeVersion() -> HTTPVersion? {
        guard head.isComplete, !isVersionTaken else { return nil }
        isVersionTaken = true
        return head.version
    }

    var hasStreamBegun: Bool { isStreamStarted }
}

extension Transfer {
    /// The limit that has passed, or else when to check again.
    func check(now: ContinuousClock.Instant) -> HTTPTimeLimits.Check {
        if let idleLimit, attempts > 0, lastProgress + idleLimit <= now { noteUpload(now) }
        var limits = order.limits
        limits.idle = idleLimit
        return limits.check(
            now: now, begun: order.begun, lastProgress: attempts > 0 ? lastProgress : nil,
            isTotalLimited: !(isStream && isStreamStarted))
    }

    /// Uploads have no callback, so the sent bytes are read when they matter.
    private func noteUpload(_ now: ContinuousClock.Instant) {
        let sent = easy.offset(CURLINFO_SIZE_UPLOAD_T)
        if sent != uploaded {
            uploaded = sent
            lastProgress = now
        }
    }

    /// Maps libcurl's result to an error; nil for success.
    func failure(_ code: CURLcode) -> HTTPError? {
        var detail = String(cString: errorText)
        // libcurl quotes an invalid proxy URL, with its credentials.
        if !proxyURL.isEmpty, detail.contains(proxyURL) { detail = "the proxy URL cannot be used" }
        let wasBegun = attempts > 0
        if let stop {
            return HTTPError(
                stop, origin: order.origin.description, detail: stopDetail, mayHaveBeenSent: wasBegun)
        }
        guard code != CURLE_OK else {
            if head.isComplete { return nil }
            // libcurl treats an end within the head as an answer without a body.
            return HTTPError(.connectionLost, origin: order.origin.description, mayHaveBeenSent: wasBegun)
        }
        if isRefusal(code) { return nil }
        // libcurl reports a proxy that refuses to connect as a failed receive; its status code shows the reason.
        if !wasBegun, easy.long(CURLINFO_HTTP_CONNECTCODE) >= 300 {
            return HTTPError(.proxy, origin: order.origin.description, detail: detail)
        }
        // An error of an https:// proxy's certificate; the server's own certificate was not received yet.
        if code == CURLE_PEER_FAILED_VERIFICATION, easy.long(CURLINFO_PROXY_SSL_VERIFYRESULT) != 0 {
            return HTTPError(.proxy, origin: order.origin.description, detail: detail)
        }
        return HTTPError(
            curlCode: code, origin: order.origin, systemError: Int32(truncatingIfNeeded: easy.long(CURLINFO_OS_ERRNO)),
            detail: detail, mayHaveBeenSent: wasBegun, hasAnswerBegun: head.isComplete)
    }

    /// Whether only the body of an error is missing, so that its status still counts.
    ///
    /// API servers send GOAWAY after a 401; libcurl 7.88 then often drops the body that follows it.
    private func isRefusal(_ code: CURLcode) -> Bool {
        code == CURLE_PARTIAL_FILE && head.isComplete && head.version == .http2 && head.status >= 400
    }

    func error(_ kind: HTTPError.Kind) -> HTTPError {
        HTTPError(kind, origin: order.origin.description, mayHaveBeenSent: attempts > 0)
    }
}
