import Cryptography
import Text

/// An Ed25519 key that `ssh-keygen -t ed25519` made, without a passphrase.
public struct PrivateKey: Sendable {
    /// Keys take 400 characters; a long comment adds to them.
    private static let maximumText = 4_096
    private static let header = "-----BEGIN OPENSSH PRIVATE KEY-----"
    private static let footer = "-----END OPENSSH PRIVATE KEY-----"

    public let publicKey: PublicKey
    private let key: SigningKey

    /// Parses the file's text (OpenSSH's PROTOCOL.key). Errors contain nothing of it.
    public init(openSSH text: String) throws(SSHSignatureError) {
        guard text.utf8.count <= Self.maximumText else {
            throw SSHSignatureError("the private key is longer than \(Self.maximumText) characters")
        }
        let lines = text.utf8.split { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }
        guard lines.count > 2, lines[0].elementsEqual(Self.header.utf8),
            lines[lines.count - 1].elementsEqual(Self.footer.utf8),
            let bytes = Base64.decode(lines.dropFirst().dropLast().flatMap(Array.init))
        else { throw SSHSignatureError("this is not a private key of OpenSSH; make one with ssh-keygen -t ed25519") }
        var reader = WireReader(bytes[...], of: "the private key")
        guard try reader.bytes(15, "the preamble").elementsEqual("openssh-key-v1\0".utf8) else {
            throw SSHSignatureError("the private key does not begin with openssh-key-v1")
        }
        guard try reader.text("the cipher", maximum: 64) == "none" else {
            throw SSHSignatureError(
                "the private key has a passphrase, which cannot be entered here; create a key without one with ssh-keygen -N ''"
            )
        }
        _ = try reader.string("the key derivation", maximum: 64)
        _ = try reader.string("the options of the key derivation", maximum: 256)
        guard try reader.uint32("the number of keys") == 1 else {
            throw SSHSignatureError("the file must have one private key")
        }
        publicKey = try PublicKey(blob: try reader.string("the public key", maximum: PublicKey.maximumBlob))
        guard case .ed25519(let point) = publicKey.material, publicKey.kind == .ed25519 else {
            throw SSHSignatureError(
                "the private key is of kind \(publicKey.kind.rawValue); make one with ssh-keygen -t ed25519")
        }
        let secret = try reader.string("the secret part", maximum: Self.maximumText)
        try reader.finish()
        key = try Self.signingKey(Array(secret), point: point)
    }

    /// An Ed25519 key that was generated here.
    public init(_ key: SigningKey) throws(SSHSignatureError) {
        var blob = WireWriter()
        blob.string(PublicKey.Kind.ed25519.rawValue.utf8)
        blob.string(key.publicPoint)
        publicKey = try PublicKey(blob: blob.bytes[...])
        self.key = key
    }

    private static func signingKey(_ secret: [UInt8], point: [UInt8]) throws(SSHSignatureError) -> SigningKey {
        var reader = WireReader(secret[...], of: "the private key")
        let checks = (try reader.uint32("the check"), try reader.uint32("the check"))
        _ = try reader.text("the kind", maximum: 64)
        _ = try reader.string("the point", maximum: 32)
        let both = try reader.string("the secret", maximum: 64)
        guard checks.0 == checks.1, both.count == 64, both.suffix(32).elementsEqual(point) else {
            throw SSHSignatureError("the private key does not belong to its public key; make a new one")
        }
        do throws(CryptographyError) {
            let key = try SigningKey(ed25519: Array(both.prefix(32)))
            guard key.publicPoint == point else {
                throw CryptographyError.failed(to: "read the key")
            }
            return key
        } catch {
            throw SSHSignatureError("the private key does not belong to its public key; make a new one")
        }
    }

    /// A signature as `ssh-keygen -Y sign` makes it, with a line break at the end.
    public func sign(_ message: [UInt8], namespace: String) throws(SSHSignatureError) -> String {
        let hash = Signature.MessageHash.sha512
        var signed = WireWriter()
        signed.append("SSHSIG".utf8)
        signed.string(namespace.utf8)
        signed.string([])
        signed.string(hash.rawValue.utf8)
        signed.string(Digest.sha512(message))
        let content: [UInt8]
        do throws(CryptographyError) {
            content = try key.sign(signed.bytes)
        } catch {
            throw SSHSignatureError("the signature could not be made: \(error)")
        }
        var inner = WireWriter()
        inner.string(publicKey.kind.rawValue.utf8)
        inner.string(content)
        var envelope = WireWriter()
        envelope.append("SSHSIG".utf8)
        envelope.uint32(1)
        envelope.string(publicKey.blob)
        envelope.string(namespace.utf8)
        envelope.string([])
        envelope.string(hash.rawValue.utf8)
        envelope.string(inner.bytes)
        return Signature.armor(envelope.bytes)
    }
}
