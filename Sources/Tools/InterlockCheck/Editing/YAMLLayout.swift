import YAML

/// Finds where the parts of a YAML text end. The parser reports only where they begin.
///
/// All places are offsets of scalars. An answer can be wrong for unusual syntax, so `YAMLEditor` verifies each edit.
struct YAMLLayout {
    let text: [Unicode.Scalar]

    /// Whether edits must be written in JSON, because other readers of the file may not know YAML.
    var isJSON: Bool { text.lazy.filter { !Self.isSpace($0) }.starts(with: ["{", "\""]) }

    func string(_ range: Range<Int>) -> String { String(String.UnicodeScalarView(text[range])) }

    func scalar(at offset: Int) -> Unicode.Scalar? { text.indices.contains(offset) ? text[offset] : nil }

    func offset(of position: SourcePosition) -> Int {
        var start: Int = 0
        for _ in 1..<max(1, position.line) { start = min(text.count, lineEnd(at: start) + 1) }
        return min(text.count, start + max(0, position.column - 1))
    }

    func lineStart(at offset: Int) -> Int { text[..<offset].lastIndex(of: "\n").map { $0 + 1 } ?? 0 }

    func lineEnd(at offset: Int) -> Int { text[offset...].firstIndex(of: "\n") ?? text.count }

    func indentation(at offset: Int) -> Int { offset - lineStart(at: offset) }

    func beginsLine(_ offset: Int) -> Bool { text[lineStart(at: offset)..<offset].allSatisfy(Self.isSpace) }

    /// The place of `sign`, if only white space is between it and `offset`.
    func place(of sign: Unicode.Scalar, before offset: Int) -> Int? {
        text[..<offset].lastIndex { !Self.isSpace($0) }.flatMap { text[$0] == sign ? $0 : nil }
    }

    /// The place after the colon of the key that begins at `key`.
    func colonEnd(ofKey key: Int) -> Int? {
        let isQuoted: Bool = scalar(at: key) == "\"" || scalar(at: key) == "'"
        return ((isQuoted ? quoteEnd(from: key) : key)..<text.count).first {
            text[$0] == ":" && (isQuoted || scalar(at: $0 + 1).map(Self.isSpace) ?? true)
        }.map { $0 + 1 }
    }

    /// The end of what a line has from `start` on, without a comment and trailing spaces.
    func contentEnd(from start: Int) -> Int {
        let limit: Int = (start..<lineEnd(at: start)).first(where: isComment) ?? lineEnd(at: start)
        return text[start..<limit].lastIndex { !Self.isSpace($0) }.map { $0 + 1 } ?? start
    }

    /// The end of a value in quotes or brackets, or of a plain one inside of brackets.
    func flowEnd(from start: Int) -> Int {
        var (index, end, depth): (Int, Int, Int) = (start, start, 0)
        while index < text.count {
            let sign: Unicode.Scalar = text[index]
            if isComment(index) {
                index = lineEnd(at: index)
                continue
            }
            if sign == "\"" || sign == "'", index == start || depth > 0 && "[{,:".unicodeScalars.contains(text[end - 1])
            {
                end = quoteEnd(from: index)
                guard depth > 0 else { return end }
                index = end
                continue
            }
            if depth == 0, ",]}".unicodeScalars.contains(sign) { return end }
            index += 1
            if !Self.isSpace(sign) { end = index }
            if sign == "[" || sign == "{" { depth += 1 }
            if sign == "]" || sign == "}" {
                depth -= 1
                if depth == 0 { return end }
            }
        }
        return end
    }

    /// The possible ends of the member or list element whose key or dash is at `start`: without the comments after it,
    /// and with the indented ones, which can be the last lines of a literal text.
    func blockEnds(from start: Int) -> [Int] {
        let (depth, isElement): (Int, Bool) = (indentation(at: start), isDash(start))
        var (content, indented): (Int, Int) = (lineEnd(at: start), lineEnd(at: start))
        var end: Int = content
        while end < text.count {
            let line: Int = end + 1
            end = lineEnd(at: line)
            guard let first = text[line..<end].firstIndex(where: { !Self.isSpace($0) }) else { continue }
            if text[first] == "#" {
                if first - line > depth { indented = end }
                continue
            }
            // A list may be indented as far as its key.
            guard first - line > depth || first - line == depth && !isElement && isDash(first) else { break }
            (content, indented) = (end, end)
        }
        return content == indented ? [content] : [content, indented]
    }

    /// The whole lines from `start` to `end`, with one line break.
    func lines(from start: Int, to end: Int) -> Range<Int> {
        end < text.count ? lineStart(at: start)..<end + 1 : max(0, lineStart(at: start) - 1)..<end
    }

    private func quoteEnd(from start: Int) -> Int {
        var index: Int = start + 1
        while index < text.count {
            let isEscape: Bool =
                text[start] == "\"" ? text[index] == "\\" : text[index] == "'" && scalar(at: index + 1) == "'"
            if !isEscape, text[index] == text[start] { return index + 1 }
            index += isEscape ? 2 : 1
        }
        return text.count
    }

    private func isDash(_ offset: Int) -> Bool {
        scalar(at: offset) == "-" && scalar(at: offset + 1).map(Self.isSpace) ?? true
    }

    private func isComment(_ offset: Int) -> Bool {
        text[offset] == "#" && scalar(at: offset - 1).map(Self.isSpace) ?? true
    }

    private static func isSpace(_ scalar: Unicode.Scalar) -> Bool { scalar == " " || scalar == "\t" || scalar == "\n" }
}
