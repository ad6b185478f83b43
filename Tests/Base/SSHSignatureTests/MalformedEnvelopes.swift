import SSHSignature

extension MalformedEnvelopeTests {
    static let envelopes: [Malformed] = [
        Malformed("another preamble", words: "does not begin with SSHSIG") { $0.preamble = Array("SSHSIX".utf8) },
        Malformed("a preamble in lower case", words: "not begin with SSHSIG") { $0.preamble = Array("sshsig".utf8) },
        Malformed("no preamble", words: "does not begin with SSHSIG") { $0.preamble = [] },
        Malformed("a preamble as a string", words: "does not begin with SSHSIG") {
            $0.preamble = Wire.string("SSHSIG")
        },
        Malformed("version 0", words: "version 0") { $0.version = 0 },
        Malformed("version 2", words: "version 2") { $0.version = 2 },
        Malformed("version 2^24", words: "version 16777216") { $0.version = 1 << 24 },
        Malformed("the largest version", words: "version 4294967295") { $0.version = .max },
        Malformed("no key", words: "ends within the kind") { $0.key = [] },
        Malformed("a key without a body", words: "ends within the point") { $0.key = Wire.string("ssh-ed25519") },
        Malformed("a byte behind the key", words: "has 1 trailing bytes") { $0.key += [0] },
        Malformed("a long key", words: "has 3073 bytes") { $0.key = [UInt8](repeating: 0, count: 3_073) },
        Malformed("an unknown kind of key", words: "ssh-ed448") {
            $0.key = Wire.string("ssh-ed448") + Wire.string([UInt8](repeating: 3, count: 57))
        },
        Malformed("a kind of key with a zero byte", words: "not plain text") {
            $0.key = Wire.string("ssh-ed25519\0") + $0.key.dropFirst(15)
        },
        Malformed("a kind of key that is not UTF-8", words: "not plain text") {
            $0.key = Wire.string([0xFF, 0xFE]) + $0.key.dropFirst(15)
        },
        Malformed("a certificate as the key", words: "certificate") {
            $0.key = Wire.string("ssh-ed25519-cert-v01@openssh.com") + $0.key.dropFirst(15)
        },
        Malformed("a security key's certificate", .skECDSA, words: "certificate") {
            $0.key = Wire.string("sk-ecdsa-sha2-nistp256-cert-v01@openssh.com") + $0.key.dropFirst(38)
        },
        Malformed("a DSA key", words: "ssh-dss") { $0.key = Wire.string("ssh-dss") + Wire.integer([5]) },
        Malformed("a key of low order", words: "low order") {
            $0.key = Wire.string("ssh-ed25519") + Wire.string([1] + [UInt8](repeating: 0, count: 31))
        },
        Malformed("a point beside the curve", .ecdsaP384, words: "not on the curve") {
            $0.key[$0.key.count - 1] ^= 1
        },
        Malformed("a point that is no point", .ecdsaP256, words: "uncompressed") {
            $0.key = Wire.string("ecdsa-sha2-nistp256") + Wire.string("nistp256") + Wire.string([4])
        },
        Malformed("an empty namespace", words: "empty namespace") { $0.namespace = [] },
        Malformed("a namespace with a zero byte", words: "not plain text") { $0.namespace += [0] },
        Malformed("a namespace with a line break", words: "not plain text") { $0.namespace += [10] },
        Malformed("a namespace that is not UTF-8", words: "not plain text") { $0.namespace += [0xC3] },
        Malformed("a namespace that turns the direction", words: "not plain text") {
            $0.namespace += Array("\u{202E}".utf8)
        },
        Malformed("a long namespace", words: "257 bytes") { $0.namespace = [UInt8](repeating: 0x61, count: 257) },
        Malformed("something reserved", words: "reserved field is not empty") { $0.reserved = [0] },
        Malformed("much that is reserved", words: "reserved field") {
            $0.reserved = [UInt8](repeating: 1, count: 5_000)
        },
        Malformed("no hash", words: "hashed with \"\"") { $0.hash = [] },
        Malformed("SHA-1", words: "sha1") { $0.hash = Array("sha1".utf8) },
        Malformed("SHA-384", words: "sha384") { $0.hash = Array("sha384".utf8) },
        Malformed("a hash in upper case", words: "SHA512") { $0.hash = Array("SHA512".utf8) },
        Malformed("two hashes", words: "sha256,sha512") { $0.hash = Array("sha256,sha512".utf8) },
        Malformed("a hash with a long name", words: "33 bytes") { $0.hash = [UInt8](repeating: 0x61, count: 33) },
        Malformed("no signature", words: "ends within the kind") { $0.signature = [] },
        Malformed("a long signature", words: "has 1281 bytes") { $0.signature = [UInt8](repeating: 0, count: 1_281) },
        Malformed("a byte behind the envelope", words: "has 1 trailing bytes") { $0.trailer = [0] },
        Malformed("a second envelope behind the first", words: "trailing bytes") { $0.trailer = $0.blob },
    ]

