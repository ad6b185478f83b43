import KubeCore

/// The start of a line in a journal file.
struct JournalPosition {
    /// The index among the paths of the file; a copy of a bucket has several.
    var part = 0
    var offset = 0
    var linesBefore = 0
}

/// The newest part of a journal, which a reader extends until it has found enough.
///
/// Events are not sorted within a file, because an event can be recorded late. But no event is newer than the checkpoint
/// after it, so the tail of each file begins at a checkpoint.
package struct JournalTail {
    private struct Cut {
        let paths: [String]
        let position: JournalPosition
        let time: Timestamp
    }

    /// Enough to find a checkpoint that is the last line of its file.
    private static let firstStep = 2 << 10
    private static let step = 128 << 10

    private let folder: JournalFolder
    /// A file without a cut is read completely. That includes a file that cannot be searched, so that the reader reports
    /// its damage.
    private var cuts: [String: Cut] = [:]
    private var steps = 4

    package init(_ folder: JournalFolder) throws(EvidenceError) {
        self.folder = folder
        for file in try folder.files() {
            guard let paths = try? folder.paths(of: file) else { continue }
            let end = JournalPosition(part: paths.count - 1, offset: .max)
            cuts[file] = try? Self.cut(paths, before: end, by: Self.firstStep)
        }
        extend()
    }

    /// The tail has every event after this time; nil if it is the whole journal.
    package var horizon: Timestamp? { cuts.values.lazy.map(\.time).max() }

    /// Makes the tail about eight times as long, so that reading it again after each extension adds little.
    package mutating func extend() {
        for _ in 0..<steps {
            guard let (file, cut) = cuts.max(by: { $0.value.time < $1.value.time }) else { return }
            cuts[file] = try? Self.cut(cut.paths, before: cut.position, by: Self.step)
        }
        steps *= 8
    }

    /// The events of the tail that match, oldest first, each once. Some can be older than the horizon.
    package func acts(_ filter: JournalFilter) throws(EvidenceError) -> JournalSequence {
        try JournalSequence(folder, filter, from: cuts.mapValues(\.position))
    }

    /// A checkpoint about `distance` bytes before `end`, or the nearest one before that; nil at the start of the file.
    private static func cut(
        _ paths: [String], before end: JournalPosition, by distance: Int
    ) throws(EvidenceError) -> Cut? {
        for part in stride(from: end.part, through: 0, by: -1) {
            let descriptor = try FileDescriptor.reading(paths[part])
            let limit = min(try descriptor.size, part == end.part ? end.offset : .max)
            var (start, length) = (limit, distance)
            while start > 0 {
                // Reads overlap, because a checkpoint can cross their border.
                let stop = min(limit, start + firstStep)
                start = max(0, start - length)
                if part == 0, start == 0 { return nil }
                var bytes: [UInt8] = []
                try descriptor.seek(to: start)
                _ = try descriptor.read(stop - start, into: &bytes)
                if let line = firstCheckpoint(in: bytes[...]) {
                    let position = JournalPosition(
                        part: part, offset: start + line.bytes.startIndex, linesBefore: line.number - 1)
                    return Cut(paths: paths, position: position, time: try Checkpoint(json: line.json()).at)
                }
                length = step
            }
        }
        return nil
    }

    /// Skips the bytes before the first line break, which can be the end of a longer line.
    private static func firstCheckpoint(in bytes: ArraySlice<UInt8>) -> JournalLine? {
        var rest = bytes
        while let length = JournalLine.offset(of: [UInt8(ascii: "\n")], in: rest) {
            if rest.startIndex > 0, let line = JournalLine(rest.prefix(length + 1)), line.isCheckpoint { return line }
            rest = rest.dropFirst(length + 1)
        }
        return nil
    }
}
