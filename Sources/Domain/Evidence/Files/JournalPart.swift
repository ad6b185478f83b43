import Text

/// Lines of a file that are not in the bucket yet.
public struct JournalPart: Sendable, Hashable {
    /// `20261222T074300Z-1f3a9c2b/0000000041.jsonl`: the number of the first line, so that names sort like lines.
    public var name: String
    public var bytes: [UInt8]
    /// The number of its first line. All earlier lines of the file are in the bucket.
    public let firstLine: Int
    /// Whether it reached the end that the file had when it was read.
    package let isLast: Bool
    let file: String
    let end: Int
}

/// A lock that ends with the value, or with the process.
public final class JournalLock: Sendable {
    private let file: FileDescriptor

    init(_ file: FileDescriptor) { self.file = file }
}

/// Copies of a journal's files, in parts.
///
/// A part is always written from the same line on. So it can be repeated when nobody knows whether it arrived.
extension JournalFolder {
    private static let maximumPart = 8 << 20

    /// The next lines of a file that were not copied; nil if all were.
    public func nextPart(of file: String) throws(EvidenceError) -> JournalPart? {
        let descriptor = try FileDescriptor.reading(path(of: file))
        let start = try copied(of: file)
        guard try descriptor.size > start else { return nil }
        try descriptor.seek(to: start)
        var bytes: [UInt8] = []
        while bytes.count < Self.maximumPart, try descriptor.read(1 << 20, into: &bytes) > 0 {}
        let isLast = bytes.count < Self.maximumPart
        // One line can be longer than a part.
        while !bytes.contains(UInt8(ascii: "\n")), try descriptor.read(1 << 20, into: &bytes) > 0 {
            guard bytes.count <= JournalReader.maximumLine + 1 << 20 else {
                throw EvidenceError("\(path(of: file)) has no journal line after byte \(start)")
            }
        }
        // An unfinished line is copied when it is whole, or never.
        guard let last = bytes.lastIndex(of: UInt8(ascii: "\n")) else { return nil }
        bytes.removeSubrange((last + 1)...)
        guard let end = bytes.firstIndex(of: UInt8(ascii: "\n")), let line = JournalLine(bytes[...end]) else {
            throw EvidenceError("\(path(of: file)) has no journal line after byte \(start)")
        }
        let number = NumberText.padded(line.number, width: 10)
        return JournalPart(
            name: "\(file)/\(number)\(Self.suffix)", bytes: bytes, firstLine: line.number, isLast: isLast, file: file,
            end: start + bytes.count)
    }

    /// The right to copy, for as long as the result exists; nil if another process has it.
    public func lockCopies() throws(EvidenceError) -> JournalLock? {
        try FileDescriptor.locking("\(path)/copies.lock").map(JournalLock.init)
    }

    /// Remembers that a part has arrived.
    public func markCopied(_ part: JournalPart) throws(EvidenceError) {
        let path = progressPath(of: part.file)
        try FileDescriptor.replace(path, with: Array("\(part.end)\n".utf8))
    }

    func progressPath(of file: String) -> String { "\(path)/\(file).copied" }

    private func copied(of file: String) throws(EvidenceError) -> Int {
        guard FileDescriptor.exists(progressPath(of: file)) else { return 0 }
        var bytes: [UInt8] = []
        _ = try FileDescriptor.reading(progressPath(of: file)).read(64, into: &bytes)
        guard let offset = Int(String(decoding: bytes.dropLast(), as: UTF8.self)), offset >= 0 else {
            throw EvidenceError("\(progressPath(of: file)) does not record how much was copied; delete the file")
        }
        return offset
    }
}
