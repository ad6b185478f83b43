import Text

/// `acts.txt` of an export. Only the controller can sign, so this file is verified by deriving it again from the signed
/// lines.
struct ActList: Sendable {
    static let path = "acts.txt"
    static let warningPrefix = "Acts may be missing here, because "

    private(set) var acts: [JournalAct] = []
    private(set) var ids: Set<String> = []

    /// Lists the event unless another replica's record of it is listed, and returns the ID under which it is listed.
    @discardableResult
    mutating func add(_ act: JournalAct) -> String {
        let entry = act.entry
        let id = entry.hasOccurrence && !ids.contains(entry.formerID) ? entry.id : entry.formerID
        if ids.insert(id).inserted { acts.append(act) }
        return id
    }

    func text(damage: JournalDamage = JournalDamage()) -> [UInt8] {
        let warning = damage.summary.map { [Self.warningPrefix + TerminalText.line($0)] } ?? []
        return Array((acts.map(\.entry.summary) + warning).map { $0 + "\n" }.joined().utf8)
    }
}
