import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import ServiceLifecycle
import Synchronization

/// Keeps the `WorkloadCache` up to date, with one informer for each kind that the cache wants.
final class WorkloadWatcher: Sendable {
    let context: ControllerContext
    let sources: any InformerFactory
    let clock: any Clock<Duration>
    // A mutex: `run` writes it, and a new leader reads it.
    private let running: Mutex<[Feed]> = Mutex([])

    init(context: ControllerContext, sources: any InformerFactory, clock: any Clock<Duration>) {
        self.context = context
        self.sources = sources
        self.clock = clock
    }

    private var cache: WorkloadCache { context.cluster.workloads }

    /// A running informer.
    private struct Feed {
        let recorder: WorkloadRecorder
        let relists: AsyncStream<Void>.Continuation
        let task: Task<Void, Never>
    }

    /// Follows the wanted kinds until the task is cancelled.
    func run() async {
        let (changes, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        cache.onWantedChange { continuation.yield() }
        cache.onRefresh { [weak self] in await self?.refreshUnwatched() }
        await cancelWhenGracefulShutdown { [self] in
            // Listing namespace by namespace would otherwise miss some, and the policies would restart every informer.
            for other: any Syncing in [context.cluster.namespaces, context.cluster.policies] {
                guard await other.waitUntilSynced() else { return }
            }
            let timer = Task { await tick { continuation.yield() } }
            let totals = Task { await updateTotals() }
            var feeds: [TargetKind: Feed] = [:]
            continuation.yield()
            for await _ in changes {
                await adjust(&feeds)
                running.withLock { [feeds] in $0 = Array(feeds.values) }
            }
            timer.cancel()
            totals.cancel()
            for feed in feeds.values { feed.task.cancel() }
            for feed in feeds.values { await feed.task.value }
        }
    }

    /// For a new leader: lists the kinds again whose watch is silent. It could be behind the last leader's admissions.
    func confirm() async {
        let time: Timestamp = context.now() + .seconds(-2)
        for feed in running.withLock({ $0 }) where await feed.recorder.doubt(unlessConfirmedSince: time) {
            feed.relists.yield()
        }
    }

    /// Waits up to two seconds for the lists, so that most decisions need not be made again.
    private func refreshUnwatched() async {
        var kinds: Set<TargetKind> = []
        for feed in running.withLock({ $0 }) where feed.recorder.takeOutdatedList() {
            await feed.recorder.report(.pending(.listing))
            feed.relists.yield()
            kinds.insert(feed.recorder.watched.kind)
        }
        for _ in 0..<100 where !kinds.isEmpty {
            do { try await Task.sleep(for: .milliseconds(20)) } catch { return }
            kinds.formIntersection(cache.unread.filter(\.isBeingListed).map(\.kind))
        }
    }

    /// Adds up what has changed, so that verdicts need not. It takes at most a tenth of one core.
    private func updateTotals() async {
        let (changes, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        cache.onChange { continuation.yield() }
        for await _ in changes {
            let time: Duration = ContinuousClock().measure {
                guard context.cluster.policySetNow.limitsPods, !cache.unread.contains(where: \.isBeingListed) else {
                    return
                }
                context.cluster.lastKnownSnapshot(at: context.now()).updateTotals()
            }
            do { try await Task.sleep(for: max(.milliseconds(500), time * 9)) } catch { return }
        }
    }

    private func adjust(_ feeds: inout [TargetKind: Feed]) async {
        let wanted = Dictionary(uniqueKeysWithValues: cache.wanted.map { ($0.kind, $0) })
        // A deleted policy still counts its workloads until its settling time has passed.
        let isSettling = context.cluster.settlingPolicies(at: context.now()) != nil
        for (kind, feed) in feeds where wanted[kind] != feed.recorder.watched && !(isSettling && wanted[kind] == nil) {
            feed.task.cancel()
            await feed.task.value
            feeds[kind] = nil
            cache.report(nil, of: feed.recorder.watched, at: context.now())
            // A successor keeps the records until its own list is complete, because pods must not end in between.
            if wanted[kind]?.role != feed.recorder.watched.role { await feed.recorder.forgetAll() }
        }
        for (kind, watched) in wanted where feeds[kind] == nil {
            let recorder = WorkloadRecorder(watched, context)
            let relists = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
            cache.noteProgress()
            await recorder.report(.pending(.listing))
            feeds[kind] = Feed(
                recorder: recorder, relists: relists.continuation, task: Task { await follow(recorder, relists) })
        }
    }

    /// Drops what every ledger has counted, and calls `body`, at intervals.
    private func tick(_ body: () -> Void) async {
        while await sleep() {
            let now = context.now()
            let counted = max(now + (.zero - HistoryRetention.maximum), min(now, context.cluster.countedUntil ?? now))
            cache.update(nil) { workloads in
                workloads.forget(endedBefore: counted + .seconds(-60))
                return false
            }
            body()
        }
    }

    /// False if the task was cancelled.
    private func sleep() async -> Bool {
        do { try await clock.sleep(for: WorkloadSource.interval) } catch { return false }
        return true
    }

    private func follow(
        _ recorder: WorkloadRecorder,
        _ relists: (stream: AsyncStream<Void>, continuation: AsyncStream<Void>.Continuation)
    ) async {
        let watched = recorder.watched
        let source = source(for: recorder) { [self] in
            let tried: [String] = namespaces(of: watched)
            // Other workloads are estimated only where a policy counts them, but pods are measured everywhere.
            guard watched.role == .pods || watched.linksPods else { return (tried, []) }
            return (tried, Array(Set(context.cluster.namespaces.store.keys.map(\.name)).subtracting(tried)))
        }
        let informer = Informer<JSONValue>(
            name: "workloads/\(watched.kind.rawValue)", source: source, logger: context.logger
        ) { json throws(DecodingFailure) in json }
        await withDiscardingTaskGroup { group in
            group.addTask { while await self.sleep() { await recorder.retryIncomplete() } }
            group.addTask {
                while await self.sleep() {
                    if await recorder.age(by: WorkloadSource.interval) { relists.continuation.yield() }
                }
            }
            // Each run of an informer begins with a list.
            var requests = relists.stream.makeAsyncIterator()
            while !Task.isCancelled {
                let run = Task { await informer.run() }
                _ = await requests.next()
                run.cancel()
                await run.value
            }
        }
    }

    /// For a preview: reads each kind once, and leaves out what its user may not read.
    ///
    /// - Parameter namespace: the only one to try if the user may not read all; nil for each that a policy matches.
    /// - Returns: the kinds that were not read completely.
    func readOnce(within namespace: String?) async throws -> [TargetKind] {
        var incomplete: [TargetKind] = []
        var done: Set<WatchedKind> = []
        let limitsPods = context.cluster.policySetNow.limitsPods
        // Pods reveal the kinds of their owners, so the wanted kinds grow during the loop.
        while let watched = cache.wanted.subtracting(done).first {
            done.insert(watched)
            let matched = namespaces(of: watched)
            let tried = matched.filter { namespace == nil || $0 == namespace }
            let source = source(for: WorkloadRecorder(watched, context)) { (tried, []) }
            var page: ObjectPage?
            while watched.role != .pods || limitsPods, page == nil || page?.continueToken?.isEmpty == false {
                page = try await source.page(after: page?.continueToken)
            }
            let access = source.access
            let isPartial: Bool = !access.state.isComplete || (access.isOfSingleNamespaces && tried != matched)
            let isReported: Bool =
                [.pods, .workloads].contains(watched.role) || watched.kind == .horizontalPodAutoscaler
                || (watched.role == .nodes && limitsPods)
            if isPartial, isReported { incomplete.append(watched.kind) }
        }
        cache.acceptGaps()
        return incomplete
    }

    private func source(for recorder: WorkloadRecorder, orIn namespaces: @escaping WorkloadSource.Namespaces)
        -> WorkloadSource
    {
        WorkloadSource(for: recorder, client: context.client, sources: sources, clock: clock, namespaces: namespaces)
    }

    /// The namespaces in which a policy counts a kind.
    private func namespaces(of watched: WatchedKind) -> [String] {
        let all = context.cluster.policySetNow
        let policies =
            [.pods, .owners].contains(watched.role) ? all.policiesLimitingPods : all.countedKinds[watched.kind] ?? []
        return context.cluster.namespaces.store.objects.filter { namespace in
            policies.contains { $0.covers(namespace: namespace.key.name, labels: namespace.namespaceLabels) }
        }.map(\.key.name).sorted()
    }
}
