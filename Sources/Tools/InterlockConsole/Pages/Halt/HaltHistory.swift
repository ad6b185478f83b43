import Evidence
import HTML
import InterlockAPI
import InterlockClient
import JSON
import KubeCore

/// When halts began and ended, from the journal.
struct HaltHistory {
    private static let most: Int = 20

    /// The earliest first.
    private(set) var moments: [ConsoleParts.Moment] = []
    var warning: String?
    private var halted: Set<String> = []

    init() {}

    init(_ journal: JournalFolder) throws {
        var filter = JournalFilter()
        filter.kind = GuardPolicy.kind.kind
        var acts = try journal.acts(filter)
        while let act = try acts.next() { follow(act.entry) }
        warning = acts.damage.warning
    }

    /// The journal has no act for the end of a halt: it is the first version of the policy without one.
    mutating func follow(_ entry: JournalEntry) {
        let isEnded = entry.act == ActName.policyChanged && entry.details["spec"]?["halt"] != true
        if entry.act == ConditionReason.halted {
            if halted.insert(entry.object.uid).inserted { add("Halted", entry, detail: entry.message, tone: .danger) }
        } else if isEnded || entry.act == ActName.deleted, halted.remove(entry.object.uid) != nil {
            add("Resumed", entry, detail: isEnded ? "" : "The policy was deleted.", tone: .good)
        }
    }

    private mutating func add(_ act: String, _ entry: JournalEntry, detail: String, tone: Tone) {
        let title = HTML([HTML("strong", [:], HTML(act)), " \(entry.object.name)"])
        moments.append(.init(at: entry.at, content: ConsoleParts.lines(title, HTML(detail)), tone: tone))
        if moments.count > Self.most { moments.removeFirst() }
    }
}
