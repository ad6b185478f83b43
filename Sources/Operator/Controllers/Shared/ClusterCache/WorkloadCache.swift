import Gate
import InterlockAPI
import JSON
import KubeCore
import Synchronization

/// The existing workloads of the kinds that policies limit, reduced to what determines their cost.
///
/// No objects are kept. Workloads without a cost are omitted, and identical ones share one description, so a cluster's
/// pods take little more memory than their names. `WorkloadWatcher` fills the cache.
final class WorkloadCache: Sendable {
    /// The summary that is kept of one object.
    enum Summary: Sendable, Hashable {
        /// Without names.
        case workload(ExistingWorkloads)
        case autoscaler(of: TargetKind, name: String, replicas: ClosedRange<Int>)
    }

    /// The objects of one kind.
    struct Listing: Sendable {
        private(set) var summaries: [ObjectKey: Summary] = [:]
        private(set) var names: [Summary: Set<String>] = [:]
        /// Why objects cannot be read, by namespace; an empty name stands for all.
        var problems: [String: String] = [:]
        /// Whether the whole cluster could not be listed.
        var isOfSingleNamespaces: Bool = false

        /// - Returns: whether anything changed.
        @discardableResult
        mutating func set(_ summary: Summary?, for key: ObjectKey) -> Bool {
            let old = summaries[key]
            guard old != summary else { return false }
            if let old {
                names[old]?.remove(key.name)
                if names[old]?.isEmpty == true { names[old] = nil }
            }
            // The stored copy, so that equal summaries share their memory.
            let shared = summary.map { new in names.index(forKey: new).map { names.keys[$0] } ?? new }
            summaries[key] = shared
            if let shared { names[shared, default: []].insert(key.name) }
            return true
        }
    }

    private struct State {
        var wanted: Set<TargetKind> = []
        var listings: [TargetKind: Listing] = [:]
        /// Nil after a change.
        var existing: WorkloadInventory?
    }

    // Mutexes: watches write, and decisions read.
    private let state: Mutex<State> = Mutex(State())
    private let listeners: Mutex<[@Sendable () -> Void]> = Mutex([])

    private let objectListeners: Mutex<[@Sendable (TargetKind, ObjectKey) -> Void]> = Mutex([])

    /// Calls `listener` with each single object whose summary changes.
    func onObjectChange(_ listener: @escaping @Sendable (TargetKind, ObjectKey) -> Void) {
        objectListeners.withLock { $0.append(listener) }
    }

    /// Calls `listener` after each change.
    func onChange(_ listener: @escaping @Sendable () -> Void) { listeners.withLock { $0.append(listener) } }

    /// From now on, each of these kinds counts as unknown until it has been read.
    func expect(_ kinds: Set<TargetKind>) {
        update { state in
            guard state.wanted != kinds else { return false }
            state.wanted = kinds
            return true
        }
    }

    /// A kind whose first listing has neither finished nor failed.
    var kindBeingListed: TargetKind? { state.withLock { state in state.wanted.first { state.listings[$0] == nil } } }

    /// - Parameter listing: nil if the kind has to be read again.
    func replace(_ kind: TargetKind, by listing: Listing?) {
        update { state in
            let old = state.listings[kind]
            state.listings[kind] = listing
            return old?.names != listing?.names || old?.problems != listing?.problems
        }
    }

    /// - Parameter isNew: pass false to update only an existing entry, so that an object removed since it was read is
    ///   not added again.
    func set(_ summary: Summary?, for key: ObjectKey, of kind: TargetKind, isNew: Bool = true) {
        let hasChanged = update { state in
            guard isNew || state.listings[kind]?.summaries[key] != nil else { return false }
            return state.listings[kind]?.set(summary, for: key) ?? false
        }
        if hasChanged { for listener in objectListeners.withLock({ $0 }) { listener(kind, key) } }
    }

    /// Whether each kind has been listed, or has failed to be.
    var hasReadAll: Bool { state.withLock { state in state.wanted.allSatisfy { state.listings[$0] != nil } } }

    /// The objects whose size may become known when another object is created.
    func incomplete(of kind: TargetKind) -> [ObjectKey] {
        (state.withLock { $0.listings[kind]?.names } ?? [:]).flatMap { summary, names -> [ObjectKey] in
            guard case .workload(let group) = summary, group.shape.lacksDependencies else { return [] }
            return names.map { ObjectKey(namespace: group.namespace, name: $0) }
        }
    }

    /// In a fixed order, because pools pay for the workloads that come first.
    var existing: WorkloadInventory {
        state.withLock { state in
            let existing = state.existing ?? WorkloadInventory(Self.existing(in: state))
            state.existing = existing
            return existing
        }
    }

    @discardableResult
    private func update(_ change: (inout State) -> Bool) -> Bool {
        let hasChanged = state.withLock { state in
            guard change(&state) else { return false }
            state.existing = nil
            return true
        }
        if hasChanged { for listener in listeners.withLock({ $0 }) { listener() } }
        return hasChanged
    }

    private struct Place: Hashable {
        let namespace: String
        let kind: TargetKind
    }

    private static func existing(in state: State) -> [ExistingWorkloads] {
        var scaled: [Place: [String: ClosedRange<Int>]] = [:]
        for (key, summary) in state.listings[.horizontalPodAutoscaler]?.summaries ?? [:] {
            guard case .autoscaler(let kind, let name, let range) = summary else { continue }
            let place = Place(namespace: key.namespace, kind: kind)
            let other = scaled[place]?[name] ?? range
            scaled[place, default: [:]][name] =
                max(range.lowerBound, other.lowerBound)...max(range.upperBound, other.upperBound)
        }
        var all: [ExistingWorkloads] = []
        for kind in state.wanted.union(state.listings.keys) {
            let problems = state.listings[kind]?.problems ?? ["": "they have not been read yet"]
            all += problems.map { ExistingWorkloads(unread: kind, in: $0.key, because: $0.value) }
            for case (.workload(var group), let names) in state.listings[kind]?.names ?? [:] {
                group.names = names
                all += group.split(by: scaled[Place(namespace: group.namespace, kind: kind)] ?? [:])
            }
        }
        return all.map { (order: ($0.namespace, $0.kind.name, $0.names.min() ?? ""), group: $0) }
            .sorted { $0.order < $1.order }.map(\.group)
    }
}
