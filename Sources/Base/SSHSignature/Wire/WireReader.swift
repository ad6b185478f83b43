import Text

/// Parses the encoding of RFC 4251, section 5; copies nothing before its length is checked.
struct WireReader {
    private var rest: ArraySlice<UInt8>
    /// The subject of error messages: `the key`.
    private let subject: String

    init(_ bytes: ArraySlice<UInt8>, of subject: String) {
        rest = bytes
        self.subject = subject
    }

    mutating func byte(_ what: String) throws(SSHSignatureError) -> UInt8 {
        guard let byte = rest.popFirst() else { throw cutOff(what) }
        return byte
    }

    mutating func bytes(_ count: Int, _ what: String) throws(SSHSignatureError) -> ArraySlice<UInt8> {
        guard rest.count >= count else { throw cutOff(what) }
        defer { rest = rest.dropFirst(count) }
        return rest.prefix(count)
    }

    mutating func uint32(_ what: String) throws(SSHSignatureError) -> UInt32 {
        try bytes(4, what).reduce(0) { $0 << 8 | UInt32($1) }
    }

    /// A `string`: a length, and that many bytes.
    mutating func string(_ what: String, maximum: Int) throws(SSHSignatureError) -> ArraySlice<UInt8> {
        let length = try uint32(what)
        guard length <= UInt32(clamping: maximum) else {
            throw SSHSignatureError("\(what) of \(subject) has \(length) bytes; the maximum is \(maximum)")
        }
        return try bytes(Int(length), what)
    }

    /// A `string` that is text: UTF-8 that is safe on a terminal.
    mutating func text(_ what: String, maximum: Int) throws(SSHSignatureError) -> String {
        let bytes = try string(what, maximum: maximum)
        guard let text = String(validating: bytes, as: UTF8.self), TerminalText.isSafe(text) else {
            throw SSHSignatureError("\(what) of \(subject) is not plain text")
        }
        return text
    }

    /// A positive `mpint` of at most `maximum` bytes, without the zero byte of the sign.
    mutating func positiveInteger(_ what: String, maximum: Int) throws(SSHSignatureError) -> ArraySlice<UInt8> {
        let bytes = try string(what, maximum: maximum + 1)
        guard let first = bytes.first else { throw SSHSignatureError("\(what) of \(subject) is zero") }
        guard first & 0x80 == 0 else { throw SSHSignatureError("\(what) of \(subject) is negative") }
        let digits = first == 0 ? bytes.dropFirst() : bytes
        // A zero byte is only allowed in front of a number that would otherwise be negative.
        guard let leading = digits.first, first != 0 || leading & 0x80 != 0 else {
            throw SSHSignatureError("\(what) of \(subject) has leading zeros")
        }
        guard digits.count <= maximum else {
            throw SSHSignatureError("\(what) of \(subject) has more than \(maximum) bytes")
        }
        return digits
    }

    func finish() throws(SSHSignatureError) {
        guard rest.isEmpty else {
            throw SSHSignatureError("\(subject) has \(rest.count) trailing bytes")
        }
    }

    private func cutOff(_ what: String) -> SSHSignatureError {
        SSHSignatureError("\(subject) ends within \(what)")
    }
}
