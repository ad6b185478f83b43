import JSON
import Text
import YAML

/// Changes values in YAML text, and keeps its comments and layout.
///
/// The parser reports where a value begins, but not where it ends. So each edit tries the possible ends, and takes the first
/// text that parses to exactly the wanted documents. A value that an alias shares has no such text.
struct YAMLEditor {
    private var text: [Unicode.Scalar]
    private var documents: [YAMLDocument]

    init(_ text: String, source: String) throws(YAMLError) {
        self.text = Array(text.unicodeScalars)
        documents = try YAMLParser.documents(in: Array(text.utf8), source: source)
    }

    var result: String { Self.string(text[...]) }
    var values: [JSONValue] { documents.map(\.value) }

    /// Returns false if the text cannot express the change. It may then have a part of it.
    mutating func set(_ new: JSONValue, at pointer: JSONPointer = JSONPointer(), inDocument index: Int) -> Bool {
        let old = documents[index].value.value(at: pointer)
        if old == new { return true }
        if let old = old?.objectValue, let new = new.objectValue, !old.isEmpty, old.keys.allSatisfy({ new[$0] != nil })
        {
            return new.allSatisfy { set($0.value, at: pointer.appending($0.key), inDocument: index) }
        }
        if let old = old?.arrayValue, let new = new.arrayValue, old.count == new.count {
            return new.indices.allSatisfy { set(new[$0], at: pointer.appending($0), inDocument: index) }
        }
        var wanted = values
        wanted[index] = Self.setting(new, at: pointer.tokens[...], in: wanted[index])
        let edits =
            old == nil
            ? insertions(of: new, at: pointer, documents[index]) : replacements(by: new, at: pointer, documents[index])
        for (range, replacement) in edits {
            var edited = text
            edited.replaceSubrange(range, with: replacement.unicodeScalars)
            // A candidate with the wrong end is often no YAML at all.
            guard let next = try? YAMLEditor(Self.string(edited[...]), source: documents[index].source),
                next.values == wanted
            else { continue }
            self = next
            return true
        }
        return false
    }

    private typealias Edit = (range: Range<Int>, text: String)

    /// After the last member of a block mapping, or before the first member of a flow mapping.
    private func insertions(of value: JSONValue, at pointer: JSONPointer, _ document: YAMLDocument) -> [Edit] {
        guard let parent = pointer.parent, let key = pointer.tokens.last else { return [] }
        let keys = (document.value.value(at: parent)?.objectValue?.keys ?? []).compactMap {
            document.keyPosition(of: parent.appending($0))
        }
        guard let first = keys.first, let last = keys.last else { return [] }
        let (start, end) = (offset(of: first), blockEnd(of: last))
        return [
            (end..<end, Self.indented("\n" + JSONValue.object([key: value]).yaml(), to: last.column)),
            (start..<start, "\(JSONValue.string(key).text()): \(value.text()), "),
        ]
    }

    private func replacements(by value: JSONValue, at pointer: JSONPointer, _ document: YAMLDocument) -> [Edit] {
        guard let position = document.position(of: pointer) else { return [] }
        let keyPosition = document.keyPosition(of: pointer)
        let start = offset(of: position)
        let end = max(start, blockEnd(of: keyPosition ?? position))
        let lineEnd = text[start...].firstIndex(of: "\n") ?? text.count
        let ends =
            (start..<lineEnd).filter { ",}]".unicodeScalars.contains(text[$0]) || isBeforeComment($0, after: start) }
            + [
                lineEnd, end,
            ]
        let plain = String(value.yaml().dropLast())
        let hasLines = plain.unicodeScalars.contains("\n")
        var edits: [Edit] = []
        if value.objectValue == nil, value.arrayValue == nil, !hasLines, text[start...].first != "\"" {
            edits += ends.map { (start..<$0, plain) }
        } else if let keyPosition, let key = pointer.tokens.last, hasLines, offset(of: keyPosition) <= end {
            edits.append(
                (
                    offset(of: keyPosition)..<end,
                    Self.indented(JSONValue.object([key: value]).yaml(), to: keyPosition.column)
                ))
        }
        return edits + ends.map { (start..<$0, value.text()) }
    }

    /// Inside of quotes, `#` begins no comment.
    private func isBeforeComment(_ index: Int, after start: Int) -> Bool {
        guard index > start, text[index] == " ", text[index...].first(where: { $0 != " " }) == "#" else { return false }
        return !["\"", "'"].contains(text[start]) || text[index - 1] == text[start]
    }

    private var lines: [ArraySlice<Unicode.Scalar>] { text.split(separator: "\n", omittingEmptySubsequences: false) }

    private func offset(of position: SourcePosition) -> Int {
        min(
            text.count,
            (lines.dropFirst(max(0, position.line - 1)).first?.startIndex ?? text.count) + max(0, position.column - 1))
    }

    /// The end of the last line that belongs to the member with this key.
    private func blockEnd(of key: SourcePosition) -> Int {
        let rest = lines.dropFirst(max(0, key.line - 1))
        var end = rest.first?.endIndex ?? text.count
        for line in rest.dropFirst() {
            let content = line.drop { $0 == " " }
            if content.isEmpty { continue }
            let column = content.startIndex - line.startIndex + 1
            guard column > key.column || column == key.column && content.starts(with: ["-", " "]) else { break }
            end = line.endIndex
        }
        return end
    }

    private static func indented(_ yaml: String, to column: Int) -> String {
        String(yaml.dropLast()).replacingScalars {
            $0 == "\n" ? "\n" + String(repeating: " ", count: max(0, column - 1)) : nil
        }
    }

    private static func setting(_ new: JSONValue, at path: ArraySlice<String>, in value: JSONValue) -> JSONValue {
        guard let step = path.first else { return new }
        if var items = value.arrayValue, let index = Int(step), items.indices.contains(index) {
            items[index] = setting(new, at: path.dropFirst(), in: items[index])
            return .array(items)
        }
        var object = value
        object[step] = setting(new, at: path.dropFirst(), in: value[step] ?? [:])
        return object
    }

    private static func string(_ scalars: ArraySlice<Unicode.Scalar>) -> String {
        String(String.UnicodeScalarView(scalars))
    }
}
