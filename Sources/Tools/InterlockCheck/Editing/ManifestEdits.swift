import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Planning

/// Changes to objects in manifest files. Nothing is written before `write`.
package struct ManifestEdits {
    private var files: [(source: SourceText, editor: YAMLEditor)] = []
    /// The errors of the files that are not YAML, such as the templates of a chart.
    private var unread: [CheckFinding] = []

    package init(_ texts: [SourceText]) {
        for text in texts {
            do throws(CheckFinding) { files.append((text, try YAMLEditor(text))) } catch { unread.append(error) }
        }
    }

    /// Changes the only manifest of an object, and returns the name of its file. A manifest may leave out the namespace.
    mutating func change(_ kind: TargetKind, _ key: ObjectKey, _ change: (ManifestObject) throws -> JSONValue) throws
        -> String
    {
        let title = printable("\(kind.name) \(key)")
        let found: [(file: Int, object: ManifestObject)] = files.indices.flatMap { file in
            files[file].editor.file.objects.filter {
                NamespaceObjects.target(of: $0.value).kind == kind && $0.name == key.name
                    && $0.namespace ?? key.namespace == key.namespace
            }.map { (file, $0) }
        }
        guard let (file, object) = found.first else {
            let cause: String = unread.first.map { " (\(ClientError(finding: $0).message))" } ?? ""
            throw ClientError(
                .invalid,
                "no YAML document in these files defines \(title)\(cause); specify its file, or edit its source manually"
            )
        }
        guard found.count == 1 else {
            let places = printable(found.map(\.object.place.description).joined(separator: ", "))
            throw ClientError(.invalid, "\(title) is defined in several places (\(places)); specify one file")
        }
        let name: String = files[file].source.name
        var editor: YAMLEditor = files[file].editor
        guard editor.set(try change(object), at: object.root, inDocument: object.documentNumber) else {
            throw ClientError(
                .invalid,
                "cannot edit \(title) in \(printable(name)) without changing other values; edit the file manually")
        }
        files[file].editor = editor
        return name
    }

    /// The new content of each changed file.
    var results: [(source: SourceText, bytes: [UInt8])] {
        files.map { ($0.source, $0.editor.text.bytes) }.filter { $0.storedBytes != $1 }
    }

    package func write() throws {
        // `sign` waits for its user, who may have edited a file in the meantime.
        for (source, _) in results
        where try UserFile.bytes(of: source.name, limit: InputFiles.maximumBytes) != source.storedBytes {
            throw ClientError(
                .conflict, "\(printable(source.name)) has changed since it was read; run the command again")
        }
        for (source, bytes) in results { try UserFile.write(bytes, to: source.name) }
    }
}
