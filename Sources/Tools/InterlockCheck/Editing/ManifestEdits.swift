import InterlockClient
import JSON
import KubeCore
import YAML

/// Changes to objects in manifest files. Nothing is written before `write`.
package struct ManifestEdits {
    private var files: [(name: String, original: String, editor: YAMLEditor)] = []

    /// Files that are not YAML, such as the templates of a chart, have no objects here.
    package init(_ texts: [SourceText]) {
        for text in texts {
            let original = String(decoding: text.bytes, as: UTF8.self)
            if let editor = try? YAMLEditor(original, source: text.name) { files.append((text.name, original, editor)) }
        }
    }

    /// Changes the only manifest of an object, and returns the name of its file. A manifest may leave out the namespace.
    @discardableResult
    package mutating func change(_ kind: String, _ key: ObjectKey, _ change: (JSONValue) throws -> JSONValue) throws
        -> String
    {
        let title = printable("\(kind) \(key)")
        let found = files.indices.flatMap { file in
            files[file].editor.values.enumerated().filter { _, object in
                object["kind"]?.stringValue == kind && object[path: "metadata", "name"]?.stringValue == key.name
                    && (object[path: "metadata", "namespace"]?.stringValue ?? key.namespace) == key.namespace
            }.map { (file: file, document: $0.offset, object: $0.element) }
        }
        guard let place = found.first else {
            throw ClientError(
                .invalid,
                "no YAML document in these files defines \(title); specify its file, or edit its source manually")
        }
        let names = printable(found.map { files[$0.file].name }.joined(separator: ", "))
        guard found.count == 1 else {
            throw ClientError(.invalid, "\(title) is defined in several places (\(names)); specify one file")
        }
        guard files[place.file].editor.set(try change(place.object), inDocument: place.document) else {
            throw ClientError(
                .invalid, "cannot edit \(title) in \(names) without changing other values; edit the file manually")
        }
        return files[place.file].name
    }

    package func write() throws {
        for file in files where file.editor.result != file.original {
            try UserFile.replaceText(of: file.name, with: file.editor.result)
        }
    }
}
