import COpenSSL

/// Authenticated encryption with AES-256-GCM. A box is the nonce, the ciphertext and the tag.
package enum SealedBox {
    package static let keyLength: Int = 32
    private static let nonceLength: Int = 12
    private static let tagLength: Int = 16

    package static func newKey() -> [UInt8] { randomBytes(keyLength) }

    /// Nil if the key has the wrong length.
    ///
    /// - Parameter isRepeatable: whether the same text and key give the same box. The nonce then comes from both, so
    ///   different texts still never share one.
    package static func seal(_ plain: [UInt8], key: [UInt8], isRepeatable: Bool = false) -> [UInt8]? {
        let nonce =
            isRepeatable
            ? Array(AuthenticationCode.sha256(plain, secret: Digest.sha256(key)).prefix(nonceLength))
            : randomBytes(nonceLength)
        var tag = [UInt8](repeating: 0, count: tagLength)
        return crypt(plain, key: key, nonce: nonce, tag: &tag, encrypts: true).map { nonce + $0 + tag }
    }

    /// Nil if the box was sealed with another key, or was changed.
    package static func open(_ box: [UInt8], key: [UInt8]) -> [UInt8]? {
        guard box.count >= nonceLength + tagLength else { return nil }
        var tag = Array(box.suffix(tagLength))
        let text = Array(box.dropFirst(nonceLength).dropLast(tagLength))
        return crypt(text, key: key, nonce: Array(box.prefix(nonceLength)), tag: &tag, encrypts: false)
    }

    /// The system's generator is cryptographically secure.
    private static func randomBytes(_ count: Int) -> [UInt8] { (0..<count).map { _ in UInt8.random(in: 0...255) } }

    private static func crypt(_ input: [UInt8], key: [UInt8], nonce: [UInt8], tag: inout [UInt8], encrypts: Bool)
        -> [UInt8]?
    {
        guard key.count == keyLength, let count = Int32(exactly: input.count), let context = EVP_CIPHER_CTX_new()
        else { return nil }
        defer { EVP_CIPHER_CTX_free(context) }
        var output = [UInt8](repeating: 0, count: input.count + 1)
        var rest = [UInt8](repeating: 0, count: tagLength)
        var length: Int32 = 0
        let tagSize = Int32(tagLength)
        guard EVP_CipherInit_ex(context, EVP_aes_256_gcm(), nil, key, nonce, encrypts ? 1 : 0) == 1,
            EVP_CipherUpdate(context, &output, &length, input, count) == 1,
            encrypts || EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_SET_TAG, tagSize, &tag) == 1,
            EVP_CipherFinal_ex(context, &rest, &length) == 1,
            !encrypts || EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_GET_TAG, tagSize, &tag) == 1
        else { return nil }
        return Array(output.prefix(input.count))
    }
}
