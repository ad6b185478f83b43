import Evidence
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import ServiceLifecycle
import Summaries
import Synchronization

/// Records what happened to tasks, pools, agents, policies and prices.
///
/// The audit events are derived from the objects (`ObjectActs`), so a controller that restarts after a crash finds the
/// missing ones. Reconcilers do not wait for the journal. See `docs/decisions/0034`.
final class Journal: Service {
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
    private let hasReadRecord = Atomic(false)
    private let isCheckpointDue = Atomic(false)

    /// - Parameters:
    ///   - queue: reconcilers add to it, too.
    ///   - client: remembers the ends of the files.
    ///   - instance: names this process in its files.
    ///   - namespace: the controller's own.
    init(
        _ settings: JournalSettings, _ queue: JournalQueue, context: ControllerContext, heads client: any ClusterClient,
        instance: String, namespace: String,
        clock: any Clock<Duration>
    ) {
        self.queue = queue
        let retention = settings.retention.map { JournalRetention(period: $0, waitsForCopies: settings.bucket != nil) }
        files = JournalFiles(
            folder: settings.folder,
            writer: JournalWriter(folder: settings.folder, key: settings.key, name: instance, retention: retention))
        publisher = JournalPublisher(
            files: files, copies: settings.bucket.map { [files] in JournalCopies(bucket: $0, files: files) },
            heads: JournalHeads(client: client, namespace: namespace), context: context)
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

    /// Updates the gauges, also while a write hangs, and returns the size of the volume.
    func measure() -> ControllerReport.Volume? {
        metrics.journalWaiting(queue.count)
        let volume = files.volume
        if let volume { metrics.journalVolume(available: volume.available, capacity: volume.capacity) }
        return volume
    }

    func run() async {
        await cancelWhenGracefulShutdown { [self] in
            for cache in cluster.caches where await !cache.waitUntilSynced() { return }
            // Flush immediately: the first line of the new file signs whatever a crash left unsigned.
            _ = await flush(signed: true)
            let checkpoints = AsyncStream.makeStream(of: JournalHead?.self, bufferingPolicy: .bufferingNewest(1))
            await withDiscardingTaskGroup { group in
                group.addTask { await self.tick() }
                group.addTask { for await head in checkpoints.stream { await self.publisher.publish(head) } }
                await self.write(checkpoints: checkpoints.continuation)
                group.cancelAll()
            }
        }
        queue.end()
        // Record all remaining events before the process exits.
        await publisher.publish(await flush(signed: true), isLast: true)
    }

    /// Finds out once which acts of the existing objects are on record. Before that, nothing is written.
    private func readRecord() async throws(EvidenceError) {
        guard !hasReadRecord.load(ordering: .relaxed) else { return }
        queue.know(try await files.recorded(about: Set(collections.flatMap { $0.uids() })))
        hasReadRecord.store(true, ordering: .relaxed)
    }

    private func tick() async {
        while true {
            do { try await clock.sleep(for: checkpointPeriod) } catch { return }
            isCheckpointDue.store(true, ordering: .relaxed)
            queue.wake()
        }
    }

    /// - Parameter checkpoints: gets the result of each attempt to sign. The bucket can be gone for long, so nothing
    ///   here waits for it.
    private func write(checkpoints: AsyncStream<JournalHead?>.Continuation) async {
        for await _ in queue.arrivals {
            if queue.takeDropped() { collections.forEach { queue.add($0.shown()) } }
            let isDue = isCheckpointDue.exchange(false, ordering: .relaxed)
            let head = await flush(signed: isDue)
            if isDue {
                if head == nil { isCheckpointDue.store(true, ordering: .relaxed) }
                checkpoints.yield(head)
            }
            if Task.isCancelled { return }
        }
    }

    /// Writes all waiting acts. After an error they wait for the next call.
    ///
    /// - Returns: the end of the file; nil if nothing was written.
    private func flush(signed: Bool) async -> JournalHead? {
        var batch = JournalQueue.Batch()
        defer { metrics.journalWaiting(queue.count) }
        do throws(EvidenceError) {
            try await readRecord()
            batch = queue.take()
            guard signed || !batch.isEmpty else {
                batch.end()
                return nil
            }
            let head = try await files.append(batch.entries, signed: signed, at: now()) { self.inForce() }
            batch.end()
            if let problem = files.takeRemovalProblem() {
                logger.warning("cannot remove old journal files", metadata: ["error": "\(problem)"])
            }
            return head
        } catch {
            queue.putBack(batch)
            batch.end(error)
            queue.endWaiting(error)
            logger.error(
                "the journal cannot be written; audit events are buffered in memory", metadata: ["error": "\(error)"])
            return nil
        }
    }
}
