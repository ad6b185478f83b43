import Gate
import InterlockAPI
import JSON
import KubeCore
import Synchronization

/// The pods, workloads, nodes and queues of the cluster, reduced to what determines their cost, and how completely they
/// have been read. `WorkloadWatcher` fills the cache.
final class WorkloadCache: Sendable {
    private struct State {
        var workloads: ClusterWorkloads = ClusterWorkloads()
        var readyRevisions: ReadyRevisions = ReadyRevisions()
        var policies: PolicySet = PolicySet([])
        var ofPolicies: [TargetKind: WatchedKind] = WatchedKind.all(of: PolicySet([]))
        var raised: Set<TargetKind> = []
        var wanted: [TargetKind: WatchedKind] = WatchedKind.all(of: PolicySet([]))
        /// With the time at which the kind was last complete. A kind without an entry is about to be listed.
        var kinds: [WatchedKind: (state: KindState, since: Timestamp)] = [:]
        var acceptsGaps: Bool = false
        var lastProgress: ContinuousClock.Instant = .now
        var hasLoaded: Bool = false
        /// The number of reasons for watching further kinds when `wanted` was computed.
        var demands: Int = 0
        /// Whether the listeners were told of a change that nobody has read yet.
        var isAnnounced: Bool = false

        /// Derives what is wanted and what is unread.
        mutating func refresh() {
            wanted = ofPolicies
            WatchedKind.add(to: &wanted, raised: raised, of: workloads, policies)
            demands = workloads.demands
            let unread = wanted.values.sorted { $0.kind.rawValue < $1.kind.rawValue }.flatMap { watched in
                (kinds[watched]?.state ?? .pending(.listing)).unread(of: watched, since: kinds[watched]?.since)
            }
            workloads.set(acceptsGaps ? [] : unread)
            var queues = workloads.queues
            queues.isKnown = Queues.kinds.allSatisfy { wanted[$0].flatMap { kinds[$0] }?.state.isComplete == true }
            workloads.set(queues)
        }
    }

    private struct Listeners {
        var change: [@Sendable () -> Void] = []
        var object: [@Sendable (TargetKind, ObjectKey) -> Void] = []
        var wanted: [@Sendable () -> Void] = []
        var listed: [@Sendable () -> Void] = []
        var readyRevisions: @Sendable () -> Void = {}
        var refresh: @Sendable () async -> Void = {}
    }

    // Mutexes: watches write, and decisions read.
    private let state: Mutex<State>
    private let listeners: Mutex<Listeners> = Mutex(Listeners())

    init() {
        var first = State()
        first.refresh()
        state = Mutex(first)
    }

    /// Calls `listener` after a change that may affect a total, and again only after `existing` was read.
    func onChange(_ listener: @escaping @Sendable () -> Void) { listeners.withLock { $0.change.append(listener) } }

    /// Calls `listener` with each single object that causes such a change.
    func onObjectChange(_ listener: @escaping @Sendable (TargetKind, ObjectKey) -> Void) {
        listeners.withLock { $0.object.append(listener) }
    }

    /// Calls `listener` when other kinds have to be watched.
    func onWantedChange(_ listener: @escaping @Sendable () -> Void) {
        listeners.withLock { $0.wanted.append(listener) }
    }

    /// Calls `listener` when a list has ended, so that decisions which waited for it can go on.
    func onListed(_ listener: @escaping @Sendable () -> Void) { listeners.withLock { $0.listed.append(listener) } }

    /// Calls `listener` when the record of `readyRevisions` has changed.
    func onReadyRevisionsChange(_ listener: @escaping @Sendable () -> Void) {
        listeners.withLock { $0.readyRevisions = listener }
    }

    /// Sets what `refreshUnwatched` does.
    func onRefresh(_ refresh: @escaping @Sendable () async -> Void) { listeners.withLock { $0.refresh = refresh } }

    // MARK: Reading

    /// Call it before a decision. A kind that the controller may list but not watch is unread until a new list has ended.
    func refreshUnwatched() async { await listeners.withLock { $0.refresh }() }

    var existing: WorkloadInventory {
        state.withLock { state in
            state.isAnnounced = false
            return state.workloads.inventory()
        }
    }

    var nodeLoads: NodeLoads { state.withLock { $0.workloads.nodeLoads.loads } }

    var readyRevisions: ReadyRevisions { state.withLock { $0.readyRevisions } }

    var wanted: Set<WatchedKind> { state.withLock { Set($0.wanted.values) } }

    /// For reports on the controller's health. A decision must ask its snapshot, because this keeps changing.
    var unread: [UnreadWorkloads] { state.withLock { $0.workloads.unread } }

    /// Whether the first lists are under way and make progress. One that hangs must not keep the process from becoming
    /// ready, because most decisions do not need it.
    var isLoading: Bool {
        state.withLock { state in
            if !state.workloads.unread.contains(where: \.isBeingListed) { state.hasLoaded = true }
            if !state.kinds.isEmpty, .now - state.lastProgress > .seconds(5) { state.hasLoaded = true }
            return !state.hasLoaded
        }
    }

