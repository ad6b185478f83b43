extension JournalFolder {
    /// Opens a journal to read it. A directory without journal files is an error, because an empty result would claim
    /// that nothing happened.
    package init(reading path: String) throws(EvidenceError) {
        self.init(path)
        guard try files().isEmpty else { return }
        throw EvidenceError("\(path) has no journal files; \(try advice())")
    }

    /// Files such as `NAME.jsonl.gz` without an uncompressed copy. No reader sees their events.
    func compressedFiles() throws(EvidenceError) -> [String] {
        let readable = Set(try files())
        return try Self.entries(of: path).sorted().filter { entry in
            let file = String(entry.prefix { $0 != "." })
            return Self.isName(file) && entry.hasPrefix(file + Self.suffix + ".") && !readable.contains(file)
        }
    }

    private func advice() throws(EvidenceError) -> String {
        if let file = try compressedFiles().first { return "decompress files such as \(file)" }
        let inner = try Self.entries(of: path).sorted().filter { $0 != ".." }
            .map { path + (path.hasSuffix("/") ? "" : "/") + $0 }
            .first { (try? JournalFolder($0).files().isEmpty) == false }
        return inner.map { "did you mean \($0)?" }
            ?? "specify the controller's --journal directory, or a copy of its bucket"
    }
}

extension JournalDamage {
    /// The damage that is known before a line is read.
    init(of folder: JournalFolder) throws(EvidenceError) {
        self.init()
        for file in try folder.compressedFiles() {
            addUnreadableFile(EvidenceError("\(file) was skipped; decompress it"))
        }
    }
}
