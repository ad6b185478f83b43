import KubeClient
import KubeCore
import KubeRuntime
import Logging
import Metrics

extension InterlockController {
    /// Creates a controller that fills its caches at once, and works only in the terms that `lead` gives it.
    ///
    /// - Parameters:
    ///   - client: only for watches, events, and what each process says about itself.
    ///   - lease: the leader-election lease of shard 0.
    ///   - shards: the namespaces of each leader; the same in every process.
    public convenience init(
        client: APIClient, electedBy lease: ObjectKey, shards: ShardMap = ShardMap(),
        configuration: Configuration = Configuration(),
        clock: any Clock<Duration> = ContinuousClock(),
        now: @escaping @Sendable () -> Timestamp = { .systemNow() },
        logger: Logger = Logger(label: "interlock.controller"),
        metrics factory: any MetricsFactory = MetricsSystem.factory
    ) {
        self.init(
            access: NotLeadingClient(lease: lease), own: APIClusterClient(client),
            sources: APIClientInformers(client, clock: clock, logger: logger),
            events: APIEventSink(client), leadership: Leadership(shards: shards), configuration: configuration,
            clock: clock,
            now: now, logger: logger, metrics: factory)
    }

    /// Works on a shard until `term` closes. First confirms that the caches are up to date, then reconciles every
    /// object of the shard.
    ///
    /// - Parameter client: must have the term as its fence.
    public func lead(_ term: LeaderTerm, of shard: Int = 0, through client: APIClient) async {
        if shard == 0 { await workloads.confirm() }
        guard let leadership, await confirmCaches(in: term, of: shard) else { return }
        // First, so that the next leader knows of this term if it ends in a crash.
        await journal?.beginTerm(admits: shard == 0)
        let leading = APIClusterClient(client)
        leadership.begin(Leadership.Lead(term: term, client: leading), shard: shard)
        if shard == 0 { escalations.begin(leading) }
        // Shard 0 makes the admissions of all namespaces.
        controllers.enqueueAll { shard == 0 || leadership.shards.shard(of: $0) == shard }
        logger.info("started leading", metadata: ["term": "\(term.number)", "shard": "\(shard)"])
        _ = await term.waitUntilClosing()
        if shard == 0 { escalations.end() }
        leadership.end(shard: shard)
        if shard == 0 { await writes.endTerm() }
        // The election waits for this function, and must not wait for a volume or a bucket.
        _ = await Waiting.atMost(.seconds(3)) { [journal] in await journal?.endTerm(admits: shard == 0) }
    }

    /// Why this process leads without reconciling; nil if it works or does not lead. For the readiness check.
    package var leaderProblem: String? {
        leadership?.obstacle.map {
            "this process is the leader, but does not reconcile until its caches are up to date: \($0)"
        }
    }

    /// A new leader decides from caches that were filled while another process led. A watch that is behind would hide
    /// that leader's last admissions, and the same budget would be spent twice.
    ///
    /// Returns `false` if the term closes first. See `docs/contributing/decisions/0013`.
    private func confirmCaches(in term: LeaderTerm, of shard: Int) async -> Bool {
        defer { leadership?.setObstacle(nil, shard: shard) }
        return await withTaskGroup(of: Bool.self) { group in
            group.addTask { await self.confirmEachCache(of: shard) }
            group.addTask {
                _ = await term.waitUntilClosing()
                return false
            }
            defer { group.cancelAll() }
            return await group.next() ?? false
        }
    }

    private func confirmEachCache(of shard: Int) async -> Bool {
        if let cache = caches.first(where: { !$0.hasSynced }) {
            leadership?.setObstacle("the list of \(cache.name) is not complete yet", shard: shard)
        }
        guard await waitUntilSynced() else { return false }
        leadership?.setObstacle(nil, shard: shard)
        for cache in cluster.registered {
            while let problem = await cache.informer.confirm() {
                if Task.isCancelled { return false }
                leadership?.setObstacle(problem, shard: shard)
                logger.warning(
                    "cannot confirm that the caches are up to date; nothing is reconciled yet",
                    metadata: ["error": "\(problem)"])
                do { try await clock.sleep(for: .seconds(1)) } catch { return false }
            }
        }
        return !Task.isCancelled
    }
}
