import Text

extension Signature {
    /// Twice the size of the largest key with its signature.
    public static let maximumArmored = 8_192

    private static let header = "-----BEGIN SSH SIGNATURE-----"
    private static let footer = "-----END SSH SIGNATURE-----"

    /// Parses the armored form: a header, lines of base64 and a footer, with LF or CRLF as line ends; the last one is
    /// optional.
    public init(armored: String) throws(SSHSignatureError) {
        guard armored.utf8.count <= Self.maximumArmored else {
            throw SSHSignatureError("the signature is longer than \(Self.maximumArmored) characters")
        }
        var lines = armored.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            .map { $0.last == UInt8(ascii: "\r") ? $0.dropLast() : $0 }
        if lines.last?.isEmpty == true { lines.removeLast() }
        guard lines.first?.elementsEqual(Self.header.utf8) == true else {
            throw SSHSignatureError("the signature does not begin with a line \"\(Self.header)\"")
        }
        guard lines.count > 1, lines.last?.elementsEqual(Self.footer.utf8) == true else {
            throw SSHSignatureError("the signature does not end with a line \"\(Self.footer)\"")
        }
        guard let blob = Base64.decode(lines[1..<(lines.count - 1)].flatMap(Array.init)) else {
            throw SSHSignatureError("the text between the signature's header and footer is not valid base64")
        }
        try self.init(blob: blob)
    }

    /// The armored form of an envelope, in lines as long as those of ssh-keygen.
    static func armor(_ envelope: [UInt8]) -> String {
        var rest = Base64.encode(envelope)[...]
        var lines = [header]
        while !rest.isEmpty {
            lines.append(String(rest.prefix(70)))
            rest = rest.dropFirst(70)
        }
        return (lines + [footer, ""]).joined(separator: "\n")
    }
}
