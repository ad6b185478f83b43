import Foundation
import InterlockAPI
import JSON
import RepositoryRoot
import Testing
import YAML

/// The fields that documents name, and those in their YAML, are fields of the types.
@Suite("Fields in documents")
struct DocumentFieldsTests {
    /// Without the pages that are generated from the types.
    private static func documents() throws -> [String] {
        try Manual.pages().map(\.path).filter { !$0.hasPrefix("docs/reference/fields/") }
    }

    /// Each way to a field of any of the types, without the brackets of lists.
    private static func paths() throws -> Set<String> {
        var paths: Set<String> = []
        for resource in AnyResource.all {
            for node in SchemaNode.walk(try resource.schema()) {
                paths.insert(node.path.replacing("[]", with: "").replacing("{}", with: ""))
            }
        }
        return paths
    }

    @Test("every field path in a document exists in a type")
    func named() throws {
        let list = "Tests/System/Documents/foreign-fields.txt"
        let known = try Self.paths().union(Manual.words(in: list))
        var count = 0
        for document in try Self.documents() {
            let text = try ProjectFile.text(document)
            for match in text.matches(of: /`((?:spec|status)\.[A-Za-z.\[\]]*[A-Za-z])`/) {
                let path = String(match.output.1).replacing("[]", with: "")
                if !known.contains(path) {
                    Issue.record("\(document): there is no \(path); a field of another kind belongs in \(list)")
                }
                count += 1
            }
        }
        #expect(count > 20, "the expression finds the paths")
    }

    @Test("every field in the YAML of a document exists in its type", arguments: try documents())
    func yaml(document: String) throws {
        let text = try ProjectFile.text(document)
        for block in text.matches(of: /\n```yaml\n((?:.|\n)*?)\n```/) {
            // What is cut short for readers is left out.
            let source = String(block.output.1).replacing(", …", with: "").replacing("…", with: "x")
            for object in try YAMLParser.documents(in: source, source: document).map(\.value) {
                guard let resource = AnyResource.all.first(where: { $0.name == object["kind"]?.stringValue }) else {
                    continue
                }
                for part in ["spec", "status"] {
                    guard let value = object[part], let schema = try resource.schema()["properties"]?[part] else {
                        continue
                    }
                    #expect(unknown(in: value, schema, part) == [], "\(document)")
                }
            }
        }
    }

    private func unknown(in value: JSONValue, _ schema: JSONValue, _ path: String) -> [String] {
        if let items = schema["items"], let elements = value.arrayValue {
            return elements.flatMap { unknown(in: $0, items, path + "[]") }
        }
        guard let members = value.objectValue, let properties = schema["properties"]?.objectValue else { return [] }
        return members.flatMap { name, member -> [String] in
            guard let child = properties[name] else { return ["\(path).\(name)"] }
            return unknown(in: member, child, "\(path).\(name)")
        }
    }
}
