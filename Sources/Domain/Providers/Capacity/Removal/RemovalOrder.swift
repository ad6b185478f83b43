import InterlockAPI
import KubeCore

/// The order in which the nodes of a pool are removed.
///
/// Empty nodes come first, then nodes that were never admitted, then nodes that came with a lease that ends. Among equals, the
/// node that loses the least work comes first.
struct RemovalOrder: Sendable {
    /// Why a node exists. The earlier cases have the weaker claim to stay.
    private enum Origin: Int {
        case neverAdmitted, leased
        /// It looks older than the lease, but the pool has no room for it without that lease. This also covers a difference
        /// between the clocks of the API server and the controller.
        case keptByLease
        case admitted
    }

    private let machines: [Fleet.Machine]
    private var origins: [String: Origin] = [:]
    private let now: Timestamp

    /// - Parameters:
    ///   - size: what is admitted now.
    ///   - history: the recent changes of that size.
    ///   - lease: when the lease that ends started, and the size without it.
    init(
        _ machines: [Fleet.Machine], admitted size: Int, history: [ScaleRecord],
        lease: (since: Timestamp, sizeAfter: Int)?, at now: Timestamp
    ) {
        self.machines = machines
        self.now = now
        var filled = 0
        for machine in machines.sorted(by: { ($0.created, $0.name) < ($1.created, $1.name) }) {
            filled += machine.size
            let highest = history.filter { $0.at.map { $0 >= machine.created } ?? true }.map(\.from).reduce(size, max)
            if filled > highest {
                origins[machine.uid] = .neverAdmitted
            } else if let lease, filled > lease.sizeAfter {
                origins[machine.uid] = machine.isCreated(since: lease.since) ? .leased : .keptByLease
            } else if let lease, machine.created > lease.since {
                // A node of the lease's own second may be older than the lease, and the pool has room for it without one.
                origins[machine.uid] = .leased
            }
        }
    }

    /// The machines, starting with the first to be removed.
    ///
    /// - Parameters:
    ///   - settled: UIDs that come before all others.
    ///   - notices: when each ends, by UID. Only an empty node comes before these, so that no second notice follows the first.
    ///   - preferred: UIDs that come first among their origin, so that a choice does not change with every new pod.
    func sorted(
        with pods: [String: NodePods], settled: Set<String> = [], notices: [String: Timestamp] = [:],
        preferred: Set<String> = []
    ) -> [Fleet.Machine] {
        let ranked = machines.map { machine in
            let pods = machine.pods(in: pods)
            let choice = [
                settled.contains(machine.uid) ? 0 : 1, pods.isEmpty ? 0 : 1,
                notices[machine.uid].map { Int(clamping: $0.microseconds) } ?? .max,
                (origins[machine.uid] ?? .admitted).rawValue, preferred.contains(machine.uid) ? 0 : 1,
                pods.obstacle == nil ? 0 : 1,
            ]
            let age = Int(clamping: (now - machine.created).components.seconds)
            let rank = choice + pods.loss(at: now) + [machine.state == .current ? 1 : 0, machine.size, age]
            return (rank: rank, machine: machine)
        }
        return ranked.sorted {
            $0.rank.lexicographicallyPrecedes($1.rank) || $0.rank == $1.rank && $0.machine.name < $1.machine.name
        }.map(\.machine)
    }
}

extension [Fleet.Machine] {
    /// How much of the pool's size they take.
    var size: Int { reduce(0) { $0 + $1.size } }

    /// Removes and returns the first machines that bring the rest down to `size`. It keeps those that a later, larger one
    /// makes needless.
    mutating func removeSurplus(over size: Int) -> [Fleet.Machine] {
        var chosen: [Fleet.Machine] = []
        var missing = self.size - Swift.max(0, size)
        for machine in self where missing > 0 {
            chosen.append(machine)
            missing -= machine.size
        }
        for index in chosen.indices.reversed() where chosen[index].size <= -missing {
            missing += chosen.remove(at: index).size
        }
        let uids = Set(chosen.map(\.uid))
        removeAll { uids.contains($0.uid) }
        return chosen
    }
}

extension Fleet.Machine {
    func pods(in pods: [String: NodePods]) -> NodePods {
        node.map { pods[$0] ?? .unknown("they were not read") } ?? .known([])
    }

    /// The API server records the creation in whole seconds.
    func isCreated(since time: Timestamp) -> Bool { created >= time.withoutFraction }
}
