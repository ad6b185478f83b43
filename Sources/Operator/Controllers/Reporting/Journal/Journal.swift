import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Summaries
import Synchronization

/// Records what happened to tasks, pools, agents, policies and prices.
///
/// The audit events are derived from the objects (`ObjectActs`), so a leader finds those that its predecessor missed.
/// For all others, it records a gap. Reconcilers do not wait for the journal. See `docs/contributing/decisions/0034`.
final class Journal: Sendable {
    /// A direct write is recorded when its outcome is known, which is at most this long after it passed.
    private static let longestDelay: Duration = WorkloadList.writeTime * 3
    /// A follower reads what the leader has recorded after this many checkpoint periods, so that a takeover reads little.
    private static let catchUpPeriods: Int = 5

    private struct State {
        /// Whether other processes may have recorded acts that this one has not read.
        var isBehind: Bool = true
        var hasFailed: Bool = false
        var isCheckpointDue: Bool = false
        /// The last checkpoint that is not published yet, and the time up to which it has all acts.
        var checkpoint: (head: JournalHead, through: Timestamp)?
        /// The time of the last write that took all waiting acts.
        var lastWrite: Timestamp?
    }

    let terms: JournalTerms
    private let files: JournalFiles
    private let publisher: JournalPublisher
    private let checkpointPeriod: Duration
    private let cluster: ClusterCache
    private let clock: any Clock<Duration>
    private let now: @Sendable () -> Timestamp
    private let logger: Logger
    private let metrics: InterlockMetrics
    private let queue: JournalQueue
    private let tasks: JournaledObjects
    /// The objects on which later decisions depend.
    private let lasting: [JournaledObjects]
    private let growth: JournalGrowth
    private let hasBucket: Bool
    // A mutex: the health monitor reads it, and must not wait for the disk.
    private let state: Mutex<State> = Mutex(State())
    /// Held for each write, because the end of a term writes, too.
    private let writing: AsyncLock = AsyncLock()
    /// Held for the whole end of a term, which the next term and the end of the process wait for.
    private let ending: AsyncLock = AsyncLock()

    /// - Parameters:
    ///   - queue: reconcilers add to it, too.
    ///   - client: remembers the ends of the files.
    ///   - instance: names this process in its files.
    ///   - namespace: the controller's own.
    init(
        _ settings: JournalSettings, _ queue: JournalQueue, context: ControllerContext, heads client: any ClusterClient,
        instance: String, namespace: String, seenRestore: SeenRestore?,
        clock: any Clock<Duration>
    ) {
        self.queue = queue
        let retention = settings.retention.map { JournalRetention(period: $0, waitsForCopies: settings.bucket != nil) }
        files = JournalFiles(
            folder: settings.folder,
            writer: JournalWriter(folder: settings.folder, key: settings.key, name: instance, retention: retention))
        let heads = JournalHeads(client: client, namespace: namespace)
        (growth, hasBucket) = (
            JournalGrowth(capacity: settings.capacity, retention: settings.retention), settings.bucket != nil
        )
        terms = JournalTerms(
            store: HandoverStore(folder: settings.folder, heads: heads, logger: context.logger), queue: queue,
            context: context, instance: instance, hasBucket: hasBucket, seenRestore: seenRestore)
        publisher = JournalPublisher(
            files: files, copies: settings.bucket.map { [files] in JournalCopies(bucket: $0, files: files) },
            heads: heads, context: context)
        checkpointPeriod = settings.checkpointPeriod
        cluster = context.cluster
        self.clock = clock
        now = context.now
        logger = context.logger
        metrics = context.metrics
        tasks = JournaledObjects(cluster.tasks, queue: queue, now: now) { $0.acts(now: $1) }
        lasting = [
            JournaledObjects(cluster.pools, queue: queue, now: now) { $0.acts(now: $1) },
            JournaledObjects(cluster.agents, queue: queue, now: now) { $0.acts(now: $1) },
            JournaledObjects(cluster.policies, queue: queue, now: now) { $0.acts(now: $1) },
            JournaledObjects(cluster.prices, queue: queue, now: now) { $0.acts(now: $1) },
        ]
    }

