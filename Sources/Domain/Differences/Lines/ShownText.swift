import JSON
import Text
import YAML

/// Writes text so that two different texts never look the same.
enum ShownText {
    typealias Piece = ChangeDifference.Piece

    private static let signs: [Unicode.Scalar: String] = [" ": "␣", "\t": "⇥", "\r": "␍"]
    /// The signs, and the one with which a terminal continues a line.
    private static let reserved: Set<Unicode.Scalar> = ["␣", "⇥", "␍", "↪"]

    /// A key or a value on one line. It has quotes where it could pass for another type, or for a part of a difference.
    static func inline(_ value: JSONValue) -> String {
        guard let text = value.stringValue else { return value.text() }
        if text.utf8.contains(UInt8(ascii: "\n")) { return value.text() }
        let yaml = String(decoding: value.yaml().utf8.dropLast(), as: UTF8.self)
        let isPlain = yaml.utf8.count == text.utf8.count
        let imitates = text.unicodeScalars.contains { $0 == "(" || !($0.isASCII || $0.properties.isXIDContinue) }
        return isPlain && imitates ? value.text() : yaml
    }

    static func pieces(of text: String, _ mark: ChangeDifference.Line.Mark) -> [Piece] {
        pieces(of: TextComparer.Line(mark: mark, bytes: Array(text.utf8)[...]))
    }

    static func pieces(of line: TextComparer.Line) -> [Piece] {
        let text = String(decoding: line.bytes, as: UTF8.self)
        let isPlain = line.bytes.allSatisfy { $0 >= 0x20 && $0 < 0x7F && $0 != UInt8(ascii: "<") }
        if isPlain, line.differs.isEmpty, line.bytes.last != UInt8(ascii: " ") {
            return text.isEmpty ? [] : [Piece(text: text)]
        }
        let speller = Speller(line, text: text)
        var pieces: [Piece] = []
        for index in speller.scalars.indices {
            let sign = speller.sign(at: index)
            let piece = Piece(
                text: sign ?? String(speller.scalars[index]), kind: sign == nil ? .text : .sign,
                side: speller.differs[index] ? line.mark == .removed ? .before : .after : nil)
            if let last = pieces.indices.last, pieces[last].kind == piece.kind, pieces[last].side == piece.side {
                pieces[last].text += piece.text
            } else {
                pieces.append(piece)
            }
        }
        return pieces
    }

    /// Decides which scalars of a line need a sign.
    private struct Speller {
        let scalars: [Unicode.Scalar]
        let differs: [Bool]
        private let line: TextComparer.Line
        private let visibility: [VisibleText.Piece]
        /// Where the spaces at the end begin.
        private let end: Int

        init(_ line: TextComparer.Line, text: String) {
            self.line = line
            scalars = Array(text.unicodeScalars)
            visibility = VisibleText.pieces(of: text)
            differs =
                line.differs.isEmpty
                ? Array(repeating: false, count: scalars.count)
                : zip(line.bytes, line.differs).filter { !UTF8.isContinuation($0.0) }.map(\.1)
            end = scalars.lastIndex { $0 != " " }.map { $0 + 1 } ?? 0
        }

        func sign(at index: Int) -> String? {
            let scalar = scalars[index]
            if scalar == " " { return index >= end || isChangedSpace(at: index) ? signs[scalar] : nil }
            guard case .visible = visibility[index] else { return signs[scalar] ?? VisibleText.mark(for: scalar) }
            let imitatesSign =
                scalar.isASCII
                ? scalar == "<" && scalars[index...].starts(with: "<U+".unicodeScalars)
                : reserved.contains(scalar)
            return imitatesSign || isMistakable(at: index) ? VisibleText.mark(for: scalar) : nil
        }

        /// A single space between two words that differ needs no sign.
        private func isChangedSpace(at index: Int) -> Bool {
            guard differs[index] else { return false }
            let neighbours = [index - 1, index + 1].filter(scalars.indices.contains)
            return neighbours.count < 2 || neighbours.contains { scalars[$0] == " " }
                || !neighbours.contains { differs[$0] }
        }

        /// Other spaces, joiners that differ, and Greek or Cyrillic letters in a Latin word.
        private func isMistakable(at index: Int) -> Bool {
            let scalar = scalars[index]
            guard line.mark != .same, !scalar.isASCII else { return false }
            if line.hasDouble || scalar.properties.isWhitespace { return true }
            if !VisibleText.isVisible(scalar) { return differs[index] }
            guard (0x370...0x52F).contains(scalar.value) else { return false }
            return [index - 1, index + 1].filter(scalars.indices.contains).contains {
                scalars[$0].isASCII && scalars[$0].properties.isAlphabetic
            }
        }
    }
}
