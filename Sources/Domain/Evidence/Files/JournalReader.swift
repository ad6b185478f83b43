import Glibc

/// Reads the lines of a file one after the other, in memory that does not grow with the file.
struct JournalReader {
    /// The price list of a large company has 1 MB.
    static let maximumLine = 16 << 20
    private static let chunk = 1 << 18

    private var descriptor: FileDescriptor
    private var later: ArraySlice<String>
    private var buffer: [UInt8] = []
    private var start = 0
    private var hasEnded = false

    init(_ folder: JournalFolder, _ file: String, from position: JournalPosition = JournalPosition())
        throws(EvidenceError)
    {
        let paths = try folder.paths(of: file).dropFirst(position.part)
        descriptor = try .reading(paths.first ?? folder.path(of: file))
        later = paths.dropFirst()
        if position.offset > 0 { try descriptor.seek(to: position.offset) }
    }

    /// The next line with its line break, which the last one may lack; nil at the end.
    mutating func next() throws(EvidenceError) -> ArraySlice<UInt8>? {
        var searched = start
        while true {
            if let end = Self.lineBreak(in: buffer, from: searched) {
                guard end - start <= Self.maximumLine else { throw tooLong }
                defer { start = end + 1 }
                return buffer[start...end]
            }
            if hasEnded {
                defer { start = buffer.count }
                return start < buffer.count ? buffer[start...] : nil
            }
            buffer.removeSubrange(..<start)
            start = 0
            searched = buffer.count
            guard buffer.count <= Self.maximumLine else { throw tooLong }
            while try descriptor.read(Self.chunk, into: &buffer) == 0 {
                guard let next = later.popFirst() else {
                    hasEnded = true
                    break
                }
                descriptor = try .reading(next)
            }
        }
    }

    private var tooLong: EvidenceError {
        EvidenceError("\(descriptor.path) has a line longer than \(Self.maximumLine >> 20) MiB")
    }

    private static func lineBreak(in buffer: [UInt8], from start: Int) -> Int? {
        buffer.withUnsafeBytes { bytes in
            guard let base = bytes.baseAddress, start < bytes.count else { return nil }
            return memchr(base + start, 0x0A, bytes.count - start).map { base.distance(to: UnsafeRawPointer($0)) }
        }
    }
}
