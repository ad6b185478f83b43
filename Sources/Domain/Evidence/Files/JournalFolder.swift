import Glibc
import KubeCore
import Text

/// A folder with the files of a journal. Each start of a writer makes a new one, and so do size and age.
public struct JournalFolder: Sendable {
    static let suffix = ".jsonl"

    public let path: String

    public init(_ path: String) { self.path = path }

    /// The names of all files without their ending, oldest first. Other files are ignored.
    public func files() throws(EvidenceError) -> [String] {
        var names: Set<String> = []
        for name in try Self.entries(of: path) {
            let file = name.hasSuffix(Self.suffix) ? String(name.dropLast(Self.suffix.count)) : name
            if Self.isName(file) { names.insert(file) }
        }
        return names.sorted()
    }

    /// As `newName` makes it.
    static func isName(_ name: String) -> Bool {
        let parts = name.split(separator: "-")
        return parts.count == 2 && parts[0].count == 16 && parts[0].hasSuffix("Z") && parts[1].count == 8
    }

    static func entries(of path: String) throws(EvidenceError) -> [String] {
        guard let folder = opendir(path) else { throw FileDescriptor.error(path, "cannot be read") }
        defer { closedir(folder) }
        var names: [String] = []
        while let entry = readdir(folder) {
            let name = withUnsafePointer(to: &entry.pointee.d_name) { field in
                field.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            names.append(name)
        }
        return names
    }

    func path(of file: String) -> String { "\(path)/\(file)\(Self.suffix)" }

    /// Where the lines of a file are: in one file, or in the parts that a bucket has.
    func paths(of file: String) throws(EvidenceError) -> [String] {
        if FileDescriptor.exists(path(of: file)) { return [path(of: file)] }
        let folder = "\(path)/\(file)"
        return try Self.entries(of: folder).filter { $0.hasSuffix(Self.suffix) }.sorted().map { "\(folder)/\($0)" }
    }

    /// The time in front, so that names sort by it, and a random number, because two writers can start at once.
    static func newName(at time: Timestamp) -> String {
        let number = UInt32.random(in: .min ... .max)
        return "\(stamp(time))-\(Hexadecimal.text(number, width: 8))"
    }

    /// `20261222T074300Z`: the beginning of a file's name.
    static func stamp(_ time: Timestamp) -> String { time.description.filter { $0 != "-" && $0 != ":" } }

    /// The last whole line of a file, found from its end; nil if there is none.
    ///
    /// After a crash, an unfinished line may follow.
    public func head(of file: String) throws(EvidenceError) -> JournalHead? {
        try lastLine(of: file).map { JournalHead(file: file, lines: $0.number, hash: $0.hash) }
    }

    func lastLine(of file: String) throws(EvidenceError) -> JournalLine? {
        guard let path = try paths(of: file).last else { return nil }
        let descriptor = try FileDescriptor.reading(path)
        let size = try descriptor.size
        var length = 1 << 16
        while true {
            let start = max(0, size - length)
            try descriptor.seek(to: start)
            var bytes: [UInt8] = []
            while try descriptor.read(length, into: &bytes) > 0 {}
            let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).dropLast()
            // The first part may be the end of a longer line.
            if let last = lines.last, lines.count > 1 || start == 0 {
                let range = last.startIndex...last.endIndex
                guard let line = JournalLine(bytes[range]) else {
                    throw EvidenceError("\(path) does not end with a journal line")
                }
                return line
            }
            guard start > 0 else { return nil }
            length *= 8
        }
    }
}
