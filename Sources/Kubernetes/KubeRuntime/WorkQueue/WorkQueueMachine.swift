import HeapModule

/// The state of a deduplicating work queue: keys that are ready, being worked on, and delayed.
///
/// A key that is added while it waits stays one entry. A key that is added while it is being worked on is queued again,
/// behind all others, when that work ends. A key uses memory only while it waits, is worked on, is delayed or has
/// failures. Each call hashes the key at most once; delays cost O(log n). Instants and delays are nanoseconds, instants
/// since any fixed origin.
public struct WorkQueueMachine<Key: Hashable & Sendable>: Sendable {
    /// What a worker gets.
    public enum Next: Sendable, Hashable {
        /// Work on this, then call `finish`.
        case item(WorkItem<Key>)
        /// Nothing may start; `until` is when the next delayed key will be.
        case nothing(until: Int64?)
        /// The queue is closed.
        case closed
    }

    struct Delayed: Comparable, Sendable {
        let instant: Int64
        let order: UInt64
        let slot: Int32

        static func < (left: Self, right: Self) -> Bool { (left.instant, left.order) < (right.instant, right.order) }
        static func == (left: Self, right: Self) -> Bool { left.order == right.order }
    }

    /// While keys of low priority wait, one of this many keys is one of them.
    public static var lowPriorityTurn: Int { WorkTurns.lowTurn }

    let backoff: Backoff
    var slots = WorkQueueSlots<Key>()
    private var ready: ReadyKeys<Key>
    private var working = SlotList()
    /// When each delayed key becomes ready; elements that differ from their slot are outdated.
    private var delayed = Heap<Delayed>()
    private var order: UInt64 = 0
    private(set) public var delayedCount = 0
    private(set) public var isClosed = false

    public init(backoff: Backoff = .workQueue) {
        self.init(backoff: backoff, limits: WorkShareLimits())
    }

    public init(backoff: Backoff = .workQueue, limits: WorkShareLimits) {
        self.backoff = backoff
        ready = ReadyKeys(limits: limits)
    }

    /// How many keys are ready for a worker.
    public var depth: Int { ready.count }
    /// How many of them have this priority.
    public func depth(_ priority: WorkPriority) -> Int {
        priority == .low ? ready.lowCount : ready.count - ready.lowCount
    }
    public var processingCount: Int { working.count }
    /// Keys that take memory.
    public var rememberedCount: Int { slots.count }
    /// Shares that take memory.
    var shareCount: Int { ready.shareCount }

    /// How often `key` has failed since it was last forgotten.
    public func failures(of key: Key) -> Int { slots.find(key).map { Int(slots[$0].failures) } ?? 0 }

    /// How long the current work has taken: in total, and the longest.
    public func unfinishedWork(now: Int64) -> (total: Int64, longest: Int64) {
        var total: Int64 = 0
        var longest: Int64 = 0
        var slot = working.first
        while slot != .nowhere {
            let age = max(now &- slots[slot].started, 0)
            total = total.addingSaturated(age)
            longest = max(longest, age)
            slot = slots[slot].next
        }
        return (total, longest)
    }

    /// Makes `key` ready; `true` if it was not ready yet. Of several priorities the highest counts.
    @discardableResult
    public mutating func add(_ key: Key, priority: WorkPriority = .normal, now: Int64) -> Bool {
        guard !isClosed else { return false }
        return add(slots.findOrMake(key), priority, now: now)
    }

    /// The same for a key of `share`. The key keeps that share in delays and retries, until it is added with another.
    @discardableResult
    public mutating func add(_ key: Key, of share: WorkShare, priority: WorkPriority = .normal, now: Int64) -> Bool {
        guard !isClosed else { return false }
        return add(slot(for: key, of: share), priority, now: now)
    }

    /// Makes a key of `share` ready after `delay`.
    public mutating func add(
        _ key: Key, of share: WorkShare, after delay: Int64, priority: WorkPriority = .normal, now: Int64
    ) {
        guard !isClosed else { return }
        addAgain(slot(for: key, of: share), after: delay, priority, now: now)
    }

    /// Makes `key` ready after `delay`. Of several times the earliest counts.
    public mutating func add(_ key: Key, after delay: Int64, priority: WorkPriority = .normal, now: Int64) {
        guard !isClosed else { return }
        addAgain(slots.findOrMake(key), after: delay, priority, now: now)
    }

    /// Counts a failure and makes `key` ready after its back-off, which is returned.
    @discardableResult
    public mutating func retry(_ key: Key, priority: WorkPriority = .normal, unit: Double, now: Int64) -> Int64 {
        guard !isClosed else { return 0 }
        return retry(slots.findOrMake(key), priority, unit: unit, now: now)
    }

    /// Resets the failures of `key`.
    public mutating func forget(_ key: Key) {
        guard let slot = slots.find(key) else { return }
        slots[slot].failures = 0
        freeIfIdle(slot)
    }

