import Text

/// An input file. Reports show its lines.
package struct SourceText: Sendable {
    /// The path as the user gave it, or `standard input`.
    package let name: String
    /// In UTF-8 with line feeds. Other bytes stay as they are, for an error of the parser.
    package let bytes: [UInt8]
    /// As the file has them, for edits.
    let storedBytes: [UInt8]
    /// Whether the user named the file itself, and not its folder. Only then it must contain an object.
    var isNamed: Bool
    /// Nil if the bytes are no text.
    private let index: LineIndex?

    package init(name: String, bytes: [UInt8], isNamed: Bool = true) {
        self.name = name
        self.isNamed = isNamed
        storedBytes = bytes
        do throws(TextDecodingError) {
            let text = try TextDecoder.utf8(bytes)
            self.bytes = text
            index = LineIndex(text)
        } catch {
            self.bytes = bytes
            index = nil
        }
    }

    /// At most `count` characters of a line, from a column on; nil if the text does not have that position.
    func characters(ofLine line: Int, from column: Int, count: Int) -> [Unicode.Scalar]? {
        guard let start = index?.offset(ofLine: line, column: column, in: bytes) else { return nil }
        // A character has at most four bytes.
        let part = bytes[start...].prefix(4 * count).prefix { $0 != UInt8(ascii: "\n") }
        return Array(String(decoding: part, as: UTF8.self).unicodeScalars.prefix(count))
    }
}

extension SourceText {
    /// Whether a line looks like the beginning of a Kubernetes object.
    var mayHoldObjects: Bool {
        bytes.split(separator: UInt8(ascii: "\n")).contains { line in
            let start = String(decoding: line.prefix(16), as: UTF8.self).lowercased()
            return start.hasPrefix("apiversion") || start.hasPrefix("kind") || start.hasPrefix("{")
        }
    }
}

/// The position of a finding.
package struct SourcePlace: Sendable, Hashable {
    /// The name of the file; empty for a finding about no file.
    var source: String
    /// From 1; nil for a finding about the whole file.
    var line: Int?
    /// From 1, in characters.
    var column: Int?

    /// As in `pools.yaml:12:5`.
    package var description: String {
        if source.isEmpty { return "interlock check" }
        guard let line else { return source }
        return "\(source):\(line)" + (column.map { ":\($0)" } ?? "")
    }
}
