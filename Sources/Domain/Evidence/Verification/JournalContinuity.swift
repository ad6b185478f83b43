/// What a journal says about itself: who wrote it, what it may lack, and when the cluster went back in time.
package struct JournalContinuity: Sendable {
    package private(set) var leaders: Int = 0
    package private(set) var gaps: [JournalAct] = []
    package private(set) var restores: [JournalAct] = []

    private static let start: [UInt8] = needle(ActName.leaderStarted)
    private static let gap: [UInt8] = needle(ActName.gap)
    private static let restore: [UInt8] = needle(ActName.clusterRestored)

    private static func needle(_ act: String) -> [UInt8] { Array(#","act":"\#(act)","#.utf8) }

    mutating func follow(_ line: JournalLine, of file: String) {
        // The act stands within the first members, before any text that somebody else wrote.
        let beginning: ArraySlice<UInt8> = line.bytes.prefix(96)
        if JournalLine.contains(Self.start, in: beginning) { return leaders += 1 }
        let isGap: Bool = JournalLine.contains(Self.gap, in: beginning)
        // A line that cannot be read breaks its chain, which is reported.
        guard isGap || JournalLine.contains(Self.restore, in: beginning), let entry = try? line.entry() else { return }
        add(JournalAct(file: file, number: line.number, entry: entry))
    }

    mutating func add(_ other: JournalContinuity) {
        leaders += other.leaders
        for act in other.gaps + other.restores { add(act) }
    }

    /// After a failed write, the next file can repeat an act.
    private mutating func add(_ act: JournalAct) {
        guard !(gaps.suffix(8) + restores.suffix(8)).contains(where: { $0.entry.id == act.entry.id }) else { return }
        if act.entry.act == ActName.gap { gaps.append(act) } else { restores.append(act) }
    }
}
