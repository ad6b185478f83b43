import InterlockAPI
import InterlockClient
import KubeCore

/// What needs a person, the most dangerous first.
struct Queue: Sendable {
    struct Entry: Sendable {
        let object: GuardedObject
        /// Nil for anything but an approval.
        var item: PendingItem?
        /// The number of other waiting plans for the same object. Once one is admitted, they are planned again.
        var rivals: Int = 0

        /// Anybody who sees a rollout, a stalled task or an emergency may be the one to act.
        var isForVisitor: Bool { item?.isForCaller ?? true }

        fileprivate var target: String? {
            item?.plan.changes.first.map { "\(object.metadata.namespace)/\($0.kind.rawValue)/\($0.target)" }
        }
    }

    let entries: [Entry]
    /// All that was read, also what needs nobody.
    let objects: [GuardedObject]

    var count: Int { entries.count }

    static func read(_ visit: ConsoleVisit) async throws -> Queue {
        var objects: [GuardedObject] = []
        var list = PendingList()
        for kind in PendingList.kinds {
            let found = try await visit.objects(kind)
            list.apply(.listed(found), of: kind)
            objects += found
        }
        var context = PendingContext(policies: visit.policies, caller: visit.caller)
        let waiting = list.waiting
        try await visit.session.readPermissions(for: waiting, &context)
        return Queue(items: waiting.compactMap(context.item), others: list.others, objects: objects)
    }

    init(items: [PendingItem], others: [GuardedObject], objects: [GuardedObject]) {
        var entries = items.map { Entry(object: $0.object, item: $0) } + others.map { Entry(object: $0) }
        let targets = entries.map(\.target)
        let counts = Dictionary(targets.compactMap { $0.map { ($0, 1) } }, uniquingKeysWith: +)
        for (index, target) in targets.enumerated() { entries[index].rivals = (target.flatMap { counts[$0] } ?? 1) - 1 }
        self.entries = entries
        self.objects = objects
    }

    /// In the order of danger, plans for one object follow the first of them.
    func sorted(by order: PendingOrder) -> [Entry] {
        let keys = entries.map { Key($0, order) }
        let sorted = entries.indices.sorted { keys[$0] < keys[$1] }.map { entries[$0] }
        guard order == .danger else { return sorted }
        var groups: [[Entry]] = []
        var places: [String: Int] = [:]
        for entry in sorted {
            if let place = entry.target.flatMap({ places[$0] }) {
                groups[place].append(entry)
            } else {
                if let target = entry.target { places[target] = groups.count }
                groups.append([entry])
            }
        }
        return groups.flatMap(\.self)
    }

    private struct Key: Comparable {
        let harm: Int
        let cost: Int64
        let since: Int64
        let path: String

        init(_ entry: Entry, _ order: PendingOrder) {
            let impact = entry.item?.plan.impact
            // An emergency and a stalled task have already changed something, so they stand with the high impacts.
            let harm = impact ?? (entry.object.attention == .promotion ? .medium : .high)
            self.harm = order == .danger ? Impact.allCases.firstIndex(of: harm) ?? 0 : 0
            let delta = entry.item?.plan.cost?.hourlyDelta.millionths
            // Asked for the highest cost, an unknown price could be it.
            cost = order == .age ? 0 : delta ?? (order == .cost && entry.item != nil ? .max : 0)
            since = entry.object.since?.microseconds ?? .min
            path = entry.object.path
        }

        static func < (left: Key, right: Key) -> Bool {
            (right.harm, right.cost, left.since, left.path) < (left.harm, left.cost, right.since, right.path)
        }
    }
}
