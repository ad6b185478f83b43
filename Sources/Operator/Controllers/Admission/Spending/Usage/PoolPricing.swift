import Gate
import InterlockAPI
import KubeCore
import Providers

/// Why the cost of running nodes is unknown.
struct UnknownUsage: Error, Sendable, Hashable, CustomStringConvertible {
    let description: String
}

/// The nodes that ran for a pool, with their cost and their owners.
struct PoolPricing: Sendable {
    /// A time in which a node has one price.
    private struct Period {
        let from: Timestamp
        let until: Timestamp
        let hourly: Money
        let isUpperBound: Bool
    }

    let prices: PriceTable
    /// The last known prices, for nodes that have none in `prices`.
    var known: [KnownPrice] = []

    /// For a pool without machines: the admitted nodes count as running.
    ///
    /// - Parameter pastStates: the earlier owners of the nodes, oldest first.
    func usage(
        of pool: GPUNodePool, pastStates: [PoolHistory.PastState], from start: Timestamp, to end: Timestamp
    ) throws(UnknownUsage) -> PoolUsage {
        guard let admitted = pool.status.admitted else { return PoolUsage(key: pool.key, nodes: []) }
        let now = PoolOwners(pool.status)
        var usage = PoolUsage(key: pool.key, nodes: [])
        for interval in pool.status.intervals(from: start, to: end) {
            for part in interval.cut(at: pastStates.map(\.until)) {
                let past = pastStates.first { part.from < $0.until }
                let (owners, spec) = (past?.owners ?? now, past?.spec ?? admitted)
                if spec.isMixed {
                    let all = Self.machine(named: pool.key.name, filling: part.nodes, of: spec, part.from..<part.until)
                    usage.nodes += try shared([all], among: [owners], of: spec, in: pool.key, part.from..<part.until)
                    continue
                }
                for priced in try priced(spec, in: pool.key, from: part.from, until: part.until) {
                    usage.nodes += owners.shares(of: part.nodes).map { share in
                        .init(
                            name: pool.key.name, count: share.nodes, hourly: priced.hourly, from: priced.from,
                            until: priced.until, agent: share.agent, task: share.task, isAssumed: priced.isUpperBound)
                    }
                }
            }
        }
        return usage
    }

    /// For a pool with machines: each machine counts while it exists. A draining machine stays with its last owner.
    ///
    /// Before `running.watched`, machines may be missing. If fewer are known than were admitted, the rest is
    /// assumed.
    func usage(
        of pool: GPUNodePool, nodes running: MachineLifetimes, pastStates: [PoolHistory.PastState],
        from start: Timestamp,
        to end: Timestamp
    ) throws(UnknownUsage) -> PoolUsage {
        var usage = PoolUsage(key: pool.key, nodes: [])
        guard start < end else { return usage }
        let (now, unseen) = (PoolOwners(pool.status), unseen(of: pool, running, from: start, to: end))
        let seen = running.nodes.sorted {
            ($0.machine.created, $0.machine.name) < ($1.machine.created, $1.machine.name)
        }
        // Assumed nodes come last, so that they do not change who pays for the observed ones.
        let nodes = seen + unseen
        let times = pastStates.map(\.until) + nodes.flatMap(\.times)
        let edges = [start] + Set(times.filter { start < $0 && $0 < end }).sorted() + [end]
        for (from, until) in zip(edges, edges.dropFirst()) {
            let past = pastStates.first { from < $0.until }
            let owners = past?.owners ?? now
            if let spec = past?.spec ?? pool.status.admitted, spec.isMixed {
                let earlier = pastStates.filter { $0.until <= from }.reversed().map(\.owners)
                usage.nodes += try shared(
                    nodes.filter { $0.exists(at: from) }, among: [owners] + earlier, of: spec, in: pool.key,
                    from..<until)
                continue
            }
            for (place, node) in nodes.filter({ $0.exists(at: from) }).enumerated() {
                let share =
                    owners.owner(ofPlace: place)
                    ?? pastStates.last { $0.until <= from && $0.owners.owner(ofPlace: place) != nil }?.owners.owner(
                        ofPlace: place)
                usage.nodes += try priced(node.spec, in: pool.key, from: from, until: until).map { priced in
                    .init(
                        name: node.machine.name, count: 1, hourly: priced.hourly, from: priced.from,
                        until: priced.until, agent: share?.agent, task: share?.task,
                        isAssumed: node.isAssumed || priced.isUpperBound)
                }
            }
        }
        return usage
    }

