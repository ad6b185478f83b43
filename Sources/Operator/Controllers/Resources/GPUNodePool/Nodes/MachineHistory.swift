import InterlockAPI
import KubeCore
import KubeRuntime
import Providers

/// The current and past machines of one target.
struct MachineHistory: Sendable {
    /// The oldest past machines beyond this number are removed.
    static let maximumPast = 10_000

    /// The objects from which the current machines were read.
    struct Source: Sendable {
        var pool: CachedObject<GPUNodePool>
        var capacity: CachedCapacity
    }

    private var source: Source?
    private var machines: [String: MachineLifetime] = [:]
    /// Since then, the history contains every machine.
    private(set) var watched: Timestamp

    /// Sorted by creation and name.
    private(set) var sorted: [MachineLifetime] = []

    init(since now: Timestamp) { watched = now }

    /// The nodes, if an update from `source` would change nothing. A history with removed nodes is never unchanged,
    /// because they expire over time.
    func unchanged(since source: Source) -> [MachineLifetime]? {
        guard let last = self.source, last.pool === source.pool, last.capacity.isSame(as: source.capacity),
            sorted.allSatisfy({ $0.goneAt == nil })
        else { return nil }
        return sorted
    }

    /// Whether the history contains only machines that were gone at this time.
    func isOver(by past: Timestamp) -> Bool { machines.values.allSatisfy { $0.goneAt.map { $0 <= past } ?? false } }

    /// Adds new machines, and marks missing ones as gone.
    ///
    /// - Parameters:
    ///   - spec: the admitted spec, for which new machines were made.
    ///   - past: no ledger needs machines that were gone at this time. Finding it reads all ledgers.
    mutating func update(
        _ current: [PoolMachine], from source: Source? = nil, madeFor spec: GPUNodePoolSpec, at now: Timestamp,
        forgetting past: @autoclosure () -> Timestamp
    ) {
        self.source = source
        let current = current.map { identified($0) }
        let uids = Set(current.map(\.uid))
        for (uid, known) in machines where !uids.contains(uid) && known.goneAt == nil { machines[uid]?.goneAt = now }
        for machine in current {
            machines[machine.uid] = MachineLifetime(
                machine: machine, spec: machines[machine.uid]?.spec ?? spec, goneAt: nil)
        }
        if machines.count > uids.count { forget(past()) }
        sorted = machines.values.sorted {
            ($0.machine.created, $0.machine.name) < ($1.machine.created, $1.machine.name)
        }
    }

    /// The node with its known UID.
    ///
    /// The provider's object and its Node come from two caches. If one is ahead, the Node briefly appears alone under a
    /// different UID, and would be counted as a second node.
    private mutating func identified(_ machine: PoolMachine) -> PoolMachine {
        guard machines[machine.uid] == nil else { return machine }
        let same = machines.first { _, known in
            known.machine.name == machine.name && known.machine.isConfirmed != machine.isConfirmed
                && known.goneAt.map { machine.created <= $0 } ?? true
        }
        guard let same else { return machine }
        if machine.isConfirmed {
            machines[machine.uid] = machines.removeValue(forKey: same.key)
            return machine
        }
        var known = same.value.machine
        known.isReady = machine.isReady
        known.isDraining = machine.isDraining
        return known
    }

    private mutating func forget(_ past: Timestamp) {
        var gone = machines.compactMap { uid, machine in machine.goneAt.map { (at: $0, uid: uid) } }
        guard gone.count > Self.maximumPast || gone.contains(where: { $0.at <= past }) else { return }
        gone.sort { ($0.at, $0.uid) < ($1.at, $1.uid) }
        let old = gone.firstIndex { $0.at > past } ?? gone.count
        for (at, uid) in gone.prefix(max(old, gone.count - Self.maximumPast)) {
            machines[uid] = nil
            watched = max(watched, at)
        }
    }
}
