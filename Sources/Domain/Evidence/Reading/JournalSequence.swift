import KubeCore

/// All acts of a journal in the order of their times, from files that were written at the same time, too.
public struct JournalSequence {
    private struct Source {
        var reader: SalvagingReader
        var next: JournalAct?
    }

    /// What could not be read until now. Every reader must pass it on, after the last act.
    public private(set) var damage: JournalDamage
    private let folder: JournalFolder
    private let filter: JournalFilter
    private let needles: [[UInt8]]
    private let starts: [String: JournalPosition]
    private var waiting: ArraySlice<String>
    private var open: [Source] = []
    private var recent = RecentActs()

    init(_ folder: JournalFolder, _ filter: JournalFilter, from starts: [String: JournalPosition] = [:])
        throws(EvidenceError)
    {
        self.folder = folder
        self.filter = filter
        self.starts = starts
        damage = try JournalDamage(of: folder)
        needles = filter.needles
        waiting = try folder.files()[...]
    }

    /// Nil at the end.
    public mutating func next() throws(EvidenceError) -> JournalAct? {
        while true {
            openFiles()
            guard let first = open.indices.min(by: { time(of: $0) < time(of: $1) }) else { return nil }
            let act = open[first].next
            open[first].next = Self.read(&open[first].reader, filter, needles: needles, damage: &damage)
            if open[first].next == nil { open.remove(at: first) }
            if let act, recent.insert(act.entry) { return act }
        }
    }

    private func time(of index: Int) -> Timestamp { open[index].next?.entry.at ?? Timestamp(seconds: 0) }

    /// Opens the files that begin before the next act. Names begin with the time of the first line.
    private mutating func openFiles() {
        while let file = waiting.first {
            if let earliest = open.indices.map(time(of:)).min(), file.prefix(16) > JournalFolder.stamp(earliest) {
                return
            }
            waiting.removeFirst()
            var reader = SalvagingReader(folder, file, from: starts[file] ?? JournalPosition(), &damage)
            if let next = Self.read(&reader, filter, needles: needles, damage: &damage) {
                open.append(Source(reader: reader, next: next))
            }
        }
    }

    private static func read(
        _ reader: inout SalvagingReader, _ filter: JournalFilter, needles: [[UInt8]], damage: inout JournalDamage
    ) -> JournalAct? {
        while let line = reader.next(&damage) {
            // The first line of a file is no act.
            guard line.number != 1, !line.isCheckpoint, needles.allSatisfy(line.contains),
                let found = reader.entry(of: line, &damage)
            else { continue }
            let entry = filter.restoresRemovedActs ? found.original : found
            if filter.matches(entry) { return JournalAct(file: reader.file, number: line.number, entry: entry) }
        }
        return nil
    }
}

/// An act and its place in the journal.
public struct JournalAct: Sendable, Hashable {
    public var file: String
    public var number: Int
    public var entry: JournalEntry
}

extension JournalFolder {
    /// The acts that match, oldest first, each once.
    public func acts(_ filter: JournalFilter = JournalFilter()) throws(EvidenceError) -> JournalSequence {
        try JournalSequence(self, filter)
    }
}
