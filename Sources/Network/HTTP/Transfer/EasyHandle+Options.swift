import CCurl

extension EasyHandle {
    /// Twice the size of a TLS record. From 64 KiB on, freeing the buffer makes the allocator trim its memory after each
    /// request.
    static let bufferBytes = 32 << 10

    /// Sets how to reach the host.
    ///
    /// - Parameter proxy: empty for a direct connection.
    mutating func setConnection(
        _ configuration: HTTPClient.Configuration, proxy: String, origin: HTTPOrigin, limits: HTTPTimeLimits
    ) {
        // Otherwise time limits of name resolution raise SIGALRM in the process.
        set(CURLOPT_NOSIGNAL, true)
        set(CURLOPT_PROTOCOLS_STR, "https,http")
        set(CURLOPT_FOLLOWLOCATION, false)
        set(CURLOPT_CONNECTTIMEOUT_MS, limits.connect.wholeMilliseconds)
        set(CURLOPT_TCP_NODELAY, true)
        set(CURLOPT_TCP_KEEPALIVE, true)
        set(CURLOPT_TCP_KEEPIDLE, 30)
        set(CURLOPT_TCP_KEEPINTVL, 15)
        set(CURLOPT_DNS_CACHE_TIMEOUT, 30)
        set(CURLOPT_MAXAGE_CONN, 90)
        set(CURLOPT_BUFFERSIZE, Self.bufferBytes)
        // Cleartext HTTP/2 breaks on connection reuse in 7.88 (curl #10634), so only TLS connections use it.
        set(CURLOPT_HTTP_VERSION, origin.isSecure ? il_http_version_2_over_tls : il_http_version_1_1)
        set(CURLOPT_PIPEWAIT, origin.isSecure)
        // Empty strings prevent libcurl from reading the process environment.
        set(CURLOPT_PROXY, proxy)
        set(CURLOPT_NOPROXY, "")
        set(CURLOPT_SUPPRESS_CONNECT_HEADERS, true)
        if origin.isSecure { setTLS(configuration.tls) }
    }

    private mutating func setTLS(_ tls: HTTPClientTLS) {
        set(CURLOPT_SSLVERSION, il_tls_version_1_2_or_later)
        set(CURLOPT_SSL_VERIFYPEER, tls.verifiesServer)
        set(CURLOPT_SSL_VERIFYHOST, tls.verifiesServer ? 2 : 0)
        if tls.authorities != nil {
            // Distributions build in a folder of public authorities, which libcurl would trust in addition to the given
            // ones.
            set(CURLOPT_CAPATH, String?.none)
            // From 7.87 on, libcurl caches authorities for a day, and would ignore a replaced file.
            record(il_easy_forget_authorities(pointer))
            set(tls.authorities, file: CURLOPT_CAINFO, blob: CURLOPT_CAINFO_BLOB)
        }
        set(tls.certificate, file: CURLOPT_SSLCERT, blob: CURLOPT_SSLCERT_BLOB)
        // Otherwise OpenSSL would ask at the terminal for the passphrase of an encrypted key.
        if tls.privateKey != nil { set(CURLOPT_KEYPASSWD, "") }
        set(tls.privateKey, file: CURLOPT_SSLKEY, blob: CURLOPT_SSLKEY_BLOB)
    }

    /// Sets the method and body to send.
    mutating func setMessage(_ request: HTTPRequest, isStream: Bool) {
        if !isStream, request.acceptsCompression {
            // Empty means every encoding that libcurl supports. For streams, a decompressor would delay parts of the
            // body.
            set(CURLOPT_ACCEPT_ENCODING, "")
        }
        switch (request.method, request.body) {
        case ("HEAD", _):
            set(CURLOPT_NOBODY, true)
        case (let method, let body?):
            set(CURLOPT_POSTFIELDSIZE_LARGE, offset: body.count)
            body.withUnsafeBytes { bytes in
                // Copied, because the array may move. A null pointer would request a read callback.
                var nothing: UInt8 = 0
                withUnsafeMutablePointer(to: &nothing) { empty in
                    let start = bytes.baseAddress.map { UnsafeMutableRawPointer(mutating: $0) }
                    set(CURLOPT_COPYPOSTFIELDS, bytes.isEmpty ? UnsafeMutableRawPointer(empty) : start)
                }
            }
            if method != "POST" { set(CURLOPT_CUSTOMREQUEST, method) }
        case ("GET", nil):
            set(CURLOPT_HTTPGET, true)
        case (let method, nil):
            set(CURLOPT_CUSTOMREQUEST, method)
        }
    }
}

extension HTTPRequest {
    /// The header lines in libcurl's own notation.
    func fieldLines(_ configuration: HTTPClient.Configuration, origin: HTTPOrigin) -> [String] {
        // In libcurl's notation, a trailing semicolon means an empty value; nothing, or white space, after the colon
        // removes the field.
        var lines = headers.map { field in
            field.value.utf8.allSatisfy { $0 == 0x20 || $0 == 0x09 }
                ? "\(field.name);" : "\(field.name): \(field.value)"
        }
        for name in ["Expect", "Content-Type"] where headers[name] == nil { lines.append("\(name):") }
        if origin.isSecure, configuration.tls.serverName != nil, headers["Host"] == nil {
            lines.append("Host: \(origin.description)")
        }
        return lines
    }

    /// Why this request cannot be sent as an HTTP message; nil if it can.
    var invalidReason: String? {
        guard !method.isEmpty, method.utf8.allSatisfy(Self.isToken) else { return "its method is not a token" }
        for field in headers {
            guard !field.name.isEmpty, field.name.utf8.allSatisfy(Self.isToken) else {
                return "a header field's name is not a token"
            }
            guard field.value.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x7f || $0 == 0x09 }) else {
                return "the header field \(field.name.prefix(60)) contains control characters"
            }
        }
        for name in ["Content-Length", "Transfer-Encoding", "Connection"] where headers[name] != nil {
            return "the header field \(name) is set by the client itself"
        }
        return nil
    }

    private static func isToken(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"):
            true
        default: "!#$%&'*+-.^_`|~".utf8.contains(byte)
        }
    }
}

extension Duration {
    /// At least 1, because 0 means no limit.
    var wholeMilliseconds: Int {
        let (seconds, attoseconds) = components
        let limit: Int64 = 1 << 30
        guard seconds < limit / 1000 else { return Int(limit) }
        guard seconds >= 0 else { return 1 }
        return Int(max(1, seconds * 1000 + attoseconds / 1_000_000_000_000_000))
    }
}
