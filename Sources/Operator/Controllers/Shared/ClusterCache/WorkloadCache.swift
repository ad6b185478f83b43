import Gate
import InterlockAPI
import KubeCore
import Synchronization

/// The pods, workloads, nodes and queues of the cluster, reduced to what determines their cost, and how completely they
/// have been read. `WorkloadWatcher` fills the cache.
final class WorkloadCache: Sendable {
    private struct State {
        var workloads: ClusterWorkloads = ClusterWorkloads()
        var policies: PolicySet = PolicySet([])
        var ofPolicies: [TargetKind: WatchedKind] = WatchedKind.all(of: PolicySet([]))
        var raised: Set<TargetKind> = []
        var wanted: [TargetKind: WatchedKind] = WatchedKind.all(of: PolicySet([]))
        /// For each kind whose first listing has finished or failed: why its objects cannot be read, by namespace.
        var problems: [WatchedKind: [String: String]] = [:]
        var podsWatchedSince: Timestamp?
        /// The number of reasons for watching further kinds when `wanted` was computed.
        var demands: Int = 0
        var hasReadAll: Bool = false
        /// Whether the listeners were told of a change that nobody has read yet.
        var isAnnounced: Bool = false

        /// Derives what is wanted and what is unread.
        mutating func refresh() {
            wanted = ofPolicies
            WatchedKind.add(to: &wanted, raised: raised, of: workloads, policies)
            demands = workloads.demands
            hasReadAll = wanted.values.allSatisfy { problems[$0] != nil }
            let unread = wanted.values.sorted { $0.kind.rawValue < $1.kind.rawValue }.flatMap { watched in
                let known = problems[watched].map { watched.isRequired ? $0 : [:] }
                return (known ?? ["": "they have not been read yet"]).sorted { $0.key < $1.key }.map {
                    UnreadWorkloads(
                        watched.kind, in: $0.key, because: $0.value,
                        isNeededByAll: ![.workloads, .autoscalers].contains(watched.role), isBeingListed: known == nil)
                }
            }
            workloads.set(unread)
            var queues = workloads.queues
            queues.isKnown = Queues.kinds.allSatisfy { wanted[$0].flatMap { problems[$0] }?.isEmpty == true }
            workloads.set(queues)
        }
    }

    private struct Listeners {
        var change: [@Sendable () -> Void] = []
        var object: [@Sendable (TargetKind, ObjectKey) -> Void] = []
        var wanted: [@Sendable () -> Void] = []
        var listed: [@Sendable () -> Void] = []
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

    /// Calls `listener` when `hasReadAll` becomes true.
    func onListed(_ listener: @escaping @Sendable () -> Void) { listeners.withLock { $0.listed.append(listener) } }

    // MARK: Reading

    var existing: WorkloadInventory {
        state.withLock { state in
            state.isAnnounced = false
            return state.workloads.inventory()
        }
    }

    var wanted: Set<WatchedKind> { state.withLock { Set($0.wanted.values) } }

    /// Whether the first list of every kind has finished or failed. Code that already has a snapshot must ask
    /// `WorkloadInventory.kindBeingListed` instead.
    var hasReadAll: Bool { state.withLock { $0.hasReadAll } }

    func hasPod(_ key: ObjectKey) -> Bool { state.withLock { $0.workloads.hasPod(key) } }

    /// The objects of a kind that are recorded.
    func keys(of watched: WatchedKind) -> Set<ObjectKey> {
        let workloads = state.withLock { $0.workloads }
        return switch watched.role {
        case .nodes: workloads.nodeKeys
        case .nodePools: workloads.nodePoolKeys
        case .queues: workloads.queues.keys(of: watched.kind)
        case .pods, .autoscalers, .workloads, .owners: workloads.keys(of: watched.kind)
        }
    }

    /// The time from which every pod was seen; nil while some cannot be read.
    var podsWatchedSince: Timestamp? { state.withLock { $0.podsWatchedSince } }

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

    /// Records the result of a listing.
    ///
    /// - Parameter problems: why objects cannot be read, by namespace, where an empty name stands for all; nil if the
    ///   kind is no longer watched.
    func report(_ problems: [String: String]?, of watched: WatchedKind, at now: Timestamp) {
        guard state.withLock({ $0.problems[watched] }) != problems else { return }
        reconfigure { state in
            state.problems[watched] = problems
            guard watched.role == .pods, let problems else { return }
            state.podsWatchedSince = problems.isEmpty ? state.podsWatchedSince ?? now : nil
        }
    }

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

    private func reconfigure(_ change: (inout State) -> Void) {
        modify { state in
            change(&state)
            return true
        }
    }

    /// - Parameter change: returns whether the wanted or the unread kinds may have changed.
    private func modify(_ change: (inout State) -> Bool) {
        let result: (isOther: Bool, isListed: Bool)? = state.withLock { state in
            let (wanted, wasListing) = (state.wanted, !state.hasReadAll)
            guard change(&state) else { return nil }
            state.refresh()
            return (state.wanted != wanted, wasListing && state.hasReadAll)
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
