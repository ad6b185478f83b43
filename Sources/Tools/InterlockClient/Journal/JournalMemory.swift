import Evidence
import FoundationEssentials

/// A file of the reader with the ends of a journal's files, as they were at the last check.
package struct JournalMemory {
    let path: String

    package init(path: String) { self.path = path }

    /// Empty before the first check.
    package func heads() throws -> [KnownHead] {
        guard FileManager.default.fileExists(atPath: path) else { return [] }
        return try UserFile.text(of: path).split(separator: "\n").map { line in
            let parts = line.split(separator: " ", maxSplits: 1).map(String.init)
            guard parts.count == 2, let head = JournalHead(file: parts[0], text: parts[1]) else {
                throw ClientError(
                    .invalid, "\(printable(path)) is not a file that --remember wrote; specify a different file")
            }
            return KnownHead(head, from: printable(path))
        }
    }

    package func write(_ heads: [JournalHead]) throws {
        try UserFile.write(heads.flatMap { Array("\($0.file) \($0.text)\n".utf8) }, to: path)
    }
}
