import Evidence
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Summaries
import Synchronization

/// Keeps the `JournalHandover` of this process's term as the leader, and adds the journal's acts about itself.
final class JournalTerms: Sendable {
    private struct State {
        /// Nil between terms.
        var handover: JournalHandover?
        var saved: JournalHandover?
        /// Stays after the term, for the gauges.
        var history: JournalReport.History = JournalReport.History()
        var seenRestore: SeenRestore?
        var onStart: @Sendable (_ lostHalts: [String]) -> Void = { _ in }
    }

    private let store: HandoverStore
    private let queue: JournalQueue
    private let context: ControllerContext
    private let instance: String
    private let hasBucket: Bool
    // A mutex: the health monitor reads it, and must not wait for a request.
    private let state: Mutex<State>
    /// Held for a whole start or save, so that copies are written in the order of their times.
    private let saving: AsyncLock = AsyncLock()

    init(
        store: HandoverStore, queue: JournalQueue, context: ControllerContext, instance: String, hasBucket: Bool,
        seenRestore: SeenRestore?
    ) {
        (self.store, self.queue, self.context, self.instance) = (store, queue, context, instance)
        self.hasBucket = hasBucket
        state = Mutex(State(seenRestore: seenRestore))
    }

    var history: JournalReport.History { state.withLock { $0.history } }

    /// Nil between terms.
    var completeThrough: Timestamp? { state.withLock { $0.handover?.completeThrough } }

    /// Whether a halt has begun or ended since the last save.
    var hasNewHalts: Bool {
        state.withLock { $0.handover?.halts }.map { Set($0) != context.cluster.haltedPolicies } ?? false
    }

    func onStart(_ listener: @escaping @Sendable (_ lostHalts: [String]) -> Void) {
        state.withLock { $0.onStart = listener }
    }

    /// Returns when the next leader would find this term.
    func begin() async {
        await saving.withLock {
            var found: JournalTakeover.Found = await store.find()
            found.seenRestore = state.withLock { $0.seenRestore.take() }
            let takeover = JournalTakeover(
                found, by: instance, halts: context.cluster.haltedPolicies, hasBucket: hasBucket, at: context.now())
            let listener = state.withLock { state in
                (state.handover, state.saved, state.history) = (takeover.handover, nil, takeover.handover.history)
                return state.onStart
            }
            queue.addOwn(takeover.entries)
            for entry in takeover.entries where entry.act != ActName.leaderStarted {
                context.logger.warning("\(entry.message)")
            }
            await saveNow()
            listener(takeover.lostHalts)
        }
    }

    func record(_ gap: JournalGap) {
        let entry: JournalEntry = gap.entry(by: instance, at: context.now())
        context.logger.warning("\(entry.message)")
        queue.addOwn([entry])
        state.withLock { state in
            state.history.gaps += 1
            state.history.lastGap = gap.to
        }
    }

    /// Adds the last act of the term. False if there is no term.
    func announceEnd() async -> Bool {
        guard await saving.withLock({ completeThrough != nil }) else { return false }
        queue.addOwn([
            JournalEntry(
                own: ActName.leaderStopped, key: instance, at: context.now(), message: "\(instance) no longer leads",
                details: ["leader": .string(instance)])
        ])
        return true
    }

    /// Changes the handover in memory.
    func update(_ change: (inout JournalHandover) -> Void) {
        state.withLock { state in
            guard var handover = state.handover else { return }
            change(&handover)
            state.handover = handover
        }
    }

    func save() async { await saving.withLock { await saveNow() } }

    func end() async {
        await saving.withLock {
            await saveNow()
            state.withLock { $0.handover = nil }
        }
    }

    private func saveNow() async {
        let (now, halts) = (context.now(), context.cluster.haltedPolicies.sorted())
        let (wanted, last): (JournalHandover?, JournalHandover?) = state.withLock { state in
            guard var handover = state.handover else { return (nil, nil) }
            (handover.halts, handover.history) = (halts, state.history)
            handover.saved = max(now, (state.saved ?? handover).saved + .microseconds(1))
            handover.stored = state.saved?.stored
            state.handover = handover
            return (handover, state.saved)
        }
        guard let wanted else { return }
        let saved: JournalHandover = await store.save(wanted, after: last)
        state.withLock { $0.saved = saved }
    }
}
