/// What a reader found wrong with a journal. Its result may lack acts, or have false ones.
public struct JournalDamage: Sendable, Hashable {
    public private(set) var unreadableLines = 0
    /// Lines that are missing between others, or that the next line does not name.
    public private(set) var alteredLines = 0
    /// Files that could not be read to their end.
    public private(set) var unreadableFiles = 0
    /// The first place, and what is wrong there.
    private var first: String?

    public init() {}

    public var isEmpty: Bool { first == nil }

    /// One sentence; nil if the journal was read whole.
    public var summary: String? {
        let counts = [
            (unreadableLines, "line cannot be read", "lines cannot be read"),
            (alteredLines, "line is missing or changed", "lines are missing or changed"),
            (unreadableFiles, "file cannot be read completely", "files cannot be read completely"),
        ]
        let parts = counts.filter { $0.0 > 0 }.map { "\($0.0) \($0.0 == 1 ? $0.1 : $0.2)" }
        return first.map { "the journal is incomplete: \(parts.joined(separator: ", ")) (\($0))" }
    }

    mutating func addUnreadableLine(_ place: @autoclosure () -> String) {
        unreadableLines += 1
        first = first ?? place()
    }

    mutating func addAlteredLines(_ count: Int, _ place: @autoclosure () -> String) {
        // The count comes from the numbers of lines, which can be anything.
        alteredLines = min(alteredLines + count, 1 << 60)
        first = first ?? place()
    }

    mutating func addUnreadableFile(_ error: EvidenceError) {
        unreadableFiles += 1
        first = first ?? error.description
    }
}
