import Text

/// Writes and reads files in the format of `tar` (POSIX ustar).
struct TarArchive {
    private static let block = 512
    /// In seconds since 1970. The same for all files, so that equal contents make equal archives.
    private static let modified = 1_767_225_600

    private(set) var bytes: [UInt8] = []

    /// - Parameter path: at most 100 bytes.
    mutating func add(_ path: String, _ content: some Collection<UInt8>) {
        bytes += Self.header(path, size: content.count)
        bytes += content
        bytes += [UInt8](repeating: 0, count: Self.padding(after: content.count))
    }

    private static func padding(after size: Int) -> Int { (block - size % block) % block }

    private static func header(_ path: String, size: Int) -> [UInt8] {
        var header = [UInt8](repeating: 0, count: Self.block)
        func put(_ text: String, at offset: Int) {
            for (index, byte) in text.utf8.prefix(100).enumerated() { header[offset + index] = byte }
        }
        func octal(_ number: Int, _ width: Int) -> String {
            NumberText.padded(number, width: width, radix: 8)
        }
        put(path, at: 0)
        put(octal(0o644, 7), at: 100)
        put(octal(0, 7), at: 108)
        put(octal(0, 7), at: 116)
        put(octal(size, 11), at: 124)
        put(octal(Self.modified, 11), at: 136)
        put("        ", at: 148)
        put("0", at: 156)
        put("ustar", at: 257)
        put("00", at: 263)
        put(octal(header.reduce(0) { $0 + Int($1) }, 6) + "\0 ", at: 148)
        return header
    }

    /// The archive with its end.
    var finished: [UInt8] { bytes + [UInt8](repeating: 0, count: 2 * Self.block) }
}

extension TarArchive {
    typealias Files = [String: ArraySlice<UInt8>]

    /// Accepts only what `add` writes. With links, extended headers or repeated names, `tar` could extract other content
    /// than was verified.
    static func files(in bytes: [UInt8]) throws(EvidenceError) -> Files {
        var files: Files = [:]
        var rest = bytes[...]
        while rest.contains(where: { $0 != 0 }) {
            let path = String(decoding: rest.prefix(100).prefix { $0 != 0 }, as: UTF8.self)
            guard let size = Int(String(decoding: rest.dropFirst(124).prefix(11), as: UTF8.self), radix: 8),
                size >= 0, size <= rest.count - block, rest.starts(with: header(path, size: size)),
                files.updateValue(rest.dropFirst(block).prefix(size), forKey: path) == nil
            else {
                throw EvidenceError(
                    "is not a valid export starting at byte \(rest.startIndex); verify the file as interlock journal export "
                        + "wrote it, without compressing or repacking it")
            }
            rest = rest.dropFirst(block + size + padding(after: size))
        }
        return files
    }
}
