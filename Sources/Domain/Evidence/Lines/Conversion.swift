/// What a program that took a journal's file for text did to it. No digest fits afterwards.
enum Conversion: Sendable, Hashable {
    case utf16
    case byteOrderMark
    case lineEnds

    /// Nil if the line shows none. JSON escapes zero bytes and carriage returns, so a journal has neither.
    init?(of line: ArraySlice<UInt8>, isFirst: Bool) {
        let (brace, carriageReturn) = (UInt8(ascii: "{"), UInt8(ascii: "\r"))
        if isFirst, [[0xFF, 0xFE], [0xFE, 0xFF], [brace, 0], [0, brace]].contains(where: { line.starts(with: $0) }) {
            self = .utf16
        } else if line.starts(with: [0xEF, 0xBB, 0xBF]) {
            self = .byteOrderMark
        } else if line.suffix(2).contains(carriageReturn) {
            self = .lineEnds
        } else {
            return nil
        }
    }

    /// Follows the name of the file.
    var message: String {
        let cause =
            switch self {
            case .utf16: "is encoded in UTF-16, but a journal must be UTF-8"
            case .byteOrderMark: "has a byte-order mark, which a journal must not have"
            case .lineEnds: "has CRLF or CR line endings, but a journal must have LF line endings"
            }
        return cause + "; copy the file again, byte for byte"
    }
}
