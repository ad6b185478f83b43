import DequeModule
import KubeCore

/// Events that wait to be written. Namespaces take turns, so that a flood in one neither delays nor displaces the events of
/// another.
struct PendingEvents: Sendable {
    typealias Entry = (event: ObservedEvent, seen: Timestamp)

    private let capacity: Int
    private var count: Int = 0
    private var waiting: [String: Deque<Entry>] = [:]
    /// Those with waiting events, in the order of their turns.
    private var namespaces: Deque<String> = []

    init(capacity: Int) { self.capacity = max(capacity, 1) }

    /// Returns `false` if an event was dropped: the newest of the namespace that has most.
    mutating func append(_ entry: Entry) -> Bool {
        let namespace = entry.event.namespace
        let isFull = count == capacity
        if isFull {
            let own = waiting[namespace]?.count ?? 0
            guard
                let most = waiting.lazy.map({ (name: $0.key, count: $0.value.count) }).max(by: { $0.count < $1.count }),
                most.count > own + 1
            else { return false }
            waiting[most.name]?.removeLast()
            count -= 1
        }
        if waiting[namespace] == nil { namespaces.append(namespace) }
        waiting[namespace, default: []].append(entry)
        count += 1
        return !isFull
    }

    mutating func next() -> Entry? {
        guard let namespace = namespaces.popFirst(), let entry = waiting[namespace]?.popFirst() else { return nil }
        count -= 1
        if waiting[namespace]?.isEmpty == true { waiting[namespace] = nil } else { namespaces.append(namespace) }
        return entry
    }
}
