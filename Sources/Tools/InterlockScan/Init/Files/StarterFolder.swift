import FoundationEssentials
import InterlockClient

/// The folder into which `init` writes.
package struct StarterFolder: Sendable {
    let path: String

    package init(_ path: String) { self.path = path }

    /// Writes all files, or none if one of them would replace another.
    ///
    /// - Returns: the paths of an earlier run's files that this one does not have. They stay, because a sync would
    ///   delete their objects.
    package func write(_ starter: Starter, replacing: Bool) throws -> [String] {
        let files = starter.files
        guard !files.isEmpty else { return [] }
        let manager = FileManager.default
        let changed = files.filter { manager.contents(atPath: place(of: $0.path)) != Data($0.text.utf8) }
        let present = StarterFile.Path.allCases.filter { manager.fileExists(atPath: place(of: $0)) }
        if !replacing, let file = changed.first(where: { present.contains($0.path) }) {
            throw ClientError(
                .invalid,
                """
                \(printable(place(of: file.path))) exists and differs; choose another directory, or overwrite \
                the files with --force
                """
            )
        }
        if let other = ["kustomization.yaml", "kustomization.yml"].first(where: {
            manager.fileExists(atPath: "\(path)/\($0)")
        }) {
            throw ClientError(
                .invalid,
                "\(printable(path)) has a \(other), and a directory can have only one; choose another directory")
        }
        do {
            try manager.createDirectory(atPath: "\(path)/tests", withIntermediateDirectories: true)
        } catch {
            throw ClientError(
                .failed, "the directory \(printable(path))/tests cannot be created: \(systemReason(of: error))")
        }
        for file in changed { try UserFile.write(Array(file.text.utf8), to: place(of: file.path)) }
        return present.filter { path in !files.contains { $0.path == path } }.map(place)
    }

    func place(of file: StarterFile.Path) -> String { (path.hasSuffix("/") ? path : path + "/") + file.rawValue }
}
