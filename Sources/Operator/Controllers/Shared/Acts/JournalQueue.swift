import Evidence
import KubeCore
import Synchronization

/// The audit events ("acts") that are waiting to be written to the journal. See `docs/contributing/decisions/0034`.
final class JournalQueue: Sendable {
    /// A few minutes of events in a large cluster. If the disk fails for longer, further events are dropped. The journal
    /// then records a gap, and recovers what the objects still show.
    static let maximum = 100_000
    /// In each of the two generations of `State.held`.
    static let maximumHeld: Int = 10_000

    private static let stall = EvidenceError("its volume is not responding")

    private struct State {
        var entries: [JournalEntry] = []
        /// The IDs on record, or waiting, by the object's UID.
        var known: [String: Set<Int>] = [:]
        /// Whether the objects may show acts that are neither on record nor waiting.
        var hasDropped = false
        /// Whether an act was dropped that no object may show any more.
        var hasLost: Bool = false
        /// The writes that passed without an act since the last gap.
        var unjudged: (times: ClosedRange<Timestamp>, count: Int)?
        /// The number of terms in which this process leads. Only then does it record what objects show.
        var terms: Int = 0
        /// What objects showed while another process led, in case that one crashes before it records them.
        var held: (older: [JournalEntry], newer: [JournalEntry]) = ([], [])
        var heldIDs: Set<Int> = []
        var waiting: [AsyncStream<EvidenceError?>.Continuation] = []
        /// Set when a wait has timed out, until the journal takes acts again.
        var isStalled = false
        var hasEnded = false
    }

    // A mutex: informers and reconcilers add, and the journal takes.
    private let state = Mutex(State())
    private let signals: AsyncStream<Void>.Continuation
    /// Yields after acts were added.
    let arrivals: AsyncStream<Void>

