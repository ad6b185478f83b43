import KubeCore

/// What a controller needs to know about its folder, apart from the lines.
extension JournalFolder {
    private var handoverPath: String { "\(path)/handover.json" }

    /// The note that the last leader left for the next one; nil if there is none.
    package func handover() throws(EvidenceError) -> [UInt8]? {
        guard FileDescriptor.exists(handoverPath) else { return nil }
        var bytes: [UInt8] = []
        _ = try FileDescriptor.reading(handoverPath).read(1 << 18, into: &bytes)
        return bytes
    }

    package func replaceHandover(with bytes: [UInt8]) throws(EvidenceError) {
        try FileDescriptor.replace(handoverPath, with: bytes)
    }

    /// In bytes, by file. A file that cannot be opened is left out: the retention may just have removed it.
    package func sizes() throws(EvidenceError) -> [String: Int] {
        var sizes: [String: Int] = [:]
        for file in try files() {
            sizes[file] = try? paths(of: file).reduce(0) { try $0 + FileDescriptor.reading($1).size }
        }
        return sizes
    }

    /// Whether the writer of the newest file has ended before it signed its last lines.
    package var endsUnsigned: Bool {
        // What cannot be read cannot be signed, and `verify` reports it.
        guard let file = try? files().last, let found = try? end(of: file) else { return false }
        return found.other.hasEnded && !found.isSigned
    }

    /// The time in the name of a file.
    package static func start(of file: String) -> Timestamp? {
        var text: [Character] = Array(file.prefix(16))
        guard text.count == 16 else { return nil }
        for (index, separator) in [(13, ":"), (11, ":"), (6, "-"), (4, "-")] as [(Int, Character)] {
            text.insert(separator, at: index)
        }
        return Timestamp(parsing: String(text))
    }
}
