import Text

extension AllowedSigners.Entry {
    private static let maximumLine = 16 << 10

    /// Nil for an empty line or a comment.
    init?(_ line: Substring.UTF8View, number: Int) throws(SSHSignatureError) {
        var scanner = SignerLine(line)
        guard !scanner.isAtEnd, scanner.next != UInt8(ascii: "#") else { return nil }
        guard line.count <= Self.maximumLine else { throw SSHSignatureError("is longer than 16 KiB") }
        guard !line.contains(where: { $0 == 0 }) else {
            throw SSHSignatureError("has a zero byte; save the file as UTF-8")
        }
        guard !line.contains(UInt8(ascii: "\r")) else {
            throw SSHSignatureError("contains a carriage return; end every line with a line feed")
        }
        self.line = number
        let names = try scanner.principals()
        try Self.checkLook(of: names)
        guard let list = PatternList(names), list.isSatisfiable else {
            throw SSHSignatureError("has no principal; write it as: principals [options] kind base64")
        }
        principals = list
        guard !scanner.isAtEnd else { throw SSHSignatureError("has no key after its principals") }
        let options = scanner.isAtKey ? SignerOptions() : try scanner.options()
        namespaces = options.namespaces
        validAfter = options.validAfter
        validBefore = options.validBefore
        key = try PublicKey(openSSH: scanner.rest)
    }

    /// Names are compared by bytes, so a name that only looks like a person's would match no user.
    private static func checkLook(of names: [UInt8]) throws(SSHSignatureError) {
        let scalars = String(decoding: names, as: UTF8.self).unicodeScalars
        let isQuote = scalars.first.map { $0.properties.isQuotationMark && !$0.isASCII } ?? false
        let odd =
            isQuote
            ? scalars.first
            : scalars.first { !$0.isASCII && ($0.properties.isWhitespace || !TerminalText.isSafe($0)) }
        guard let odd else { return }
        throw SSHSignatureError(
            "has the character U+\(String(odd.value, radix: 16, uppercase: true)) in its principals; retype them")
    }
}

/// The unread rest of a line.
struct SignerLine {
    private var text: Substring.UTF8View

    init(_ line: Substring.UTF8View) {
        text = line
        skipBlanks()
    }

    var isAtEnd: Bool { text.isEmpty }
    var next: UInt8? { text.first }
    var rest: String { String(Substring(text)) }

    /// Whether a kind of key, known or not, begins here instead of an option.
    var isAtKey: Bool {
        let word = text.prefix { !Self.isBlank($0) }
        let kinds = ["ssh-", "ecdsa-", "sk-", "webauthn-"]
        return kinds.contains { word.starts(with: $0.utf8) } && !word.contains(UInt8(ascii: "="))
    }

    private static func isBlank(_ byte: UInt8) -> Bool { byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") }

    private mutating func skipBlanks() {
        text = text.drop(while: Self.isBlank)
    }

    /// A word, or a text in quotes.
    mutating func principals() throws(SSHSignatureError) -> [UInt8] {
        let quote = UInt8(ascii: "\"")
        let word: [UInt8]
        if text.first == quote {
            text.removeFirst()
            word = Array(text.prefix { $0 != quote })
            text = text.dropFirst(word.count)
            guard text.popFirst() == quote else { throw SSHSignatureError("a quote of the principals is not closed") }
            guard text.first.map(Self.isBlank) != false else {
                throw SSHSignatureError("has text right after the principals' closing quote")
            }
        } else {
            word = Array(text.prefix { !Self.isBlank($0) })
            text = text.dropFirst(word.count)
            guard !word.contains(quote) else { throw SSHSignatureError("has a quote within the principals") }
        }
        skipBlanks()
        return word
    }

    /// Up to the next blank outside of quotes.
    mutating func options() throws(SSHSignatureError) -> SignerOptions {
        var options = SignerOptions()
        while true {
            try options.add(name: try optionName(), value: try optionValue())
            switch text.first {
            case UInt8(ascii: ","): text.removeFirst()
            case let byte? where Self.isBlank(byte):
                skipBlanks()
                try options.check()
                return options
            case nil: throw SSHSignatureError("has no key after its options")
            default: throw SSHSignatureError("has something between two options that is not a comma")
            }
        }
    }

    private mutating func optionName() throws(SSHSignatureError) -> String {
        let name = text.prefix { byte in
            byte != UInt8(ascii: "=") && byte != UInt8(ascii: ",") && byte != UInt8(ascii: "\"") && !Self.isBlank(byte)
        }
        text = text[name.endIndex...]
        return String(Substring(name)).lowercased()
    }

    /// Nil without `=`. `\"` is a quote inside a value.
    private mutating func optionValue() throws(SSHSignatureError) -> [UInt8]? {
        guard text.first == UInt8(ascii: "=") else { return nil }
        text.removeFirst()
        guard text.popFirst() == UInt8(ascii: "\"") else {
            throw SSHSignatureError("has an option whose value is not in quotes")
        }
        var value: [UInt8] = []
        while let byte = text.popFirst() {
            if byte == UInt8(ascii: "\"") { return value }
            if byte == UInt8(ascii: "\\"), text.first == UInt8(ascii: "\"") {
                text.removeFirst()
                value.append(UInt8(ascii: "\""))
            } else {
                value.append(byte)
            }
        }
        throw SSHSignatureError("has an option whose quote is not closed")
    }
}
