import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import ServiceLifecycle

/// Keeps the `WorkloadCache` up to date, with one informer for each kind that the cache wants.
struct WorkloadWatcher: Sendable {
    let context: ControllerContext
    let sources: any InformerFactory
    let clock: any Clock<Duration>

    private var cache: WorkloadCache { context.cluster.workloads }

    /// A running informer.
    private struct Feed {
        let recorder: WorkloadRecorder
        let task: Task<Void, Never>
    }

    /// Follows the wanted kinds until the task is cancelled.
    func run() async {
        let (changes, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        cache.onWantedChange { continuation.yield() }
        await cancelWhenGracefulShutdown {
            // Listing namespace by namespace would otherwise miss some, and the policies would restart every informer.
            for other: any Syncing in [context.cluster.namespaces, context.cluster.policies] {
                guard await other.waitUntilSynced() else { return }
            }
            let timer = Task { await tick { continuation.yield() } }
            var feeds: [TargetKind: Feed] = [:]
            continuation.yield()
            for await _ in changes {
                await adjust(&feeds)
            }
            timer.cancel()
            for feed in feeds.values { feed.task.cancel() }
            for feed in feeds.values { await feed.task.value }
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
            feeds[kind] = Feed(recorder: recorder, task: Task { await follow(recorder) })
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

    private func follow(_ recorder: WorkloadRecorder) async {
        let watched = recorder.watched
        let informer = Informer<JSONValue>(
            name: "workloads/\(watched.kind.rawValue)", source: source(for: recorder) { namespaces(of: watched) },
            logger: context.logger
        ) { json throws(DecodingFailure) in json }
        await withDiscardingTaskGroup { group in
            group.addTask { await informer.run() }
            while await sleep() { await recorder.retryIncomplete() }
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
            let source = source(for: WorkloadRecorder(watched, context)) { tried }
            var page: ObjectPage?
            while watched.role != .pods || limitsPods, page == nil || page?.continueToken?.isEmpty == false {
                page = try await source.page(after: page?.continueToken)
            }
            let state = source.access
            if watched.isRequired, !state.problems.isEmpty || (state.isOfSingleNamespaces && tried != matched) {
                incomplete.append(watched.kind)
            }
            if watched.role == .nodes, limitsPods, !state.problems.isEmpty { incomplete.append(.node) }
            cache.report(watched.isRequired ? [:] : state.problems, of: watched, at: context.now())
        }
        return incomplete
    }

    private func source(for recorder: WorkloadRecorder, orIn namespaces: @escaping @Sendable () -> [String])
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
