import Differences
import JSON
import Text
import YAML

extension ChangeDifference {
    /// The document that a reader gets who skips the lines with this mark, and reads each sign as what it stands for.
    func document(without skipped: Line.Mark) throws -> JSONValue? {
        var rest = lines.flatMap(\.sides).filter { $0.mark != skipped }[...]
        var yaml = ""
        while let line = rest.popFirst() {
            var text = line.pieces.map { $0.meaning(isText: false) }.joined()
            if let header = ["|", "|-"].first(where: { text.hasSuffix(": " + $0) || text == "- " + $0 }) {
                let block = rest.prefix(while: \.isText)
                rest = rest[block.endIndex...]
                let value = block.map { $0.pieces.map { $0.meaning(isText: true) }.joined() }.joined(separator: "\n")
                let escaped = (value + (header == "|" ? "\n" : "")).unicodeScalars.map(\.escaped).joined()
                text = text.dropLast(header.count) + "\"\(escaped)\""
            }
            yaml += line.margin + text + "\n"
        }
        return try YAMLParser.documents(in: yaml, source: "difference").first?.value
    }

    /// The lines as a terminal has them, with `~` for a changed value.
    var shown: String {
        lines.filter { $0.fold != .unchanged }.map { "\($0.mark.sign) \($0.margin)\($0.text)" }.joined(separator: "\n")
    }

    var changedWords: [String] { lines.flatMap(\.pieces).filter { $0.side != nil }.map(\.text) }
}

extension ChangeDifference.Piece {
    fileprivate func meaning(isText: Bool) -> String {
        guard kind == .sign else { return kind == .text ? text : "" }
        return text.matches(of: /<U\+([0-9A-F]+)>|./.matchingSemantics(.unicodeScalar)).map { match in
            let signs: [Substring: Unicode.Scalar] = ["␣": " ", "⇥": "\t", "␍": "\r"]
            let scalar = match.1.flatMap { UInt32($0, radix: 16) }.flatMap(Unicode.Scalar.init) ?? signs[match.0] ?? "?"
            return isText || TerminalText.isSafe(scalar) ? String(scalar) : scalar.escaped
        }.joined()
    }
}

extension Unicode.Scalar {
    fileprivate var escaped: String { "\\U" + Hexadecimal.text(value, width: 8) }
}