    init() {
        (arrivals, signals) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    /// Adds the acts that are not on record. For acts that only this process can know, whether it leads or not.
    func add(_ entries: [JournalEntry]) {
        if state.withLock({ Self.add(entries, to: &$0) }) { wake() }
    }

    /// Adds the acts that an object shows. Every replica sees them, so only the leader records them.
    func observe(_ entries: [JournalEntry]) {
        let isNew = state.withLock { state in
            guard state.terms == 0 else { return Self.add(entries, to: &state) }
            for entry in entries where state.held.newer.count < Self.maximumHeld && !entry.isAmong(state.known) {
                if state.heldIDs.insert(entry.id.hashValue).inserted { state.held.newer.append(entry) }
            }
            return false
        }
        if isNew { wake() }
    }

    /// Adds acts that can be derived again at any time. They leave room for those that cannot.
    func addShown(_ entries: [JournalEntry]) {
        state.withLock { _ = Self.add(entries, to: &$0, areRecoverable: true) }
    }

    /// Adds an act about the journal itself. It is never dropped, because it may be the one that reports a loss.
    func addOwn(_ entries: [JournalEntry]) {
        state.withLock { $0.entries += entries }
        wake()
    }

    private static func add(_ entries: [JournalEntry], to state: inout State, areRecoverable: Bool = false) -> Bool {
        var isNew = false
        for entry in entries where !entry.isAmong(state.known) {
            guard state.entries.count < (areRecoverable ? maximum / 2 : maximum) else {
                state.hasDropped = state.hasDropped || areRecoverable || state.terms > 0
                state.hasLost = state.hasLost || !areRecoverable
                break
            }
            state.known[entry.object.uid, default: []].insert(entry.id.hashValue)
            state.entries.append(entry)
            isNew = true
        }
        return isNew
    }

    /// Notes a direct write that passed without a verdict, so that the journal records a gap for it.
    func noteUnjudgedWrite(at time: Timestamp) {
        state.withLock { state in
            let (times, count) = state.unjudged ?? (time...time, 0)
            state.unjudged = (min(times.lowerBound, time)...max(times.upperBound, time), count + 1)
        }
    }

    func takeUnjudgedWrites() -> (times: ClosedRange<Timestamp>, count: Int)? { state.withLock { $0.unjudged.take() } }

    var isLeading: Bool { state.withLock { $0.terms > 0 } }

    /// Makes the held acts wait for the journal. `know` then removes those that the last leader has recorded.
    func beginLeading() {
        state.withLock { state in
            state.terms += 1
            state.hasDropped = true
            let held: [JournalEntry] = state.held.older + state.held.newer
            (state.held, state.heldIDs) = (([], []), [])
            _ = Self.add(held, to: &state)
            for entry in held where entry.act == ActName.deleted { state.known[entry.object.uid] = nil }
        }
        wake()
    }

    func endLeading() { state.withLock { $0.terms = max($0.terms - 1, 0) } }

    /// Drops the acts that were already held at the last call. The leader has recorded them, or will report a gap.
    func ageHeld() {
        state.withLock { state in
            state.held = (state.held.newer, [])
            state.heldIDs = Set(state.held.older.map(\.id.hashValue))
        }
    }

    /// The UIDs of the objects whose acts wait or are held.
    var objects: Set<String> {
        state.withLock { Set(($0.entries + $0.held.older + $0.held.newer).map(\.object.uid)) }
    }

    /// Whether an act is neither on record nor waiting.
    func isNew(_ id: String, of object: String) -> Bool {
        state.withLock { $0.known[object]?.contains(id.hashValue) != true }
    }

    func wake() { signals.yield() }

    /// Returns when all events so far are recorded, or could not be written.
    ///
    /// Callers hold the admission lock, so a hung volume would stop all admissions and spend accounting. Only the first
    /// caller waits for `limit`; later ones fail immediately until the volume responds again.
    func problem(within limit: Duration = .seconds(20)) async -> EvidenceError? {
        let (answers, waiter) = AsyncStream.makeStream(of: EvidenceError?.self)
        let known: EvidenceError? = state.withLock { state in
            if state.hasEnded { return EvidenceError("the controller is stopping") }
            if state.isStalled { return Self.stall }
            state.waiting.append(waiter)
            return nil
        }
        wake()
        if let known { return known }
        let timer = Task {
            try await Task.sleep(for: limit)
            state.withLock { $0.isStalled = true }
            waiter.yield(Self.stall)
            wake()
        }
        defer { timer.cancel() }
        for await answer in answers { return answer }
        return EvidenceError("the wait for it was canceled")
    }

    /// Marks the queue as stopped: nobody may wait for it any more.
    func end() { state.withLock { $0.hasEnded = true } }

    var hasEnded: Bool { state.withLock { $0.hasEnded } }

    /// Marks acts as recorded by another process.
    ///
    /// - Parameter existing: the UIDs of the objects that can show their acts again.
    func know(_ acts: [String: Set<Int>], existing: Set<String>) {
        state.withLock { state in
            for (object, ids) in acts where existing.contains(object) {
                state.known[object, default: []].formUnion(ids)
            }
            state.entries.removeAll { $0.isAmong(acts) }
            state.held.older.removeAll { $0.isAmong(acts) }
            state.held.newer.removeAll { $0.isAmong(acts) }
        }
    }

    /// Forgets an object that will have no more events.
    func forget(_ object: String) { state.withLock { _ = $0.known.removeValue(forKey: object) } }

    /// Acts to write, and who waits for them.
    struct Batch {
        fileprivate(set) var entries: [JournalEntry] = []
        fileprivate var waiting: [AsyncStream<EvidenceError?>.Continuation] = []

        var isEmpty: Bool { entries.isEmpty }

        func end(_ problem: EvidenceError? = nil) { waiting.forEach { $0.yield(problem) } }
    }

    func take() -> Batch {
        state.withLock { state in
            defer { (state.entries, state.waiting, state.isStalled) = ([], [], false) }
            return Batch(entries: state.entries, waiting: state.waiting)
        }
    }

    /// Tells everybody who waits why nothing can be written now.
    func endWaiting(_ problem: EvidenceError) {
        let waiting = state.withLock { state in
            defer { state.waiting = [] }
            return state.waiting
        }
        waiting.forEach { $0.yield(problem) }
    }

    /// Keeps acts that could not be written for the next time.
    func putBack(_ batch: Batch) { state.withLock { $0.entries.insert(contentsOf: batch.entries, at: 0) } }

    var count: Int { state.withLock { $0.entries.count } }

    var hasDropped: Bool { state.withLock { $0.hasDropped } }

    /// Whether acts were lost for good since the last call.
    func takeLost() -> Bool {
        state.withLock { state in
            defer { state.hasLost = false }
            return state.hasLost
        }
    }

    /// Whether the acts of all objects have to be added again.
    func takeDropped() -> Bool {
        state.withLock { state in
            defer { state.hasDropped = false }
            return state.hasDropped
        }
    }
}

extension JournalEntry {
    fileprivate func isAmong(_ acts: [String: Set<Int>]) -> Bool {
        acts[object.uid].map { $0.contains(id.hashValue) || $0.contains(formerID.hashValue) } ?? false
    }
}
