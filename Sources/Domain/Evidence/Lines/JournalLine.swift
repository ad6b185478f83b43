import Glibc
import JSON
import KubeCore
import Text

/// One line of a journal, with its line break.
///
/// What a chain needs is read without parsing the whole line: the number in front and the hash at the end.
public struct JournalLine: Sendable {
    static let tail = Array(#","previous":""#.utf8)
    private static let head = Array(#"{"number":"#.utf8)
    /// `","previous":"`, 64 digits, `"}` and the line break.
    private static let tailCount = tail.count + 67

    public let bytes: ArraySlice<UInt8>
    public let number: Int
    /// The hash of the line before; nil in the first line of a file.
    public let previous: LineHash?

    /// Nil if this is not a line that a journal wrote.
    public init?(_ bytes: ArraySlice<UInt8>) {
        guard bytes.starts(with: Self.head), bytes.last == UInt8(ascii: "\n") else { return nil }
        var number = 0
        for byte in bytes.dropFirst(Self.head.count) {
            guard byte &- 0x30 < 10, number < 1 << 50 else { break }
            number = number * 10 + Int(byte - 0x30)
        }
        self.bytes = bytes
        self.number = number
        let end = bytes.suffix(Self.tailCount)
        if end.starts(with: Self.tail) {
            guard let hash = LineHash(String(decoding: end.dropFirst(Self.tail.count).prefix(64), as: UTF8.self)) else {
                return nil
            }
            previous = hash
        } else {
            previous = nil
        }
    }

    /// Whether these bytes are what a crash leaves of a line: its beginning, or zeros where the disk had not written it.
    static func isUnfinished(_ bytes: ArraySlice<UInt8>) -> Bool {
        let written = bytes.prefix { $0 != 0 }
        return bytes.last != UInt8(ascii: "\n") && (written.starts(with: head) || head.starts(with: written))
            && !written.contains(UInt8(ascii: "\r"))
    }

    public var hash: LineHash { LineHash(of: bytes) }

    /// The whole line as JSON.
    public func json() throws(EvidenceError) -> JSONValue {
        do throws(JSONError) {
            return try JSONValue(parsing: bytes)
        } catch {
            throw EvidenceError("is not valid JSON: \(error)")
        }
    }

    /// The act on this line.
    public func entry() throws(EvidenceError) -> JournalEntry {
        let json = try json()
        do throws(DecodingFailure) {
            return try JournalEntry(json: json)
        } catch {
            throw EvidenceError("is not a journal line: \(error)")
        }
    }

    /// Whether the line contains this text somewhere, as JSON has it.
    ///
    /// Much faster than parsing, so filters begin with it.
    public func contains(_ text: [UInt8]) -> Bool { Self.contains(text, in: bytes) }

    static func contains(_ text: [UInt8], in bytes: ArraySlice<UInt8>) -> Bool { offset(of: text, in: bytes) != nil }

    static func offset(of text: [UInt8], in bytes: ArraySlice<UInt8>) -> Int? {
        bytes.withUnsafeBytes { line in
            guard let first = text.first, let start = line.baseAddress else { return text.isEmpty ? 0 : nil }
            var offset = 0
            while offset + text.count <= line.count,
                let found = memchr(start + offset, Int32(first), line.count - text.count - offset + 1)
            {
                offset = start.distance(to: UnsafeRawPointer(found))
                if memcmp(found, text, text.count) == 0 { return offset }
                offset += 1
            }
            return nil
        }
    }
}
