import JSON

/// A document with lists of any length. It is written entry by entry, so its whole text is never in memory.
package struct ListDocument {
    private enum Member {
        case value(JSONValue)
        /// Not empty.
        case list([PackedJSON])
    }

    private var members: [(name: String, member: Member)] = []
    /// The bytes that are written at once.
    private static let portion: Int = 64 * 1024

    package init(kind: String) { add("kind", .string(kind)) }

    package mutating func add(_ name: String, _ value: JSONValue) { members.append((name, .value(value))) }

    package mutating func add(_ name: String, entries: [PackedJSON]) {
        members.append((name, entries.isEmpty ? .value([]) : .list(entries)))
    }

    /// The whole document.
    var json: JSONValue {
        .object(
            JSONObject(
                members.map { name, member in
                    switch member {
                    case .value(let value): (name, value)
                    case .list(let entries): (name, .array(entries.map(\.value)))
                    }
                }))
    }

    /// Writes the text that `DocumentText` has for the whole document.
    package func write(asYAML isYAML: Bool, to terminal: Terminal) {
        var lines: [String] = []
        var size = 0
        func add(_ text: String) {
            lines.append(text)
            size += text.utf8.count
            guard size >= Self.portion else { return }
            terminal.document(lines.joined(separator: "\n"))
            (lines, size) = ([], 0)
        }
        if isYAML { writeYAML(add) } else { writeJSON(add) }
        if !lines.isEmpty { terminal.document(lines.joined(separator: "\n")) }
    }

    private func writeYAML(_ add: (String) -> Void) {
        for (name, member) in members {
            switch member {
            case .value(let value): add(DocumentText.yaml(of: [name: value]))
            case .list(let entries):
                // The entries of a list are not indented under their name.
                add(DocumentText.yaml(of: [name: [entries[0].value]]))
                for entry in entries.dropFirst() { add(DocumentText.yaml(of: [entry.value])) }
            }
        }
    }

    private func writeJSON(_ add: (String) -> Void) {
        add("{")
        for (place, (name, member)) in members.enumerated() {
            let (start, end) = ("  \(JSONValue.string(name).text()): ", place + 1 < members.count ? "," : "")
            switch member {
            case .value(let value): add(start + Self.text(of: value, indent: 2) + end)
            case .list(let entries):
                add(start + "[")
                for (place, entry) in entries.enumerated() {
                    add("    " + Self.text(of: entry.value, indent: 4) + (place + 1 < entries.count ? "," : ""))
                }
                add("  ]" + end)
            }
        }
        add("}")
    }

    /// With each line but the first indented. JSON has no line break inside a string.
    private static func text(of value: JSONValue, indent: Int) -> String {
        let lineBreak = UInt8(ascii: "\n")
        let lines = DocumentText.of(value).utf8.split(separator: lineBreak).map { String(Substring($0)) }
        return lines.joined(separator: "\n" + String(repeating: " ", count: indent))
    }
}
