import Evidence
import ObjectStorage

/// Copies the journal's files to a bucket, in parts.
struct JournalCopies: Sendable {
    let bucket: Bucket
    let files: JournalFiles

    /// Copies everything that is not there yet. If several processes share the folder, one of them copies.
    ///
    /// A file that cannot be read is named in the error, after all others were copied.
    func update() async throws {
        guard let lock = try await files.lock() else { return }
        defer { withExtendedLifetime(lock) {} }
        var problems: [String: EvidenceError] = [:]
        for file in try files.folder.files() {
            do {
                while let part = try await files.nextPart(of: file) {
                    try await bucket.put(part.name, part.bytes)
                    try await files.markCopied(part)
                    // Lines can arrive faster than a bucket answers. They wait for the next update, so that this one ends.
                    if part.isLast { break }
                }
            } catch let problem as EvidenceError {
                problems[file] = problem
            }
        }
        // The retention may have removed a file meanwhile.
        let failed = problems.isEmpty ? [] : try files.folder.files().compactMap { problems[$0] }
        guard let first = failed.first else { return }
        let more = failed.count > 1 ? ", and \(failed.count - 1) more files failed" : ""
        throw EvidenceError("\(first)\(more); all other files were copied")
    }
}
