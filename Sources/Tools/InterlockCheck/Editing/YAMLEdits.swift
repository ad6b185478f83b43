import JSON
import Text
import YAML

/// The changes of text that may add, replace or remove one value of a document, the smallest first.
struct YAMLEdits {
    struct Edit {
        /// From the end of the text to its beginning, so that each range is still valid at its turn.
        let parts: [(range: Range<Int>, text: String)]

        init(_ range: Range<Int>, _ text: String) { parts = [(range, text)] }

        /// Leaves the text between the two as it is. Writing a comment again would lose its invalid bytes.
        init(_ first: Edit, _ second: Edit) { parts = second.parts + first.parts }
    }

    let layout: YAMLLayout
    let document: YAMLDocument

    /// Adds a member to a mapping that has others, or an element to a list that has others.
    func insertions(of value: JSONValue, at pointer: JSONPointer) -> [Edit] {
        guard let parent = pointer.parent, let token = pointer.tokens.last else { return [] }
        let siblings: [JSONPointer] = parts(of: parent)
        let isMember: Bool = document.value[parent]?.objectValue != nil
        guard let first = siblings.first.flatMap(start), let index = isMember ? siblings.count : Int(token) else {
            return []
        }
        guard !isFlow(parent) else {
            let separator: String =
                layout.beginsLine(first) ? ",\n" + layout.string(layout.lineStart(at: first)..<first) : ", "
            let item: String = (isMember ? Self.json(.string(token)) + ": " : "") + Self.json(value)
            // At the beginning, a member needs no comma on another member's line.
            if isMember { return [Edit(first..<first, item + separator)] }
            if index < siblings.count { return start(siblings[index]).map { [Edit($0..<$0, item + separator)] } ?? [] }
            return flowEnd(siblings[index - 1]).map { [Edit($0..<$0, separator + item)] } ?? []
        }
        guard let neighbor = blockStart(siblings[max(0, index - 1)]) else { return [] }
        let depth: Int = layout.indentation(at: neighbor)
        let lines: String = Self.block(isMember ? .object([token: value]) : [value], depth: depth)
        guard index > 0 else { return [Edit(neighbor..<neighbor, lines + Self.lineBreak(depth))] }
        return layout.blockEnds(from: neighbor).map { Edit($0..<$0, Self.lineBreak(depth) + lines) }
    }

    /// Removes a member or an element that is not the only one.
    func removals(at pointer: JSONPointer) -> [Edit] {
        guard let parent = pointer.parent else { return [] }
        let siblings: [JSONPointer] = parts(of: parent)
        guard siblings.count > 1, let index = siblings.firstIndex(of: pointer) else { return [] }
        let next: JSONPointer? = siblings.dropFirst(index + 1).first
        guard !isFlow(parent) else {
            if let next { return Self.deletion(from: start(pointer), to: start(next)) }
            return Self.deletion(from: flowEnd(siblings[index - 1]), to: flowEnd(pointer))
        }
        guard let begin = blockStart(pointer) else { return [] }
        // The dash before the first member of an element must stay.
        guard layout.beginsLine(begin) else { return Self.deletion(from: begin, to: next.flatMap(blockStart)) }
        return layout.blockEnds(from: begin).map { Edit(layout.lines(from: begin, to: $0), "") }
    }

    func replacements(by value: JSONValue, at pointer: JSONPointer) -> [Edit] {
        guard let parent = pointer.parent, let begin = document.position(of: pointer).map(layout.offset) else {
            return []
        }
        let inline: [String] = inlineForms(of: value, replacing: layout.scalar(at: begin))
        guard !isFlow(parent) else { return inline.map { Edit(begin..<layout.flowEnd(from: begin), $0) } }
        guard let head = blockStart(pointer) else { return [] }
        let isMember: Bool = document.keyPosition(of: pointer) != nil
        guard let colon = isMember ? layout.colonEnd(ofKey: head) : head + 1 else { return [] }
        let isEnclosed: Bool = layout.scalar(at: begin).map("\"'[{".unicodeScalars.contains) ?? false
        let isAbsent: Bool = document.value[pointer] == .null && layout.contentEnd(from: colon) == colon
        let end: Int = isAbsent ? colon : isEnclosed ? layout.flowEnd(from: begin) : layout.contentEnd(from: begin)
        // The value of an alias is written somewhere else.
        guard end >= colon else { return [] }
        let blockEnds: [Int] = layout.blockEnds(from: head).filter { $0 >= end }
        var edits: [Edit] = []
        // What follows a key or a dash. A key of one letter keeps the first line predictable.
        let written: String = Self.block(isMember ? ["k": value] : [value], depth: layout.indentation(at: head))
        let tail: Substring.UnicodeScalarView = written.unicodeScalars.dropFirst(isMember ? 2 : 1)
        if let feed = tail.firstIndex(of: "\n") {
            // A comment on the line of the key stays there.
            let lineEnd: Int = layout.lineEnd(at: end)
            edits.append(Edit(Edit(colon..<end, String(tail[..<feed])), Edit(lineEnd..<lineEnd, String(tail[feed...]))))
            edits += blockEnds.map { Edit(colon..<$0, String(tail)) }
        }
        let headEnd: Int = layout.lineEnd(at: colon)
        for form in inline {
            if begin > headEnd, document.value[pointer]?.stringValue == nil {
                edits += blockEnds.map { Edit(Edit(colon..<colon, " " + form), Edit(headEnd..<$0, "")) }
            }
            edits.append(isAbsent ? Edit(colon..<colon, " " + form) : Edit(begin..<end, form))
            edits += blockEnds.map { Edit(colon..<$0, " " + form) }
        }
        return edits
    }

