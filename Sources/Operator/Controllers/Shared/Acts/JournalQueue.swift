import Evidence
import Synchronization

/// The audit events ("acts") that are waiting to be written to the journal. See `docs/decisions/0034`.
final class JournalQueue: Sendable {
    /// A few minutes of events in a large cluster. If the disk fails for longer, further events are dropped and later
    /// recovered from their objects.
    static let maximum = 100_000

    private static let stall = EvidenceError("its volume is not responding")

    private struct State {
        var entries: [JournalEntry] = []
        /// The IDs on record, or waiting, by the object's UID.
        var known: [String: Set<Int>] = [:]
        var hasDropped = false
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

    /// Adds the acts that are not on record.
    func add(_ entries: [JournalEntry]) {
        let isNew = state.withLock { state in
            var isNew = false
            for entry in entries {
                guard !entry.isAmong(state.known) else { continue }
                guard state.entries.count < Self.maximum else {
                    state.hasDropped = true
                    break
                }
                state.known[entry.object.uid, default: []].insert(entry.id.hashValue)
                state.entries.append(entry)
                isNew = true
            }
            return isNew
        }
        if isNew { wake() }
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

    /// Marks the queue as stopped: no more events are written.
    func end() { state.withLock { $0.hasEnded = true } }

    /// Marks acts as recorded by an earlier process.
    func know(_ acts: [String: Set<Int>]) {
        state.withLock { state in
            for (object, ids) in acts { state.known[object, default: []].formUnion(ids) }
            state.entries.removeAll { $0.isAmong(acts) }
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

    /// Whether acts were dropped since the last call.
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
