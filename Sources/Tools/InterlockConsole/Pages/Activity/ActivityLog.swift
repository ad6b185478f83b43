import Evidence
import InterlockAPI
import InterlockClient
import KubeCore

/// Groups audit events into changes, and keeps the latest changes that match the filters of an address.
struct ActivityLog {
    private typealias Key = ActivityChange.Key

    /// A journal can have millions.
    static let mostKept: Int = 2_000
    static let defaultDays: Int = 7
    /// A pool that is scaled or deleted this soon after a task or an edit started on it shows the effect of that change.
    private static let effectDelay: Duration = .seconds(30)

    /// The events of the period, for the filter.
    private(set) var names: Set<String> = []
    /// Whether the period has older events, which were not read.
    private(set) var isPartial = false
    var warning: String?
    let since: Timestamp?

    private var changes: [Key: ActivityChange] = [:]
    /// When changes started on each pool.
    private var starts: [ObjectKey: [(at: Timestamp, change: Key)]] = [:]
    private var added: Int = 0
    /// Matching changes that are not kept.
    private var dropped: Int = 0
    private let address: PageAddress
    private let words: SearchWords?

    init(at address: PageAddress, now: Timestamp) {
        let days = address["days"].flatMap { UInt16($0) }.map(Int.init) ?? Self.defaultDays
        since = address["days"] == "all" ? nil : now + .seconds(-days * 86_400)
        self.address = address
        words = address["q"].map(SearchWords.init)
    }

    /// The matching changes, the latest first.
    var latest: [ActivityChange] { Self.newest(changes.values.filter(matches)) }

    /// The number of matching changes, including those that are not kept.
    var matching: Int { dropped + changes.values.count(where: matches) }

    private static func newest(_ changes: [ActivityChange]) -> [ActivityChange] {
        Array(changes.sorted { ($1.at, $1.number) < ($0.at, $0.number) }.prefix(mostKept))
    }

    /// A change matches as a whole, so that its row has all of its steps.
    private func matches(_ change: ActivityChange) -> Bool {
        guard since.map({ change.at >= $0 }) ?? true, address["act"].map(change.has(act:)) ?? true else { return false }
        return words.map(change.matches) ?? true
    }

    // MARK: Grouping

    mutating func add(_ act: ObjectAct, of object: JournalObject) {
        guard address["kind"].map({ $0 == object.kind }) ?? true else { return }
        if since.map({ act.at >= $0 }) ?? true { names.insert(act.name) }
        // The admission of a target repeats that of the task that changed it, which has a row unless it is filtered out.
        if act.task != nil, address["kind"] == nil { return }
        var act = act
        var key = Self.key(of: act, object)
        if let cause = cause(of: act, object) {
            if cause.object != object {
                act.message = "Pool \(object.name)" + (act.message.map { ": \($0)" } ?? "")
            }
            key = cause
        }
        added += 1
        let new = ActivityChange(key, number: added, at: act.at)
        changes[key, default: new].add(act)
        if act.name == ActName.admitted || act.name == ActName.changeStarted { noteStart(of: key, at: act.at) }
        if changes.count >= 3 * Self.mostKept { prune() }
    }

    private static func key(of act: ObjectAct, _ object: JournalObject) -> Key {
        let isDirectWrite = act.name == ActName.writePassed || act.name == ActName.writeRefused
        if isDirectWrite || act.name == ActName.deleted {
            return Key(object: object, part: "\(act.name) \(act.at.microTime)")
        }
        if object.kind == AgentTask.kind.kind { return Key(object: object, part: "") }
        if let revision = act.revision { return Key(object: object, part: revision) }
        return Key(object: object, part: act.planKey ?? act.at.withoutFraction.description)
    }

    private mutating func noteStart(of key: Key, at time: Timestamp) {
        let planned = (changes[key]?.plan?.changes ?? []).filter { $0.kind == .gpuNodePool }.map(\.target)
        for pool in key.object.kind == GPUNodePool.kind.kind ? [key.object.name] : planned {
            starts[ObjectKey(namespace: key.object.namespace, name: pool), default: []].append((time, key))
        }
    }

    /// The change that scaled or deleted a pool; nil if none did, as when a lease ends.
    private func cause(of act: ObjectAct, _ object: JournalObject) -> Key? {
        guard object.kind == GPUNodePool.kind.kind, act.name == ObjectAct.scaled || act.name == ActName.deleted else {
            return nil
        }
        let candidates = (starts[ObjectKey(namespace: object.namespace, name: object.name)] ?? []).filter {
            $0.at.withoutFraction <= act.at && act.at - $0.at <= Self.effectDelay
                && (act.name == ObjectAct.scaled || $0.change.object != object)
        }
        return candidates.max { $0.at < $1.at }?.change
    }

    /// Also keeps the latest changes that do not match, because a later step can make them match.
    private mutating func prune() {
        let all = Array(changes.values)
        let found = all.filter(matches)
        dropped += max(0, found.count - Self.mostKept)
        let kept = Self.newest(found) + Self.newest(all.filter { !matches($0) })
        let remaining = Dictionary(uniqueKeysWithValues: kept.map { ($0.key, $0) })
        changes = remaining
        starts = starts.mapValues { $0.filter { remaining[$0.change] != nil } }.filter { !$0.value.isEmpty }
    }

    // MARK: Sources

    /// Reads from the end of the journal, until the page is full or the period is covered.
    mutating func add(_ journal: JournalFolder, shows: (_ namespace: String) -> Bool) throws {
        // One more row shows that there is a next page.
        let (empty, rows) = (self, min(min(Paging.first(at: address), Self.mostKept) + Paging.size + 1, Self.mostKept))
        var tail = try JournalTail(journal)
        while let horizon = try add(tail, shows: shows), since.map({ $0 <= horizon }) ?? true {
            changes = changes.filter { $0.value.at > horizon }
            if let oldest = latest.dropFirst(rows - 1).first?.at,
                changes.values.allSatisfy({ $0.at < oldest || $0.hasBeginning })
            {
                isPartial = true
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

    /// The events that a status has a time for.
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
