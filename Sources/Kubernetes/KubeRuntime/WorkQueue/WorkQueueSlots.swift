/// The keys of a work queue: one entry each, found by one hash, and linked into lists without allocations.
struct WorkQueueSlots<Key: Hashable & Sendable>: Sendable {
    struct Entry: Sendable {
        /// Nil in a free slot.
        var key: Key?
        /// Since when it is ready, or must be queued again.
        var since: Int64 = 0
        var started: Int64 = 0
        /// When its delay ends; `.max` without a delay.
        var due = Int64.max
        /// The end of the delay that was set aside when the work began.
        var overtaken = Int64.max
        var previous = Int32.nowhere
        var next = Int32.nowhere
        /// Counts how often slots were taken, so that an old item is not mistaken for a new one.
        var ticket: UInt32 = 0
        var failures: Int32 = 0
        /// The place of its share, and of the one that it had when the work began.
        var account: Int32 = ShareAccounts.common
        var workAccount: Int32 = ShareAccounts.common
        var priority = WorkPriority.normal
        var duePriority = WorkPriority.normal
        var workPriority = WorkPriority.normal
        var isReady = false
        /// Added during the work on it: it becomes ready when that ends.
        var isDirty = false
        var isWorking = false

        var isIdle: Bool { !isReady && !isWorking && due == .max && failures == 0 }
    }

    private var entries: [Entry] = []
    private var places: [Key: Int32] = [:]
    private var firstFree = Int32.nowhere
    private var lastTicket: UInt32

    init(lastTicket: UInt32 = 0) {
        self.lastTicket = lastTicket
    }

    var count: Int { places.count }

    /// Only for slots that `findOrMake` returned; other indexes trap.
    subscript(slot: Int32) -> Entry {
        _read { yield entries[Int(slot)] }
        _modify { yield &entries[Int(slot)] }
    }

    func find(_ key: Key) -> Int32? { places[key] }

    mutating func findOrMake(_ key: Key) -> Int32 {
        let place = firstFree == .nowhere ? Int32(truncatingIfNeeded: entries.count) : firstFree
        // In place, so that a key is hashed once whether it is new or not.
        func value(_ slot: inout Int32) -> Int32 { slot }
        let slot = value(&places[key, default: place])
        // Only a new key has the free place.
        guard slot == place else { return slot }
        if firstFree == .nowhere {
            entries.append(Entry(key: key))
        } else {
            firstFree = self[slot].next
            self[slot] = Entry(key: key)
        }
        return slot
    }

    mutating func free(_ slot: Int32) {
        guard let key = self[slot].key else { return }
        places[key] = nil
        self[slot] = Entry(key: nil, next: firstFree)
        firstFree = slot
        // Frees the memory after a burst.
        if places.isEmpty, entries.count > 1024 { self = WorkQueueSlots(lastTicket: lastTicket) }
    }

    /// Frees every key that is not being worked on, and resets the others.
    mutating func keepOnlyWorking() {
        for index in entries.indices where entries[index].key != nil {
            if entries[index].isWorking {
                entries[index].isDirty = false
                entries[index].due = .max
                entries[index].failures = 0
            } else {
                free(Int32(truncatingIfNeeded: index))
                // Freeing the last key may have replaced the tables.
                if places.isEmpty { return }
            }
        }
    }

    /// When the delay of a slot ends; `.max` without a delay, and for a slot that no longer exists.
    func due(_ slot: Int32) -> Int64 {
        entries.indices.contains(Int(slot)) ? self[slot].due : .max
    }

    // MARK: Work

    /// Marks the slot as being worked on, and sets its delay aside.
    mutating func begin(_ slot: Int32, now: Int64, unscheduling delayedCount: inout Int) -> WorkItem<Key>? {
        self[slot].isReady = false
        self[slot].isWorking = true
        self[slot].started = now
        self[slot].workPriority = self[slot].priority
        lastTicket &+= 1
        self[slot].ticket = lastTicket
        if self[slot].due != .max {
            self[slot].overtaken = self[slot].due
            self[slot].due = .max
            delayedCount -= 1
        }
        return item(slot)
    }

    /// The item of a slot that is being worked on.
    func item(_ slot: Int32) -> WorkItem<Key>? {
        let entry = self[slot]
        guard let key = entry.key else { return nil }
        return WorkItem(
            key: key, priority: entry.workPriority, started: entry.started,
            queued: max(entry.started &- entry.since, 0),
            slot: slot, ticket: entry.ticket)
    }

    func isWorking(_ item: WorkItem<Key>) -> Bool {
        guard entries.indices.contains(Int(item.slot)) else { return false }
        let entry = self[item.slot]
        return entry.isWorking && entry.ticket == item.ticket
    }

    /// Marks the slot as not being worked on, and returns the delay that was set aside.
    mutating func end(_ slot: Int32) -> Int64 {
        defer { self[slot].overtaken = .max }
        self[slot].isWorking = false
        return self[slot].overtaken
    }
}

/// A list of slots, each in one list at most.
struct SlotList: Sendable {
    var first = Int32.nowhere
    var last = Int32.nowhere
    var count = 0
}

extension WorkQueueSlots {
    mutating func append(_ slot: Int32, to list: inout SlotList) {
        self[slot].previous = list.last
        self[slot].next = .nowhere
        if list.last == .nowhere { list.first = slot } else { self[list.last].next = slot }
        list.last = slot
        list.count += 1
    }

    mutating func remove(_ slot: Int32, from list: inout SlotList) {
        let (previous, next) = (self[slot].previous, self[slot].next)
        if previous == .nowhere { list.first = next } else { self[previous].next = next }
        if next == .nowhere { list.last = previous } else { self[next].previous = previous }
        list.count -= 1
    }
}

extension Int32 {
    /// No slot.
    static var nowhere: Int32 { -1 }
}
