import Gate
import InterlockAPI
import JSON
import KubeCore

/// One attempt at a direct write, and what it holds: an approval, a rate or a reservation.
actor PendingWrite {
    /// What the webhook does for an attempt.
    struct Actions: Sendable {
        /// Reads the target from the API server.
        var read: @Sendable () async throws -> JSONValue?
        /// Counts a write that was not lost, and puts it into the journal. It is called at most once.
        var record: @Sendable (AttemptOutcome) -> Void
        /// Uses up what the attempt holds, or gives it back. It is called until it succeeds.
        var settle: @Sendable (AttemptOutcome) async throws -> Void
        /// Moves what was recorded about a creation from the UID of one attempt to that of another.
        var move: @Sendable (_ old: String, _ new: String) async throws -> Void
        var now: @Sendable () -> Timestamp
    }

    /// A longer time between two readings could hide a write and its reversal.
    private static let longestGap: Duration = .seconds(5)
    /// A repeat after this time is judged again, so that the policies and the reservation are never older.
    private static let sharingTime: Duration = .seconds(30)

    /// The kind, the namespace, and the name that plans have for the target.
    let target: String
    /// The task whose approval it holds.
    let task: ObjectKey?
    let warnings: [String]
    private let user: String
    private let actions: Actions
    private let lock: AsyncLock = AsyncLock()
    private let start: Timestamp
    private var sent: SentWrite
    /// Of a creation: the UID under which it is recorded.
    private var recordedUID: String?
    private var latestTry: Timestamp
    private var latestReading: ContinuousClock.Instant = .now
    private var isWatched: Bool = true
    private var outcome: AttemptOutcome = .open
    private var isSettled: Bool = false

    init(
        _ sent: SentWrite, to target: String, by user: String, task: ObjectKey?, warnings: [String], _ actions: Actions
    ) {
        self.sent = sent
        self.target = target
        self.user = user
        self.task = task
        self.warnings = warnings
        self.actions = actions
        recordedUID = sent.createdUID
        start = actions.now()
        latestTry = start
    }

    /// Finds out what became of this attempt, before another one on the same target is judged.
    ///
    /// - Parameter other: nil for a dry run.
    /// - Returns: whether `other` repeats this attempt while it is open. It then shares what this one holds.
    func makeWay(for other: SentWrite?, by requester: String) async throws -> Bool {
        try await lock.withLock {
            try await advance()
            guard outcome == .open, requester == user, let other, sent.join(other) else { return false }
            latestTry = actions.now()
            if latestTry - start < Self.sharingTime {
                try await moveCreation(to: other.createdUID)
                return true
            }
            conclude(.lost)
            try await advance()
            return false
        }
    }

    /// Whether this attempt stands for another one, too, because at most one of the two is stored.
    func isAttempt(_ other: SentWrite, by requester: String) -> Bool {
        outcome != .lost && task == nil && requester == user
            && (outcome == .open || other.attempt.resourceVersion != nil) && sent.join(other)
    }

    /// Gives back what it holds, because another attempt stands for it.
    func giveUp() { conclude(.lost) }

    /// Records it as unconfirmed, unless its outcome is known.
    func stopWatching() { conclude(.unknown) }

    /// Reads the target until the attempt is settled. Most writes are stored before the first reading.
    func watch() async {
        var pause: Duration = .milliseconds(20)
        // After that, the API server is out of reach. The task's reconciler takes over, and a rate stays used up.
        while !isSettled, actions.now() < latestTry + WorkloadList.writeTime * 2 {
            do {
                try await Task.sleep(for: pause)
                pause = min(pause * 2, .seconds(1))
                try await lock.withLock { try await advance() }
            } catch {
                if Task.isCancelled { break }
            }
        }
        conclude(.unknown)
    }

    private func advance() async throws {
        if outcome == .open { conclude(try await look()) }
        guard outcome != .open, !isSettled else { return }
        try await actions.settle(outcome)
        isSettled = true
    }

    private func look() async throws -> AttemptOutcome {
        let isLate: Bool = latestTry + WorkloadList.writeTime <= actions.now()
        let live: JSONValue?
        do { live = try await actions.read() } catch let status as Status
            where status.hasCode(.forbidden, .notFound, .methodNotAllowed)
        {
            return .unknown
        }
        isWatched = isWatched && .now - latestReading <= Self.longestGap
        latestReading = .now
        let found: AttemptOutcome = sent.outcome(seeing: live, isLate: isLate, isWatched: isWatched)
        if found == .stored { try await moveCreation(to: live?[path: "metadata", "uid"]?.stringValue) }
        return found
    }

    /// Each attempt at a creation has another UID. The latest is usually the one that is stored, but an earlier one can win.
    private func moveCreation(to uid: String?) async throws {
        guard let old = recordedUID, let uid, uid != old else { return }
        try await actions.move(old, uid)
        recordedUID = uid
    }

    private func conclude(_ found: AttemptOutcome) {
        guard outcome == .open else { return }
        outcome = found
        if found == .stored || found == .unknown { actions.record(found) }
    }
}
