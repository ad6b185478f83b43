import JSON
import YAML

/// One object of a file: a document, or an item of a list. It knows its lines.
package struct ManifestObject: Sendable {
    package var value: JSONValue
    let source: SourceText
    private let document: YAMLDocument
    /// The position of the object in its document.
    let root: JSONPointer
    /// The position of its document in the file, from 0.
    private(set) var documentNumber: Int = 0

    var apiVersion: String { value["apiVersion"]?.stringValue ?? "" }
    var kind: String { value["kind"]?.stringValue ?? "" }
    var name: String { value[path: "metadata", "name"]?.stringValue ?? "" }
    /// Nil if the manifest leaves it to the tool that applies it.
    var namespace: String? { value[path: "metadata", "namespace"]?.stringValue.flatMap { $0.isEmpty ? nil : $0 } }

    init(value: JSONValue, source: SourceText, document: YAMLDocument, root: JSONPointer) {
        self.value = value
        self.source = source
        self.document = document
        self.root = root
    }

    /// The position of the object's name, as in `pools.yaml:12:5`.
    var place: SourcePlace { place(of: "metadata.name") }

    /// The object of a document, or the items of its list.
    static func objects(of document: YAMLDocument, number: Int, source: SourceText) -> [ManifestObject] {
        objects(document.value, document, source, JSONPointer()).map { object in
            var object = object
            object.documentNumber = number
            return object
        }
    }

    private static func objects(
        _ value: JSONValue, _ document: YAMLDocument, _ source: SourceText, _ root: JSONPointer
    ) -> [ManifestObject] {
        // The objects of a misspelled list are checked too, so that a typing error does not hide them.
        let field: String = ["items", "Items", "item"].first { value[$0] != nil } ?? "items"
        guard case .array(let items)? = value[field], isList(value["kind"]?.stringValue, items) else {
            return [ManifestObject(value: value, source: source, document: document, root: root)]
        }
        return items.enumerated().flatMap { index, item in
            objects(item, document, source, root.appending(field).appending(index))
        }
    }

    private static func isList(_ kind: String?, _ items: [JSONValue]) -> Bool {
        guard let kind else { return !items.isEmpty && items.allSatisfy { $0["kind"] != nil } }
        return kind.lowercased().hasSuffix("list") || kind.lowercased() == "lists"
    }

    /// The position of a field, as in `spec.changes[0].target`. For a missing field, that of its closest parent.
    func place(of field: String) -> SourcePlace {
        let pointer = JSONPointer(root.tokens + FieldPath.tokens(of: field, in: value))
        return place(document.nearestPosition(of: pointer))
    }

    /// The position inside a text field. If the file writes the text in another form, the position of the field.
    func place(of field: String, line: Int, column: Int) -> SourcePlace {
        let start = place(of: field)
        guard let first = start.line, case .string(let text)? = self.field(field) else { return start }
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        guard line >= 1, line <= lines.count else { return start }
        let wanted = Array(lines[line - 1].unicodeScalars)
        if wanted.isEmpty { return start }
        // The text of a YAML block begins in the next line.
        for number in [first + line - 1, first + line] {
            let from = number == first ? start.column ?? 1 : 1
            // Indentation, quotes or an anchor can be before the text.
            guard let written = source.characters(ofLine: number, from: from, count: wanted.count + 256),
                let found = written.firstRange(of: wanted)?.lowerBound
            else { continue }
            return SourcePlace(source: source.name, line: number, column: from - 1 + found + column)
        }
        return start
    }

    /// The position of the field's key, for an unknown field.
    func keyPlace(of field: String) -> SourcePlace {
        let pointer = JSONPointer(root.tokens + FieldPath.tokens(of: field, in: value))
        return place(document.keyPosition(of: pointer) ?? document.nearestPosition(of: pointer))
    }

    /// The position of the value or key at a path. For a missing one, that of its closest parent.
    func place(at path: [String], isKey: Bool) -> SourcePlace {
        var pointer = JSONPointer(root.tokens + path)
        guard isKey else { return place(document.nearestPosition(of: pointer)) }
        while document.position(of: pointer) == nil, let parent = pointer.parent { pointer = parent }
        return place(document.keyPosition(of: pointer) ?? document.nearestPosition(of: pointer))
    }

    func field(_ field: String) -> JSONValue? {
        value.value(at: JSONPointer(FieldPath.tokens(of: field, in: value)))
    }

    private func place(_ position: SourcePosition) -> SourcePlace {
        SourcePlace(source: source.name, line: position.line, column: position.column)
    }
}

/// Fields as users write them: `spec.changes[0].target`.
enum FieldPath {
    /// The tokens of a JSON pointer. A key of `value` can contain dots, as labels do.
    static func tokens(of field: String, in value: JSONValue) -> [String] {
        var tokens: [String] = []
        var value: JSONValue? = value
        var rest = field[...]
        while let first = rest.first {
            if first == "." {
                rest = rest.dropFirst()
                continue
            }
            let token: Substring
            if first == "[" {
                token = rest.dropFirst().prefix { $0 != "]" }
                rest = rest.dropFirst(token.count + 2)
            } else {
                let known = value?.objectValue.flatMap { longestKey(of: $0, beginning: rest) }
                token = known ?? rest.prefix { !".[".contains($0) }
                rest = rest.dropFirst(token.count)
            }
            tokens.append(String(token))
            value = value?.value(at: JSONPointer([String(token)]))
        }
        return tokens
    }

    /// Looks up each possible end, because an object can have many keys. No key of a label is longer than 317 characters.
    private static func longestKey(of object: JSONObject, beginning text: Substring) -> Substring? {
        let ends = text.prefix(318).indices.filter { ".[".contains(text[$0]) } + [text.endIndex]
        return ends.last { object[String(text[..<$0])] != nil }.map { text[..<$0] }
    }
}
