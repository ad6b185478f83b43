/// Reads what can be read of a file, and counts the rest.
///
/// It follows the chain, too: a filter parses few lines, so nothing else would notice damage within the others.
struct SalvagingReader {
    let file: String
    private var reader: JournalReader?
    private var position = 0
    private var number = 0
    /// Of the last line; nil if that line is counted as damaged already.
    private var hash: LineHash?
    /// Lines that could not be read since the last one that could.
    private var skipped = 0

    init(
        _ folder: JournalFolder, _ file: String, from start: JournalPosition = JournalPosition(),
        _ damage: inout JournalDamage
    ) {
        self.file = file
        (position, number) = (start.linesBefore, start.linesBefore)
        do { reader = try JournalReader(folder, file, from: start) } catch { damage.addUnreadableFile(error) }
    }

    /// Nil at the end.
    mutating func next(_ damage: inout JournalDamage) -> JournalLine? {
        while let bytes = nextBytes(&damage) {
            position += 1
            if let line = JournalLine(bytes) {
                follow(line, &damage)
                return line
            }
            let conversion = Conversion(of: bytes, isFirst: position == 1)
            if conversion == nil, JournalLine.isUnfinished(bytes) { continue }
            damage.addUnreadableLine(
                conversion.map { "\(file) \($0.message)" } ?? "\(file):\(position) is not a journal line")
            skipped += 1
            hash = nil
        }
        return nil
    }

    /// The act on the line that `next` returned last; nil if it cannot be read.
    mutating func entry(of line: JournalLine, _ damage: inout JournalDamage) -> JournalEntry? {
        do {
            return try line.entry()
        } catch {
            damage.addUnreadableLine("\(file):\(position) \(error)")
            hash = nil
            return nil
        }
    }

    private mutating func nextBytes(_ damage: inout JournalDamage) -> ArraySlice<UInt8>? {
        do {
            return try reader?.next()
        } catch {
            damage.addUnreadableFile(error)
            reader = nil
            return nil
        }
    }

    private mutating func follow(_ line: JournalLine, _ damage: inout JournalDamage) {
        let missing = line.number - number - 1 - skipped
        if missing > 0 {
            damage.addAlteredLines(missing, "\(file) has no line \(line.number - 1)")
        } else if let hash, let previous = line.previous, previous != hash {
            damage.addAlteredLines(1, "\(file):\(position) does not follow the line before it")
        }
        number = line.number
        hash = line.hash
        skipped = 0
    }
}