    private var collections: [JournaledObjects] { [tasks] + lasting }

    /// The current policies, prices and admitted specs. With them, a file can be replayed after older files are
    /// removed.
    private func inForce() -> [JournalEntry] {
        let now = now()
        return lasting.flatMap { $0.shown() }.filter {
            [ActName.policyChanged, ActName.pricesChanged, ActName.admitted].contains($0.act)
        }
        .map { act in
            var act = act
            act.at = now
            return act
        }
    }

    // MARK: Health

    /// Updates the gauges, also while a write hangs.
    func measure() -> JournalReport {
        var report = JournalReport()
        (report.volume, report.hasBucket, report.history) = (files.volume, hasBucket, terms.history)
        metrics.journalWaiting(queue.count)
        metrics.record(report)
        return report
    }

    var faults: [ControllerReport.Fault] {
        let isFailing: Bool = files.isFailing || state.withLock { $0.hasFailed }
        return (isFailing ? [.journalNotWritten] : []) + (publisher.isFailing ? [.journalNotCopied] : [])
    }

    // MARK: Terms

    /// Makes this process record what objects show. It waits neither for the disk nor for long: a leader must work.
    ///
    /// - Parameter admits: false for the leader of another shard, which judges no direct writes and so leaves no gaps.
    func beginTerm(admits: Bool) async {
        _ = await Waiting.atMost(.seconds(5)) { [self] in
            state.withLock { $0.isBehind = true }
            queue.beginLeading()
            if admits { await ending.withLock { await terms.begin() } }
        }
    }

    /// Call it when no direct write of the term is open. It does nothing if the term has ended before.
    ///
    /// - Parameter isLast: whether the process ends.
    func endTerm(admits: Bool, isLast: Bool = false) async {
        guard admits else { return queue.endLeading() }
        await ending.withLock {
            guard await terms.announceEnd() else { return }
            queue.endLeading()
            let end: Timestamp = now()
            let isWritten: Bool = await flush(signed: true, endsFile: true)
            terms.update { handover in
                handover.isComplete = isWritten
                if isWritten { handover.completeThrough = end }
            }
            // The bucket can be gone for longer than the process may take to stop.
            if hasBucket { await terms.save() }
            await publish(isLast: isLast, through: end)
            await terms.end()
        }
    }

    // MARK: Writing

    /// Writes until the task is cancelled. Call `finish` afterwards.
    func run() async {
        for cache in cluster.caches where await !cache.waitUntilSynced() { return }
        files.measure(growth, at: now())
        // The first line of a new file signs whatever a crash left unsigned.
        await flush(signed: await files.endsUnsigned())
        let (checkpoints, halts) = (Self.signals(), Self.signals())
        await withDiscardingTaskGroup { group in
            group.addTask { await self.tick() }
            // The bucket and the API server can be gone for long, so the writer waits for neither.
            group.addTask {
                for await _ in checkpoints.stream {
                    await self.publish()
                    await self.terms.save()
                }
            }
            group.addTask { for await _ in halts.stream { await self.terms.save() } }
            for await _ in queue.arrivals {
                let isDue: Bool = state.withLock { $0.isCheckpointDue }
                if await flush(signed: isDue && queue.isLeading), isDue {
                    state.withLock { $0.isCheckpointDue = false }
                }
                if terms.hasNewHalts { halts.continuation.yield() }
                if isDue { checkpoints.continuation.yield() }
                if Task.isCancelled { break }
            }
            group.cancelAll()
        }
    }

    /// Records all that remains. Call it after everything that adds acts has stopped, and again if more has come.
    func finish() async {
        queue.end()
        await endTerm(admits: true, isLast: true)
        await flush(signed: queue.isLeading)
        if state.withLock({ $0.checkpoint != nil }) { await publish(isLast: true) }
    }

