import COpenSSL

/// SHA-2 digests.
public enum Digest {
    public static func sha256(_ bytes: some Sequence<UInt8>) -> [UInt8] { Algorithm.sha256.digest(of: bytes) }
    public static func sha512(_ bytes: some Sequence<UInt8>) -> [UInt8] { Algorithm.sha512.digest(of: bytes) }
}

/// A digest of OpenSSL, fetched once, because that takes longer than the digest of a short text.
struct Algorithm: @unchecked Sendable {
    // `@unchecked`: OpenSSL does not change or free it.
    let pointer: OpaquePointer

    static let sha1 = Algorithm("SHA1")
    static let sha256 = Algorithm("SHA256")
    static let sha384 = Algorithm("SHA384")
    static let sha512 = Algorithm("SHA512")

    private init(_ name: String) {
        guard let pointer = EVP_MD_fetch(nil, name, nil) else {
            // Every OpenSSL has these unless its configuration disables them, and nothing here works without them.
            fatalError("OpenSSL has no \(name); check its openssl.cnf")  // allowed: no input decides this
        }
        self.pointer = pointer
    }

    func digest(of bytes: some Sequence<UInt8>) -> [UInt8] {
        bytes.withContiguousStorageIfAvailable(digest(ofBuffer:))
            ?? Array(bytes).withUnsafeBufferPointer(digest(ofBuffer:))
    }

    private func digest(ofBuffer bytes: UnsafeBufferPointer<UInt8>) -> [UInt8] {
        [UInt8](unsafeUninitializedCapacity: Int(EVP_MAX_MD_SIZE)) { digest, count in
            var length: UInt32 = 0
            guard EVP_Digest(bytes.baseAddress, bytes.count, digest.baseAddress, &length, pointer, nil) == 1 else {
                fatalError("OpenSSL cannot compute a digest")  // allowed: only without memory
            }
            count = Int(length)
        }
    }
}

/// HMAC-SHA256: proves that a text comes from a holder of the shared secret.
public enum AuthenticationCode {
    public static func sha256(_ bytes: [UInt8], secret: [UInt8]) -> [UInt8] {
        [UInt8](unsafeUninitializedCapacity: Int(EVP_MAX_MD_SIZE)) { code, count in
            var length: UInt32 = 0
            let result = HMAC(
                Algorithm.sha256.pointer, secret, Int32(clamping: secret.count), bytes, bytes.count, code.baseAddress,
                &length)
            guard result != nil else {
                fatalError("OpenSSL cannot compute an authentication code")  // allowed: only without memory
            }
            count = Int(length)
        }
    }
}
