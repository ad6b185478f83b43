import Text

/// The bytes of a file, and the characters that the parser sees in them. An edit of the characters changes only their
/// bytes, so the encoding, byte order marks, line ends and invalid bytes elsewhere stay as they are.
struct EncodedText {
    private enum Encoding: CaseIterable {
        case utf8, utf16Little, utf16Big

        func bytes(of text: String) -> [UInt8] {
            guard self != .utf8 else { return Array(text.utf8) }
            return text.utf16.flatMap { unit -> [UInt8] in
                let (high, low) = (UInt8(unit >> 8), UInt8(unit & 0xFF))
                return self == .utf16Little ? [low, high] : [high, low]
            }
        }
    }

    let bytes: [UInt8]
    private let encoding: Encoding
    /// Without byte order marks, with line feeds as line ends, and with U+FFFD for invalid bytes.
    private(set) var scalars: [Unicode.Scalar] = []
    /// The bytes of each scalar.
    private var ranges: [Range<Int>] = []

    /// Takes the encoding in which the text reads as it does for `TextDecoder`. If there is none, such as for comments in
    /// Latin-1, the text is UTF-8 with invalid bytes.
    init(_ bytes: [UInt8]) {
        let expected: [UInt8]
        do throws(TextDecodingError) {
            expected = try TextDecoder.utf8(bytes)
        } catch {
            self.init(bytes, .utf8)
            return
        }
        self =
            Encoding.allCases.lazy.map { EncodedText(bytes, $0) }.first { $0.utf8 == expected }
            ?? EncodedText(bytes, .utf8)
    }

    private init(_ bytes: [UInt8], _ encoding: Encoding) {
        (self.bytes, self.encoding) = (bytes, encoding)
        guard encoding != .utf8 else {
            decode(bytes, as: UTF8.self, unitSize: 1)
            return
        }
        let units: [UInt16] = stride(from: 0, to: bytes.count - 1, by: 2).map { index in
            let (first, second) = (UInt16(bytes[index]), UInt16(bytes[index + 1]))
            return encoding == .utf16Little ? second << 8 | first : first << 8 | second
        }
        decode(units, as: UTF16.self, unitSize: 2)
    }

    private mutating func decode<Form: Unicode.Encoding>(_ units: [Form.CodeUnit], as _: Form.Type, unitSize: Int) {
        var (parser, input) = (Form.ForwardParser(), units.makeIterator())
        var (offset, isAfterReturn): (Int, Bool) = (0, false)
        while true {
            let (scalar, count): (Unicode.Scalar, Int)
            switch parser.parseScalar(from: &input) {
            case .emptyInput: return
            case .valid(let encoded): (scalar, count) = (Form.decode(encoded), encoded.count)
            case .error(let length): (scalar, count) = ("\u{FFFD}", length)
            }
            let range: Range<Int> = offset..<offset + count * unitSize
            if scalar == "\n", isAfterReturn, let start = ranges.popLast()?.lowerBound {
                ranges.append(start..<range.upperBound)
            } else if scalar != "\u{FEFF}" || scalars.last ?? "\n" != "\n" {
                scalars.append(scalar == "\r" ? "\n" : scalar)
                ranges.append(range)
            }
            (offset, isAfterReturn) = (range.upperBound, scalar == "\r")
        }
    }

    /// The scalars as the parser takes them.
    var utf8: [UInt8] { Array(String(String.UnicodeScalarView(scalars)).utf8) }

    /// New lines end like the line on which the edit begins.
    func replacing(_ range: Range<Int>, with text: String) -> EncodedText {
        let feed: Int? =
            scalars[range.lowerBound...].firstIndex(of: "\n") ?? scalars[..<range.lowerBound].lastIndex(of: "\n")
        let lineEnd: [UInt8] = feed.map { Array(bytes[ranges[$0]]) } ?? encoding.bytes(of: "\n")
        let lines: [[UInt8]] = text.unicodeScalars.split(separator: "\n", omittingEmptySubsequences: false).map {
            encoding.bytes(of: String($0))
        }
        let start: Int = range.lowerBound < ranges.count ? ranges[range.lowerBound].lowerBound : bytes.count
        let end: Int = range.isEmpty ? start : ranges[range.upperBound - 1].upperBound
        var edited: [UInt8] = bytes
        edited.replaceSubrange(start..<end, with: Array(lines.joined(separator: lineEnd)))
        return EncodedText(edited, encoding)
    }
}