    private static func signals() -> (stream: AsyncStream<Void>, continuation: AsyncStream<Void>.Continuation) {
        AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    private func tick() async {
        for period in 1... {
            do { try await clock.sleep(for: checkpointPeriod) } catch { return }
            let catchesUp: Bool = period.isMultiple(of: Self.catchUpPeriods) && !queue.isLeading
            if catchesUp { queue.ageHeld() }
            state.withLock { ($0.isCheckpointDue, $0.isBehind) = (true, $0.isBehind || catchesUp) }
            recordUnjudgedWrites()
            files.measure(growth, at: now())
            queue.wake()
        }
    }

    /// - Parameter through: the time up to which the last checkpoint has all acts, if it is later than usual.
    private func publish(isLast: Bool = false, through: Timestamp? = nil) async {
        let checkpoint = state.withLock { $0.checkpoint.take() }
        let isCopied: Bool = await publisher.publish(checkpoint?.head, isLast: isLast)
        guard hasBucket, isCopied, let time = checkpoint.map({ through ?? $0.through }) else { return }
        terms.update { $0.copiedThrough = min(max(time, $0.started), $0.completeThrough) }
    }

    private func recordUnjudgedWrites() {
        guard let (times, count) = queue.takeUnjudgedWrites() else { return }
        // The API server stores a write a little after the answer.
        terms.record(
            JournalGap(
                cause: .unjudgedWrites, from: times.lowerBound, to: times.upperBound + .seconds(1),
                explanation: "an audit let \(count) of the direct writes pass without a verdict"))
    }

    /// Writes all waiting acts. After an error they wait for the next call.
    ///
    /// - Returns: whether all are written.
    @discardableResult
    private func flush(signed: Bool, endsFile: Bool = false) async -> Bool {
        await writing.withLock {
            defer { metrics.journalWaiting(queue.count) }
            if endsFile || queue.hasEnded { recordUnjudgedWrites() }
            do throws(EvidenceError) {
                let start: Timestamp = now()
                repeat {
                    try await catchUp()
                    if queue.takeDropped() { collections.forEach { queue.addShown($0.shown()) } }
                    try await write(signed: signed)
                    guard queue.takeLost() else { continue }
                    terms.record(
                        JournalGap(
                            cause: .bufferFull, from: terms.completeThrough ?? state.withLock { $0.lastWrite },
                            to: now(),
                            explanation: "more were waiting for the volume than memory holds"))
                    try await write(signed: signed)
                } while queue.hasDropped
                terms.update { $0.completeThrough = max(start + (.zero - Self.longestDelay), $0.completeThrough) }
                if endsFile { files.endFile() }
                state.withLock { ($0.hasFailed, $0.lastWrite) = (false, start) }
                terms.update { $0.unwritten = 0 }
                return true
            } catch {
                queue.endWaiting(error)
                state.withLock { $0.hasFailed = true }
                terms.update { [count = queue.count] in $0.unwritten = Int64(count) }
                logger.error(
                    "the journal cannot be written; audit events are buffered in memory",
                    metadata: ["error": "\(error)"])
                return false
            }
        }
    }

    /// Finds out which acts other processes have recorded. Before that, nothing is written.
    private func catchUp() async throws(EvidenceError) {
        let isBehind: Bool = state.withLock { state in
            defer { state.isBehind = false }
            return state.isBehind
        }
        guard isBehind else { return }
        do {
            let existing = Set(collections.flatMap { $0.uids() })
            queue.know(try await files.newlyRecorded(about: existing.union(queue.objects)), existing: existing)
        } catch {
            state.withLock { $0.isBehind = true }
            throw error
        }
    }

    private func write(signed: Bool) async throws(EvidenceError) {
        // A follower writes seldom and has no checkpoints, so it signs at once.
        let (batch, start) = (queue.take(), now())
        guard signed || !batch.isEmpty else { return batch.end() }
        let signs: Bool = signed || !queue.isLeading
        do {
            let head = try await files.append(batch.entries, signed: signs, at: start) { self.inForce() }
            if signs, let head { state.withLock { $0.checkpoint = (head, start + (.zero - Self.longestDelay)) } }
            batch.end()
        } catch {
            queue.putBack(batch)
            batch.end(error)
            throw error
        }
        if let problem = files.takeRemovalProblem() {
            logger.warning("cannot remove old journal files", metadata: ["error": "\(problem)"])
        }
    }
}