    /// The ways to write a value on one line, first the one in the style of the old value.
    private func inlineForms(of value: JSONValue, replacing first: Unicode.Scalar?) -> [String] {
        let plain = String(value.yaml().unicodeScalars.dropLast())
        guard !layout.isJSON, first != "\"", value.objectValue == nil, value.arrayValue == nil,
            !plain.unicodeScalars.contains("\n")
        else { return [Self.json(value)] }
        let quoted: [String] = first == "'" && value.stringValue == plain ? ["'\(plain)'"] : []
        return quoted + [plain, Self.json(value)]
    }

    private func parts(of pointer: JSONPointer) -> [JSONPointer] {
        let value: JSONValue? = document.value[pointer]
        return value?.objectValue?.keys.map { pointer.appending($0) }
            ?? (value?.arrayValue ?? []).indices.map { pointer.appending($0) }
    }

    /// Whether the mapping or list at `pointer` is in brackets.
    private func isFlow(_ pointer: JSONPointer) -> Bool {
        guard var begin = document.position(of: pointer).map(layout.offset) else { return false }
        // An anchor or a tag comes before the bracket.
        while layout.scalar(at: begin) == "&" || layout.scalar(at: begin) == "!" {
            while let sign = layout.scalar(at: begin), sign != " ", sign != "\n" { begin += 1 }
            while layout.scalar(at: begin) == " " { begin += 1 }
        }
        return layout.scalar(at: begin) == "{" || layout.scalar(at: begin) == "["
    }

    /// The key of a member, or the value of an element.
    private func start(_ pointer: JSONPointer) -> Int? {
        (document.keyPosition(of: pointer) ?? document.position(of: pointer)).map(layout.offset)
    }

    /// The key of a member, or the dash of an element.
    private func blockStart(_ pointer: JSONPointer) -> Int? {
        document.keyPosition(of: pointer).map(layout.offset)
            ?? start(pointer).flatMap { layout.place(of: "-", before: $0) }
    }

    private func flowEnd(_ pointer: JSONPointer) -> Int? {
        document.position(of: pointer).map { layout.flowEnd(from: layout.offset(of: $0)) }
    }

    private static func deletion(from start: Int?, to end: Int?) -> [Edit] {
        guard let start, let end, start < end else { return [] }
        return [Edit(start..<end, "")]
    }

    /// JSON that is also YAML, which forbids control characters and takes some others for line breaks.
    private static func json(_ value: JSONValue) -> String {
        value.text().replacingScalars { scalar in
            let isSpecial: Bool =
                (0x7F...0x9F).contains(scalar.value) || [0x2028, 0x2029, 0xFEFF, 0xFFFE, 0xFFFF].contains(scalar.value)
            return isSpecial ? "\\u" + Hexadecimal.text(scalar.value, width: 4) : nil
        }
    }

    private static func lineBreak(_ depth: Int) -> String { "\n" + String(repeating: " ", count: depth) }

    /// The value in block style, for a place with `depth` characters before it. Empty lines get no indentation.
    private static func block(_ value: JSONValue, depth: Int) -> String {
        let lines = value.yaml().unicodeScalars.dropLast().split(separator: "\n", omittingEmptySubsequences: false)
        return lines.enumerated().map { ($0 == 0 ? "" : $1.isEmpty ? "\n" : lineBreak(depth)) + String($1) }.joined()
    }
}
