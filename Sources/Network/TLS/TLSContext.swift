import COpenSSL

/// The settings that all connections of a server or client share: TLS 1.2 or later, HTTP/1.1, keys and trusted
/// certificates.
public final class TLSContext: @unchecked Sendable {
    // `@unchecked`: it does not change after `init`, and OpenSSL allows several threads to make connections from it.
    let pointer: OpaquePointer
    let isServer: Bool

    private init(isServer: Bool) throws(TLSError) {
        // It has run before `main`, but Swift compiles a function of a header only if something calls it.
        il_keep_state_at_exit()
        guard let pointer = SSL_CTX_new(isServer ? TLS_server_method() : TLS_client_method()) else {
            throw .last("library")
        }
        self.pointer = pointer
        self.isServer = isServer
        guard il_set_minimum_tls_1_2(pointer) == 1 else { throw .last("version") }
        _ = il_set_mode(pointer)
        // Connections are long, so resumption gains little, and sessions that are not stored cannot leak.
        _ = il_forget_sessions(pointer)
    }

    deinit { SSL_CTX_free(pointer) }

    /// - Parameters:
    ///   - certificateChain: PEM (leaf first, then its issuers) or one DER certificate.
    ///   - privateKey: PEM or DER.
    ///   - clientTrustRoots: if set, clients are asked for a certificate: one that these do not trust ends the
    ///     handshake, and none is allowed.
    public static func server(
        certificateChain: [UInt8], privateKey: [UInt8], clientTrustRoots: [UInt8]? = nil
    ) throws(TLSError) -> TLSContext {
        let context = try TLSContext(isServer: true)
        try context.show(certificateChain, privateKey)
        il_accept_http_1_1(context.pointer)
        if let clientTrustRoots {
            try context.trust(clientTrustRoots, as: "client trust roots")
            SSL_CTX_set_verify(context.pointer, SSL_VERIFY_PEER, nil)
        }
        return context
    }

    /// - Parameters:
    ///   - trustRoots: PEM or one DER certificate; nil uses those of the system.
    ///   - identity: a certificate chain and its key, for servers that require one.
    ///   - verifiesServer: false accepts any server.
    public static func client(
        trustRoots: [UInt8]? = nil, identity: (certificateChain: [UInt8], privateKey: [UInt8])? = nil,
        verifiesServer: Bool = true
    ) throws(TLSError) -> TLSContext {
        let context = try TLSContext(isServer: false)
        if let trustRoots {
            try context.trust(trustRoots, as: "trust roots")
        } else if SSL_CTX_set_default_verify_paths(context.pointer) != 1 {
            throw .last("trust roots")
        }
        if let identity { try context.show(identity.certificateChain, identity.privateKey) }
        SSL_CTX_set_verify(context.pointer, verifiesServer ? SSL_VERIFY_PEER : SSL_VERIFY_NONE, nil)
        return context
    }

    private func show(_ chain: [UInt8], _ key: [UInt8]) throws(TLSError) {
        let certificates = try Self.certificates(chain, in: "certificate chain")
        defer { certificates.forEach(X509_free) }
        guard SSL_CTX_use_certificate(pointer, certificates[0]) == 1 else { throw .last("certificate chain") }
        for issuer in certificates.dropFirst() {
            guard il_add_chain_certificate(pointer, issuer) == 1 else { throw .last("certificate chain") }
        }
        let file = try MemoryFile(key, for: "private key")
        let read =
            Self.isPEM(key)
            ? PEM_read_bio_PrivateKey(file.pointer, nil, nil, nil) : d2i_PrivateKey_bio(file.pointer, nil)
        guard let read else { throw .last("private key") }
        defer { EVP_PKEY_free(read) }
        guard SSL_CTX_use_PrivateKey(pointer, read) == 1, SSL_CTX_check_private_key(pointer) == 1 else {
            throw .last("certificate chain and private key")
        }
    }

    private func trust(_ roots: [UInt8], as part: String) throws(TLSError) {
        let certificates = try Self.certificates(roots, in: part)
        defer { certificates.forEach(X509_free) }
        let store = SSL_CTX_get_cert_store(pointer)
        for certificate in certificates {
            guard X509_STORE_add_cert(store, certificate) == 1 else { throw .last(part) }
            // Tells clients which certificates this server accepts.
            if isServer { SSL_CTX_add_client_CA(pointer, certificate) }
        }
    }

    /// At least one.
    private static func certificates(_ bytes: [UInt8], in part: String) throws(TLSError) -> [OpaquePointer] {
        let file = try MemoryFile(bytes, for: part)
        guard isPEM(bytes) else {
            guard let certificate = d2i_X509_bio(file.pointer, nil) else { throw .last(part) }
            return [certificate]
        }
        var certificates: [OpaquePointer] = []
        while let certificate = PEM_read_bio_X509(file.pointer, nil, nil, nil) { certificates.append(certificate) }
        // Reading also ends with an error at the end of the file.
        guard !certificates.isEmpty else { throw .last(part) }
        ERR_clear_error()
        return certificates
    }

    private static func isPEM(_ bytes: [UInt8]) -> Bool {
        bytes.contains(UInt8(ascii: "-")) && String(decoding: bytes, as: UTF8.self).contains("-----BEGIN")
    }
}

/// Replaces a file that OpenSSL reads.
private final class MemoryFile {
    let pointer: OpaquePointer

    init(_ bytes: [UInt8], for part: String) throws(TLSError) {
        guard let pointer = BIO_new(BIO_s_mem()) else { throw .last(part) }
        self.pointer = pointer
        guard BIO_write(pointer, bytes, Int32(clamping: bytes.count)) == bytes.count else { throw .last(part) }
    }

    deinit { BIO_free(pointer) }
}