    static let inner: [Malformed] = [
        Malformed("another kind of signature", words: "of kind \"ssh-rsa\"") {
            $0.signature = Wire.string("ssh-rsa") + Wire.string([UInt8](repeating: 1, count: 64))
        },
        Malformed("63 bytes of Ed25519", words: "has 63") {
            $0.signature = Wire.string("ssh-ed25519") + Wire.string([UInt8](repeating: 1, count: 63))
        },
        Malformed("65 bytes of Ed25519", words: "has 65") {
            $0.signature = Wire.string("ssh-ed25519") + Wire.string([UInt8](repeating: 1, count: 65))
        },
        Malformed("a byte behind an Ed25519 signature", words: "has 1 trailing bytes") { $0.signature += [0] },
        Malformed("flags behind a software key's signature", words: "has 5 trailing bytes") {
            $0.signature += [1] + Wire.uint32(7)
        },
        Malformed("RSA with SHA-1", .rsa, words: "SHA-1") {
            $0.signature = Wire.string("ssh-rsa") + Wire.string([UInt8](repeating: 1, count: 256))
        },
        Malformed("RSA with an unknown hash", .rsa, words: "rsa-sha2-384") {
            $0.signature = Wire.string("rsa-sha2-384") + Wire.string([UInt8](repeating: 1, count: 256))
        },
        Malformed("a short RSA signature", .rsa, words: "has 255") {
            $0.signature = Wire.string("rsa-sha2-512") + Wire.string([UInt8](repeating: 1, count: 255))
        },
        Malformed("a long RSA signature", .rsa, words: "has 257") {
            $0.signature = Wire.string("rsa-sha2-512") + Wire.string([0] + [UInt8](repeating: 1, count: 256))
        },
        Malformed("an empty ECDSA signature", .ecdsaP256, words: "ends within r") { $0.signature = ecdsa([]) },
        Malformed("ECDSA without s", .ecdsaP256, words: "ends within s") { $0.signature = ecdsa(Wire.integer([5])) },
        Malformed("ECDSA with r of zero", .ecdsaP256, words: "r of the ECDSA signature is zero") {
            $0.signature = ecdsa(Wire.string([]) + Wire.integer([5]))
        },
        Malformed("ECDSA with s of zero", .ecdsaP256, words: "s of the ECDSA signature is zero") {
            $0.signature = ecdsa(Wire.integer([5]) + Wire.string([]))
        },
        Malformed("ECDSA with a zero that is written", .ecdsaP256, words: "has leading zeros") {
            $0.signature = ecdsa(Wire.string([0]) + Wire.integer([5]))
        },
        Malformed("ECDSA with a negative r", .ecdsaP256, words: "negative") {
            $0.signature = ecdsa(Wire.string([0x85]) + Wire.integer([5]))
        },
        Malformed("ECDSA with zeros in front of s", .ecdsaP256, words: "has leading zeros") {
            $0.signature = ecdsa(Wire.integer([5]) + Wire.string([0, 5]))
        },
        Malformed("ECDSA with a large r", .ecdsaP256, words: "more than 32 bytes") {
            $0.signature = ecdsa(Wire.string([UInt8](repeating: 5, count: 33)) + Wire.integer([5]))
        },
        Malformed("ECDSA with a far too large r", .ecdsaP256, words: "has 34 bytes") {
            $0.signature = ecdsa(Wire.string([UInt8](repeating: 5, count: 34)) + Wire.integer([5]))
        },
        Malformed("a byte behind s", .ecdsaP256, words: "has 1 trailing bytes") {
            $0.signature = ecdsa(Wire.integer([5]) + Wire.integer([5]) + [0])
        },
        Malformed("ECDSA as X.509 writes it", .ecdsaP256, words: "r of the ECDSA signature has 805437712 bytes") {
            $0.signature = ecdsa([0x30, 0x02, 0x01, 0x10, 0x02, 0x01, 0x05])
        },
        Malformed("another curve's ECDSA", .ecdsaP256, words: "of kind \"ecdsa-sha2-nistp384\"") {
            $0.signature = Wire.string("ecdsa-sha2-nistp384") + Wire.string(Wire.integer([5]) + Wire.integer([5]))
        },
        Malformed("a security key's signature without flags", .skEd25519, words: "ends within the flags") {
            $0.signature.removeLast(5)
        },
        Malformed("a security key's signature without its counter", .skEd25519, words: "ends within the counter") {
            $0.signature.removeLast(4)
        },
        Malformed("half a counter", .skECDSA, words: "ends within the counter") { $0.signature.removeLast(2) },
        Malformed("a byte behind the counter", .skECDSA, words: "has 1 trailing bytes") { $0.signature += [0] },
        Malformed("the other security key's signature", .skEd25519, words: "of kind \"sk-ecdsa") {
            $0.signature = Wire.string("sk-ecdsa-sha2-nistp256@openssh.com") + $0.signature.dropFirst(30)
        },
        Malformed("a browser's Ed25519", .skEd25519, words: "of kind \"webauthn-sk-ssh-ed25519") {
            $0.signature = Wire.string("webauthn-sk-ssh-ed25519@openssh.com") + $0.signature.dropFirst(30)
        },
        Malformed("a browser's certificate", .skECDSA, words: "browser") {
            $0.signature = Wire.string("webauthn-sk-ecdsa-sha2-nistp256-cert-v01@openssh.com")
        },
    ]

    private static func ecdsa(_ numbers: [UInt8]) -> [UInt8] {
        Wire.string("ecdsa-sha2-nistp256") + Wire.string(numbers)
    }
}
