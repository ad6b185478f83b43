import InterlockAPI
import KubeCore
import Text

/// What a grant is assumed to pay in one period for nodes without pods, as far as the meter of its pods does not know them.
struct EmptyNodeBill: Sendable {
    private static let mostNodes: Int = 256

    private(set) var due: Money = .zero
    /// What new nodes have cost so far. It is due when they leave or their launch time is over, unless a pod arrives and pays it.
    private(set) var deferred: Money = .zero
    /// What follows after the period, if no pod arrives.
    private(set) var later: Money = .zero
    /// Those that outlast the period, including the ones that the meter of pods knows.
    private(set) var nodes: [EmptyNode] = []
    private(set) var usedNodes: [String] = []
    private(set) var waitedAt: Timestamp?

    init() {}

    /// - Parameters:
    ///   - measured: what the grant's pods have cost since it was last counted.
    ///   - isOwn: whether a pod belongs to the grant.
    init(
        of grant: GrantStatus, through: Timestamp, measured: [PodCosts.Run: WorkloadAmount], _ context: GateContext,
        isOwn: (UnusedNodes.Waiter) -> Bool
    ) {
        let existing: WorkloadInventory = context.commitments.existing
        var counted: Set<String> = Set(measured.keys.filter { $0.part == .emptyNode }.compactMap(\.node))
        for (known, pod) in existing.unused.nodes(launchedFor: isOwn) {
            // A node from before the watch can have had pods, and a pod from before the grant has only the name of its workload.
            guard existing.hasSeenStart(of: known) || known.node.createdAt.map({ $0 >= grant.through }) == true,
                pod.until ?? context.now >= grant.from && known.node.createdAt ?? grant.from >= grant.from
                    || grant.emptyNodes.contains(where: { $0.name == known.node.name })
            else { continue }
            counted.insert(known.node.name)
            add(unused: known, to: grant, through: through, context)
        }
        for node in grant.emptyNodes where !counted.contains(node.name) {
            add(earlier: node, during: grant.through...through, existing)
        }
        for name in grant.usedNodes { add(vacated: name, during: grant.through...through, context) }
        later = nodes.reduce(.zero) { $0 + $1.cost(from: through) }
        var left: [String: EmptyNode] = [:]
        for (run, amount) in measured where run.part == .emptyNode && run.from <= context.now {
            guard let name = run.node, let until = run.until, until > context.now else { continue }
            left[name] = EmptyNode(name, hourly: amount.hourly + (left[name]?.hourly ?? .zero), until: until)
        }
        nodes = Array((nodes + left.values).sorted { $0.name < $1.name }.prefix(Self.mostNodes))
        let used: Set<String> = Set(measured.keys.filter { $0.until == nil }.compactMap(\.node))
        usedNodes = Array(used.filter { existing.nodes[$0]?.emptyTime != nil }.sorted().prefix(Self.mostNodes))
        guard !existing.machines.nodePools.isEmpty || grant.overrun ?? .zero > .zero else { return }
        // A new controller cannot tell which node came for a pod that it has never seen.
        let isUnresolved: Bool = grant.waitedAt.map { $0 < existing.podsWatchedSince ?? $0 } == true
        waitedAt =
            isUnresolved ? grant.waitedAt : existing.unused.lastWait(until: context.now, of: isOwn)?.withoutFraction
    }

    /// For a node that has lost its pods while no controller watched. The meter assumes that they ran until one did.
    private mutating func add(vacated name: String, during period: ClosedRange<Timestamp>, _ context: GateContext) {
        let existing: WorkloadInventory = context.commitments.existing
        guard let known = existing.unused.present[name], let emptyTime = known.emptyTime,
            let hourly = context.prices.hourly(ofWhole: known.node.machine), let start = existing.podsWatchedSince
        else { return }
        let node = EmptyNode(name, hourly: hourly, until: start + emptyTime)
        add(earlier: node, during: min(start, period.upperBound)...period.upperBound, existing)
    }

    private mutating func add(
        unused known: KnownNode, to grant: GrantStatus, through: Timestamp, _ context: GateContext
    ) {
        guard let created = known.node.createdAt, let emptyTime = known.emptyTime,
            let hourly = context.prices.hourly(ofWhole: known.node.machine)
        else { return }
        var node = EmptyNode(known.node.name, hourly: hourly, until: known.deletedAt ?? created + emptyTime)
        node.isUnused = true
        // No pod pays for a start that was not seen.
        let wait: Duration = context.commitments.existing.hasSeenStart(of: known) ? NodeTenants.launchTime : .zero
        let dueAt: Timestamp = min(known.deletedAt ?? created + wait, created + wait)
        // The end before an extension has paid for the earlier time.
        let start: Timestamp = max(created, grant.through < dueAt ? grant.from : grant.through)
        let cost: Money = node.cost(from: start, to: min(through, known.deletedAt ?? through))
        if through < dueAt { deferred = deferred + cost } else { due = due + cost }
        if known.deletedAt.map({ $0 > through }) ?? true { nodes.append(node) }
    }

    /// Continues with a node whose pods only an earlier controller has seen, or the grant before its extension.
    private mutating func add(
        earlier node: EmptyNode, during period: ClosedRange<Timestamp>, _ existing: WorkloadInventory
    ) {
        let known: KnownNode? = existing.nodes[node.name]
        // It has got a pod, or was launched for somebody else.
        if node.isUnused == true, known.map(existing.hasSeenStart) == true { return }
        let arrivals: [Timestamp?] = (existing.tenants[node.name]?.pods ?? [:]).values.map { pod in
            pod.until.map { $0 <= period.lowerBound } == true ? nil : pod.from
        }
        let ends: [Timestamp?] = [
            known == nil ? existing.podsWatchedSince : known?.deletedAt, node.isUnused == true ? nil : node.until,
        ]
        let end: Timestamp? = (arrivals + ends).compactMap(\.self).min()
        due = due + node.cost(from: period.lowerBound, to: min(end ?? period.upperBound, period.upperBound))
        if end.map({ $0 > period.upperBound }) ?? true { nodes.append(node) }
    }

    /// For the report of the grant, after which nothing is counted.
    func remarks(in currency: String) -> [String] {
        let unused: [EmptyNode] = nodes.filter { $0.isUnused == true }
        let names: String = (unused.prefix(3).map(\.name) + (unused.count > 3 ? ["\(unused.count - 3) more"] : []))
            .inWords
        let hourly: String = "\(unused.reduce(Money.zero) { $0 + $1.hourly }.text) \(currency) per hour"
        let remarks: [String?] = [
            nodes.count > unused.count ? "at its end, its empty nodes had yet to leave" : nil,
            unused.isEmpty
                ? nil
                : "check that the autoscaler removes the nodes that no pod has used, which cost \(hourly): \(names)",
            waitedAt.map { _ in "its pods had waited for nodes, and one that was still booting may not be included" },
        ]
        return remarks.compactMap(\.self)
    }
}

extension EmptyNode {
    fileprivate init(_ name: String, hourly: Money, until: Timestamp) {
        self.init()
        (self.name, self.hourly, self.until) = (name, hourly, until.withoutFraction)
    }

    /// - Parameter end: nil for the time at which it should leave.
    func cost(from start: Timestamp, to end: Timestamp? = nil) -> Money {
        hourly.scaled(by: max(0, (end ?? until).second - start.second), over: 3_600)
    }
}

extension WorkloadInventory {
    fileprivate func hasSeenStart(of known: KnownNode) -> Bool {
        known.node.createdAt?.second ?? .min >= podsWatchedSince?.second ?? .max
    }
}