    /// The cost of the nodes of a pool with several instance types, divided among their owners.
    ///
    /// - Parameter owners: the current owners, followed by earlier ones, who pay for nodes that no current owner
    ///   covers.
    private func shared(
        _ nodes: [MachineLifetime], among owners: [PoolOwners], of spec: GPUNodePoolSpec, in pool: ObjectKey,
        _ time: Range<Timestamp>
    ) throws(UnknownUsage) -> [NodeCostInterval] {
        var place = 0
        let shares = (owners.first?.shares(of: nodes.reduce(0) { $0 + $1.size(in: spec) }) ?? []).map { share in
            defer { place += share.nodes }
            var owner = owners.lazy.compactMap { [place] in $0.owner(ofPlace: place) }.first ?? share
            owner.nodes = share.nodes
            return owner
        }
        let split = CostSplit(among: shares, of: spec, at: prices.moved(to: time.lowerBound))
        var usage: [NodeCostInterval] = []
        for node in nodes {
            for priced in try priced(node.spec, in: pool, from: time.lowerBound, until: time.upperBound) {
                usage += split.amountsByOwner(of: priced.hourly).map { owner, hourly in
                    NodeCostInterval(
                        name: node.machine.name, hourly: hourly, from: priced.from, until: priced.until,
                        agent: owner.agent, task: owner.task, isAssumed: node.isAssumed || priced.isUpperBound)
                }
            }
        }
        return usage
    }

    /// A placeholder for the most expensive nodes that fit into the given part of a pool's size.
    private static func machine(
        named name: String, filling size: Int, of pool: GPUNodePoolSpec, _ time: Range<Timestamp>
    ) -> MachineLifetime {
        var spec = pool
        spec.replicas = size
        return MachineLifetime(name: name, spec: spec, created: time.lowerBound, goneAt: time.upperBound)
    }

    /// How long a machine may run after a scale-down.
    private static let grace = Duration.seconds(600)

    /// The nodes that may have run before `running.watched`: the admitted number, extended by `grace` after each
    /// scale-down, minus the known nodes.
    private func unseen(
        of pool: GPUNodePool, _ running: MachineLifetimes, from start: Timestamp, to end: Timestamp
    ) -> [MachineLifetime] {
        guard let watched = running.watched, start < watched, let admitted = pool.status.admitted else { return [] }
        let limit = min(watched, end)
        let intervals = pool.status.intervals(from: start + (.zero - Self.grace), to: limit)
        let times =
            intervals.flatMap { [$0.from, $0.until, $0.until + Self.grace] } + running.nodes.flatMap(\.times)
        let edges = [start] + Set(times.filter { start < $0 && $0 < limit }).sorted() + [limit]
        var machines: [MachineLifetime] = zip(edges, edges.dropFirst()).flatMap { from, until -> [MachineLifetime] in
            let most = intervals.filter { $0.from <= from && from < $0.until + Self.grace }.map(\.nodes).max() ?? 0
            let known = running.nodes.reduce(0) { $0 + ($1.exists(at: from) ? $1.size(in: admitted) : 0) }
            if admitted.isMixed, most > known {
                return [Self.machine(named: "unseen", filling: most - known, of: admitted, from..<until)]
            }
            return (0..<max(0, most - known)).map { place in
                MachineLifetime(name: "unseen-\(place)", spec: admitted, created: from, goneAt: until)
            }
        }
        for index in machines.indices { machines[index].isAssumed = true }
        return machines
    }

    /// The cost of one node, or of the whole size of a mixed pool, split into periods with one price each. Throws only
    /// if no node has any price, so one missing price never stops the count for pools that have one.
    private func priced(
        _ spec: GPUNodePoolSpec, in pool: ObjectKey, from: Timestamp, until: Timestamp
    ) throws(UnknownUsage) -> [Period] {
        var one = spec
        if !spec.isMixed { one.replicas = 1 }
        var priced: [Period] = []
        for part in prices.hourly(of: one, from: from, until: until) {
            switch part.hourly {
            case .success(let price):
                priced.append(Period(from: part.from, until: part.until, hourly: price, isUpperBound: false))
            case .failure(let error):
                guard let price = prices.substitute(for: one, known: known) else {
                    throw UnknownUsage(description: "the cost of GPUNodePool \(pool) is unknown: \(error)")
                }
                priced.append(
                    Period(from: part.from, until: part.until, hourly: price.hourly, isUpperBound: price.isUpperBound))
            }
        }
        return priced
    }
}
