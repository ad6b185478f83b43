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

    /// A running informer. When it is cancelled, it returns the keys of the objects that it has recorded.
    private struct Feed {
        let watched: WatchedKind
        let task: Task<Set<ObjectKey>, Never>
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
            for feed in feeds.values { _ = await feed.task.value }
        }
    }

    private func adjust(_ feeds: inout [TargetKind: Feed]) async {
        let wanted = Dictionary(uniqueKeysWithValues: cache.wanted.map { ($0.kind, $0) })
        // A deleted policy still counts its workloads until its settling time has passed.
        let isSettling = context.cluster.settlingPolicies(at: context.now()) != nil
        var inherited: [TargetKind: Set<ObjectKey>] = [:]
        for (kind, feed) in feeds where wanted[kind] != feed.watched && !(isSettling && wanted[kind] == nil) {
            feed.task.cancel()
            inherited[kind] = await feed.task.value
            feeds[kind] = nil
            cache.report(nil, of: feed.watched, at: context.now())
            // A successor keeps the records until its own list is complete, because pods must not end in between.
            guard wanted[kind]?.role != feed.watched.role else { continue }
            var recorder = WorkloadRecorder(feed.watched, context)
            for key in inherited.removeValue(forKey: kind) ?? [] { recorder.delete(key) }
        }
        for (kind, watched) in wanted where feeds[kind] == nil {
            let keys = inherited[kind] ?? []
            feeds[kind] = Feed(watched: watched, task: Task { await follow(watched, inheriting: keys) })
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

    private enum Step: Sendable {
        case change(Change<JSONValue>, lastSeen: Timestamp?)
        case listEnd(problems: [String: String])
        case retry
    }

    /// Recording an object can take requests, so the informer's changes pass through a queue.
    private func follow(_ watched: WatchedKind, inheriting keys: Set<ObjectKey>) async -> Set<ObjectKey> {
        let (steps, queue) = AsyncStream.makeStream(of: Step.self)
        let source = source(of: watched, orIn: { namespaces(of: watched) }) { queue.yield(.listEnd(problems: $0)) }
        let informer = Informer<JSONValue>(
            name: "workloads/\(watched.kind.rawValue)", source: source, logger: context.logger
        ) { json throws(DecodingFailure) in json }
        informer.onChange { [weak informer, now = context.now] change in
            // A list does not say when the objects that it lacks were deleted.
            let silence = source.state.isListing ? informer?.sinceLastContact : nil
            queue.yield(.change(change, lastSeen: silence.map { now() + (.zero - $0) }))
        }
        return await withTaskGroup(of: Void.self) { group in
            group.addTask { await informer.run() }
            group.addTask { while await sleep() { queue.yield(.retry) } }
            defer { group.cancelAll() }
            return await apply(steps, of: watched, informer, inheriting: keys)
        }
    }

    private func apply(
        _ steps: AsyncStream<Step>, of watched: WatchedKind, _ informer: Informer<JSONValue>,
        inheriting keys: Set<ObjectKey>
    ) async -> Set<ObjectKey> {
        var recorder = WorkloadRecorder(watched, context)
        var inherited = keys
        for await step in steps {
            switch step {
            case .change(.deleted(let object), let lastSeen): recorder.delete(object.key, lastSeen: lastSeen)
            case .change(let change, _): await recorder.record(change.object.document, as: change.key)
            case .listEnd(let problems):
                if informer.hasSynced {
                    for key in inherited where informer.store[key] == nil { recorder.delete(key) }
                    inherited = []
                }
                cache.report(problems, of: watched, at: context.now())
            case .retry:
                // Creating a missing claim or runtime causes no event on the workload.
                recorder.forgetDependencies()
                for key in recorder.incomplete.shuffled().prefix(100) {
                    if let object = informer.store[key] { await recorder.record(object.document, as: key) }
                }
            }
        }
        return inherited.union(informer.store.keys)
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
            let source = source(of: watched, orIn: { tried })
            var recorder = WorkloadRecorder(watched, context)
            var page: ObjectPage?
            while watched.role != .pods || limitsPods, page == nil || page?.continueToken?.isEmpty == false {
                page = try await source.page(after: page?.continueToken)
                for item in page?.items ?? [] { await recorder.record(item, as: item.key) }
            }
            let state = source.state
            if watched.isRequired, !state.problems.isEmpty || (state.isOfSingleNamespaces && tried != matched) {
                incomplete.append(watched.kind)
            }
            cache.report(watched.isRequired ? [:] : state.problems, of: watched, at: context.now())
        }
        return incomplete
    }

    private func source(
        of watched: WatchedKind, orIn namespaces: @escaping @Sendable () -> [String],
        onListEnd: @escaping @Sendable ([String: String]) -> Void = { _ in }
    ) -> WorkloadSource {
        let projection = WorkloadProjection(watched: watched, kinds: context.cluster.policySetNow.workloadKinds)
        return WorkloadSource(
            watched, client: context.client, sources: sources, clock: clock, namespaces: namespaces,
            reduce: projection.reduced, onListEnd: onListEnd)
    }

    /// The namespaces in which a policy counts a kind.
    private func namespaces(of watched: WatchedKind) -> [String] {
        let all = context.cluster.policySetNow
        let policies = watched.role == .pods ? all.policiesLimitingPods : all.countedKinds[watched.kind] ?? []
        return context.cluster.namespaces.store.objects.filter { namespace in
            policies.contains { $0.covers(namespace: namespace.key.name, labels: namespace.namespaceLabels) }
        }.map(\.key.name).sorted()
    }
}

extension PackedJSON {
    fileprivate var key: ObjectKey {
        ObjectKey(namespace: string(at: "metadata", "namespace") ?? "", name: string(at: "metadata", "name") ?? "")
    }
}
