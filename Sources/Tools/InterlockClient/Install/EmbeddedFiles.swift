import CManifests

/// The YAML files of manifests/ and examples/story, which are compiled into this program.
package enum EmbeddedFiles {
    /// Sorted by path.
    package static let all = UnsafeBufferPointer(start: il_carried_files(), count: Int(il_carried_count())).map {
        file in
        (
            path: String(cString: file.path),
            text: String(decoding: UnsafeRawBufferPointer(start: file.text, count: file.count), as: UTF8.self)
        )
    }
}

extension EmbeddedFiles {
    package static func text(of path: String) throws -> String {
        guard let file = all.first(where: { $0.path == path }) else {
            throw ClientError(.failed, "this binary does not contain the example \(path)")
        }
        return file.text
    }
}