    func mayBeShared(node: String) -> Bool { state.withLock { $0.workloads.mayBeShared(node: node) } }

    /// The objects of a kind that are recorded.
    func keys(of watched: WatchedKind) -> Set<ObjectKey> {
        let workloads = state.withLock { $0.workloads }
        return switch watched.role {
        case .nodes: workloads.nodeKeys
        case .nodePools: workloads.nodePoolKeys
        case .priorityClasses: Set(workloads.nodeLoads.loads.classes.names.map { ObjectKey(name: $0) })
        case .queues: workloads.queues.keys(of: watched.kind)
        case .pods, .autoscalers, .workloads, .owners: workloads.keys(of: watched.kind)
        }
    }

    // MARK: Writing

    /// From now on, each kind that these policies need counts as unknown until it has been read.
    func expect(_ policies: PolicySet) {
        let kinds = WatchedKind.all(of: policies)
        reconfigure { state in
            state.policies = policies
            state.ofPolicies = kinds
        }
    }

    /// The workloads of these entries are watched, too, so that their reservations can end.
    func expect(kindsOf entries: [CountedWorkload]) {
        let kinds = Set(entries.map(\.kind))
        guard !state.withLock({ $0.raised.isSuperset(of: kinds) }) else { return }
        reconfigure { $0.raised.formUnion(kinds) }
    }

    /// - Parameter new: nil if the kind is no longer watched.
    func report(_ new: KindState?, of watched: WatchedKind, at now: Timestamp) {
        guard state.withLock({ $0.kinds[watched]?.state }) != new else { return }
        reconfigure { state in
            let since: Timestamp = state.kinds[watched].flatMap { $0.state.isComplete ? nil : $0.since } ?? now
            state.kinds[watched] = new.map { ($0, since) }
            // Records outlast a later gap, and then say for each pod when it was last seen.
            if watched.role == .pods, new?.isKnown(in: "") == true, state.workloads.podsWatchedSince == nil {
                state.workloads.podsWatchedSince = now
            }
        }
    }

    /// Call it when a list begins, and for each of its pages.
    func noteProgress() { state.withLock { $0.lastProgress = .now } }

    /// Only for a preview, which admits nothing, and tells its user what it could not read.
    func acceptGaps() { reconfigure { $0.acceptsGaps = true } }

    /// - Parameters:
    ///   - object: the object that has changed.
    ///   - change: returns whether a total may have changed.
    func update(_ object: (kind: TargetKind, key: ObjectKey)?, _ change: (inout ClusterWorkloads) -> Bool) {
        var hasChanged = false
        var isNews = false
        // Under the same lock, so that no decision sees a pod whose owners are neither read nor marked as unread.
        modify { state in
            hasChanged = change(&state.workloads)
            isNews = hasChanged && !state.isAnnounced
            state.isAnnounced = state.isAnnounced || hasChanged
            return state.demands != state.workloads.demands
        }
        guard hasChanged else { return }
        let all = listeners.withLock { $0 }
        for listener in all.change where isNews { listener() }
        if let object { for listener in all.object { listener(object.kind, object.key) } }
    }

    /// No total depends on them, so no listener is called.
    func updateNodeLoads(_ change: (inout NodeLoadIndex) -> Void) { state.withLock { change(&$0.workloads.nodeLoads) } }

    func noteReadiness(of pod: PackedJSON, owner: WorkloadID, in namespace: String) {
        let hasChanged: Bool = state.withLock {
            $0.readyRevisions.note(pod, of: owner, in: namespace, among: $0.workloads.nodeLoads.loads)
        }
        if hasChanged { listeners.withLock { $0.readyRevisions }() }
    }

    func restoreReadyRevisions(_ record: String) { state.withLock { $0.readyRevisions.restore(record) } }

    private func reconfigure(_ change: (inout State) -> Void) {
        modify { state in
            change(&state)
            return true
        }
    }

    /// - Parameter change: returns whether the wanted or the unread kinds may have changed.
    private func modify(_ change: (inout State) -> Bool) {
        let result: (isOther: Bool, isListed: Bool)? = state.withLock { state in
            let (wanted, unread) = (state.wanted, state.workloads.unread)
            guard change(&state) else { return nil }
            state.refresh()
            return (
                state.wanted != wanted, !Set(unread.filter { $0.since != nil }).isSubset(of: state.workloads.unread)
            )
        }
        guard let result else { return }
        let all = listeners.withLock { $0 }
        for listener in all.change + (result.isOther ? all.wanted : []) + (result.isListed ? all.listed : []) {
            listener()
        }
    }
}

extension ClusterWorkloads {
    /// It only grows, so a different number means that there are new reasons.
    fileprivate var demands: Int { ownerKinds.count + (hasQueuedWork ? 1 : 0) }
}
