import Evidence
import InterlockAPI
import InterlockClient
import KubeCore

/// The latest acts that match the filters of an address.
struct ActivityLog {
    struct Entry {
        let object: JournalObject
        let act: ObjectAct
    }

    /// A journal can have millions.
    static let mostKept: Int = 2_000
    static let defaultDays: Int = 7

    private(set) var entries: [Entry] = []
    /// Also those that are not kept.
    private(set) var matching: Int = 0
    /// The acts of the period, for the filter.
    private(set) var names: Set<String> = []
    /// Whether the period has older events, which were not read.
    private(set) var isPartial = false
    var warning: String?
    let since: Timestamp?
    private let address: PageAddress
    private let words: SearchWords?

    init(at address: PageAddress, now: Timestamp) {
        let days = address["days"].flatMap { UInt16($0) }.map(Int.init) ?? Self.defaultDays
        since = address["days"] == "all" ? nil : now + .seconds(-days * 86_400)
        self.address = address
        words = address["q"].map(SearchWords.init)
    }

    mutating func add(_ act: ObjectAct, of object: JournalObject) {
        guard since.map({ act.at >= $0 }) ?? true, address["kind"].map({ $0 == object.kind }) ?? true else { return }
        names.insert(act.name)
        guard address["act"].map({ $0 == act.name }) ?? true,
            words?.match([object.name, object.namespace, act.name, act.by, act.message]) ?? true
        else { return }
        matching += 1
        entries.append(Entry(object: object, act: act))
        if entries.count >= 2 * Self.mostKept { entries = latest.reversed() }
    }

    /// The latest first. Of acts at the same time, the one that was added last.
    var latest: [Entry] { Array(entries.sorted { $0.act.at < $1.act.at }.suffix(Self.mostKept).reversed()) }

    /// Reads from the end of the journal, until the page is full or the period is covered.
    mutating func add(_ journal: JournalFolder, shows: (_ namespace: String) -> Bool) throws {
        let (empty, rows) = (self, min(Paging.first(at: address), Self.mostKept) + Paging.size)
        var tail = try JournalTail(journal)
        while let horizon = try add(tail, shows: shows), since.map({ $0 <= horizon }) ?? true {
            entries.removeAll { $0.act.at <= horizon }
            // One more row shows that there is a next page.
            if entries.count >= min(rows + 1, Self.mostKept) {
                (isPartial, matching) = (true, entries.count)
                return
            }
            self = empty
            tail.extend()
        }
    }

    /// Objects of the cluster, such as policies, concern every namespace.
    ///
    /// - Returns: the time after which the result equals that of the whole journal; nil if the whole journal was read.
    private mutating func add(_ tail: JournalTail, shows: (_ namespace: String) -> Bool) throws -> Timestamp? {
        var filter = JournalFilter()
        // Earlier entries tell whether a later one only repeats them.
        filter.kind = address["kind"]
        var readable = ReadableActs()
        var acts = try tail.acts(filter)
        while let entry = try acts.next()?.entry {
            guard entry.object.namespace.isEmpty || shows(entry.object.namespace),
                let act = readable.act(of: entry)
            else { continue }
            add(act, of: entry.object)
        }
        warning = acts.damage.warning
        return tail.horizon.map { max($0, readable.newestFirstAdmission ?? $0) }
    }

    /// What a status has a time for.
    mutating func add(_ object: GuardedObject, with own: [ObjectAct] = []) {
        let metadata = object.metadata
        let named = JournalObject(
            kind: object.kind.kind, namespace: metadata.namespace, name: metadata.name, uid: metadata.uid)
        for act in ObjectTimeline.acts(of: object) + own { add(act, of: named) }
    }

    mutating func add(_ halt: HaltState) {
        guard halt.isHalted, let act = ObjectAct(ConditionReason.halted, at: halt.at, halt.reason) else { return }
        add(act, of: JournalObject(kind: GuardPolicy.kind.kind, namespace: "", name: halt.policy, uid: ""))
    }
}