    /// The key that has waited longest in the share whose turn it is. Urgent keys come first, then those of normal
    /// priority, then the rest. While they wait, normal keys get every fourth turn and the rest every
    /// `lowPriorityTurn`th. Delayed keys count as ready from the end of their delay.
    public mutating func next(now: Int64) -> Next {
        if isClosed { return .closed }
        promote(now: now)
        guard let slot = ready.take(from: &slots, busy: working.count) else { return .nothing(until: nextInstant()) }
        slots.append(slot, to: &working)
        guard let item = slots.begin(slot, now: now, unscheduling: &delayedCount) else { return .nothing(until: nil) }
        return .item(item)
    }

    /// Ends the work on an item. Returns the back-off for `.retry`, otherwise 0.
    ///
    /// A second call for the same item has no effect.
    @discardableResult
    public mutating func finish(
        _ item: WorkItem<Key>, _ end: WorkEnd, unit: Double = 0, now: Int64
    ) -> Int64 {
        guard slots.isWorking(item) else { return 0 }
        let slot = item.slot
        slots.remove(slot, from: &working)
        let overtaken = slots.end(slot)
        guard !isClosed else {
            slots.free(slot)
            return 0
        }
        ready.endWork(of: slots[slot])
        var delay: Int64 = 0
        switch end {
        case .settled(let again):
            slots[slot].failures = 0
            if let again { addAgain(slot, after: again, item.priority, now: now) }
        case .retry:
            delay = retry(slot, item.priority, unit: unit, now: now)
        case .open:
            break
        }
        if case .settled = end {} else if overtaken != .max { schedule(slot, overtaken, item.priority) }
        if slots[slot].isDirty {
            slots[slot].isDirty = false
            enqueue(slot)
        }
        freeIfIdle(slot)
        return delay
    }

    /// Ends the work on `key` without a result. Returns when the work began; nil if there was none.
    @discardableResult
    public mutating func done(_ key: Key, now: Int64) -> Int64? {
        guard let slot = slots.find(key), slots[slot].isWorking, let item = slots.item(slot) else { return nil }
        finish(item, .open, now: now)
        return item.started
    }

    /// Accepts and returns no more keys; current work may finish.
    public mutating func close() {
        isClosed = true
        ready = ready.emptied
        delayed = Heap()
        delayedCount = 0
        slots.keepOnlyWorking()
    }
}

extension WorkQueueMachine {
    private mutating func slot(for key: Key, of share: WorkShare) -> Int32 {
        let slot = slots.findOrMake(key)
        ready.assign(slot, to: share, in: &slots)
        return slot
    }

    private mutating func addAgain(_ slot: Int32, after delay: Int64, _ priority: WorkPriority, now: Int64) {
        if delay <= 0 { add(slot, priority, now: now) } else { schedule(slot, now.addingSaturated(delay), priority) }
    }

    @discardableResult
    private mutating func add(_ slot: Int32, _ priority: WorkPriority, now: Int64) -> Bool {
        let entry = slots[slot]
        if entry.isReady || entry.isDirty {
            guard priority == .normal, entry.priority == .low else { return false }
            // Behind the keys that already have normal priority.
            if entry.isReady { ready.remove(slot, in: &slots) }
            slots[slot].priority = .normal
            if entry.isReady { ready.append(slot, in: &slots) }
            return false
        }
        slots[slot].since = now
        slots[slot].priority = priority
        if entry.isWorking { slots[slot].isDirty = true } else { enqueue(slot) }
        return true
    }

    private mutating func enqueue(_ slot: Int32) {
        slots[slot].isReady = true
        ready.append(slot, in: &slots)
    }

    private mutating func retry(_ slot: Int32, _ priority: WorkPriority, unit: Double, now: Int64) -> Int64 {
        slots[slot].failures = slots[slot].failures.addingSaturated(1)
        let delay = backoff.delay(after: Int(slots[slot].failures), unit: unit).nanoseconds
        addAgain(slot, after: delay, priority, now: now)
        return delay
    }

    private mutating func schedule(_ slot: Int32, _ instant: Int64, _ priority: WorkPriority) {
        // `.max` means no delay.
        let instant = min(instant, .max - 1)
        if priority > slots[slot].duePriority || slots[slot].due == .max { slots[slot].duePriority = priority }
        guard instant < slots[slot].due else { return }
        if slots[slot].due == .max { delayedCount += 1 }
        slots[slot].due = instant
        order &+= 1
        // Removes outdated elements before they outnumber the others.
        if delayed.count > 2 * delayedCount + 64 {
            let slots = slots
            delayed = Heap(delayed.unordered.filter { slots.due($0.slot) == $0.instant })
        }
        delayed.insert(Delayed(instant: instant, order: order, slot: slot))
    }

    private mutating func promote(now: Int64) {
        while let first = delayed.min, first.instant <= now {
            delayed.removeMin()
            guard slots.due(first.slot) == first.instant else { continue }
            slots[first.slot].due = .max
            delayedCount -= 1
            add(first.slot, slots[first.slot].duePriority, now: first.instant)
        }
    }

    private mutating func nextInstant() -> Int64? {
        while let first = delayed.min {
            if slots.due(first.slot) == first.instant { return first.instant }
            delayed.removeMin()
        }
        return nil
    }

    private mutating func freeIfIdle(_ slot: Int32) {
        guard slots[slot].isIdle else { return }
        ready.forget(slots[slot])
        slots.free(slot)
    }
}
