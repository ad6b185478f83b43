import Cryptography
import Text

extension PublicKey {
    /// Longer texts are not keys: RSA with 8192 bits takes 1,600 characters.
    static let maximumText = 4_096
    static let maximumBlob = 3_072
    private static let maximumApplication = 256

    /// Parses `kind base64 [comment]`, as in a `.pub` file. Blank lines around it are ignored.
    ///
    /// Checks everything that is possible without a signature: both kinds are equal, nothing follows the key, points
    /// are on their curves, and no key is so weak that others can sign with it.
    public init(openSSH text: String) throws(SSHSignatureError) {
        guard text.utf8.count <= Self.maximumText else {
            throw SSHSignatureError("the key is longer than \(Self.maximumText) characters")
        }
        let space = " \t\r\n".utf8
        var line = text.utf8.drop { space.contains($0) }
        while let last = line.last, space.contains(last) { line.removeLast() }
        guard !line.contains(where: { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") || $0 == 0 }) else {
            throw SSHSignatureError("the key is more than one line; write it as: ssh-ed25519 AAAA…")
        }
        let words = line.split(maxSplits: 2) { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
        guard words.count >= 2 else {
            throw SSHSignatureError("a key is written as its kind and its base64: ssh-ed25519 AAAA…")
        }
        let kind = try Self.kind(named: String(words[0]) ?? "")
        guard let blob = Base64.decode(words[1]) else { throw SSHSignatureError("the key is not valid base64") }
        try self.init(blob: blob[...])
        guard self.kind == kind else {
            throw SSHSignatureError(
                "the key is labeled \(kind.rawValue), but contains a key of type \(self.kind.rawValue)")
        }
    }

    /// Parses the wire form, without trailing bytes.
    init(blob: ArraySlice<UInt8>) throws(SSHSignatureError) {
        guard blob.count <= Self.maximumBlob else {
            throw SSHSignatureError("the key has \(blob.count) bytes; the maximum is \(Self.maximumBlob)")
        }
        var reader = WireReader(blob, of: "the key")
        kind = try Self.kind(named: try reader.text("the kind", maximum: 64))
        switch kind {
        case .ed25519, .skEd25519: material = try .ed25519(reader: &reader)
        case .ecdsaP256, .skECDSA: material = try .ecdsa(.p256, reader: &reader)
        case .ecdsaP384: material = try .ecdsa(.p384, reader: &reader)
        case .ecdsaP521: material = try .ecdsa(.p521, reader: &reader)
        case .rsa: material = try .rsa(reader: &reader)
        }
        application =
            kind == .skEd25519 || kind == .skECDSA
            ? try reader.text("the application", maximum: Self.maximumApplication) : ""
        try reader.finish()
        self.blob = Array(blob)
        // Keys that browsers made for web sites are valid only there.
        guard !isHardware || application.utf8.starts(with: "ssh:".utf8) else {
            throw SSHSignatureError(
                "the key was made for \"\(application)\" and not for SSH; make one with ssh-keygen -t ed25519-sk")
        }
    }

    static func kind(named name: String) throws(SSHSignatureError) -> Kind {
        if let kind = Kind.allCases.first(where: { $0.rawValue.utf8.elementsEqual(name.utf8) }) { return kind }
        // Only ASCII, because a letter of another script can look like the right one.
        let shown = String(
            name.unicodeScalars.prefix(64).map { $0.isASCII && TerminalText.isSafe($0) ? Character($0) : "?" })
        if shown.contains("-cert-v0") {
            throw SSHSignatureError(
                """
                \(shown) is a certificate, which is not accepted: whoever holds its authority could sign as anybody, \
                and nothing here could revoke it; list the key itself
                """
            )
        }
        switch shown {
        case "ssh-dss": throw SSHSignatureError("ssh-dss keys are too weak; make one with ssh-keygen -t ed25519")
        default:
            throw SSHSignatureError(
                "\"\(shown)\" is not a supported key type; the supported types are "
                    + Kind.allCases.map(\.rawValue).joined(separator: ", "))
        }
    }
}
