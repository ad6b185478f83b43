import InterlockAPI

/// The parsed text of an approval annotation.
struct ApprovalStatement: Sendable, Hashable {
    /// Longer justifications are cut before a status stores them.
    static let maximumJustification = 1024
    /// In bytes.
    static let maximumText = 8_192
    static let minimumDigits = 12

    var answer = ApprovalAnswer.approve
    /// Hex digits of the digest, or its beginning, without `sha256:`.
    var digits = ""
    var justification = ""
    /// Why the text cannot be used; empty if it can.
    var problem = ""

    init(_ text: String) {
        let form =
            "use the format: approve <digest or at least \(Self.minimumDigits) of its hex digits> <justification>"
        guard text.utf8.count <= Self.maximumText else {
            problem = "is longer than \(Self.maximumText) bytes; \(form)"
            return
        }
        let words = text.split(maxSplits: 2, omittingEmptySubsequences: true, whereSeparator: \.isWhitespace)
        switch words.first {
        case "approve": answer = .approve
        case "deny": answer = .deny
        case "breakglass": answer = .breakGlass
        default:
            problem = "must begin with approve or deny; \(form)"
            return
        }
        guard words.count > 1 else {
            problem = "has no digest; \(form)"
            return
        }
        let digest = words[1]
        let hexadecimal = digest.hasPrefix(ContentDigest.prefix) ? digest.dropFirst(ContentDigest.prefix.count) : digest
        let isHexadecimal = hexadecimal.utf8.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x66).contains($0) }
        guard isHexadecimal, (Self.minimumDigits...64).contains(hexadecimal.utf8.count) else {
            problem = "\"\(String(digest.prefix(80)).shown)\" is not a digest; \(form)"
            return
        }
        digits = String(hexadecimal)
        if words.count > 2 { justification = Self.trimmed(words[2]) }
    }

    private static func trimmed(_ text: Substring) -> String {
        var text = text.drop(while: \.isWhitespace).prefix(maximumJustification)
        while text.last?.isWhitespace == true { text.removeLast() }
        return String(text)
    }
}

/// The hex digits of a plan's digest, or their beginning.
enum DigestDigits {
    static func begin(_ digest: String, _ digits: String) -> Bool {
        !digits.isEmpty && digest.utf8.starts(with: (ContentDigest.prefix + digits).utf8)
    }

    static func whole(_ digest: String) -> String {
        String(Substring(digest.utf8.dropFirst(ContentDigest.prefix.utf8.count)))
    }
}
