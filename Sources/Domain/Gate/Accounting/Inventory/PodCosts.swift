import InterlockAPI
import KubeCore

/// What the bound pods of one namespace have cost since some time, by top owner and payer.
struct PodCosts: Sendable {
    /// Pods that ran for the same time.
    struct Run: Sendable, Hashable {
        /// What the pods pay for. The last two exist only on autoscaled nodes.
        enum Part: Sendable {
            case gpus, restOfNode, emptyNode
        }

        let owner: WorkloadID
        let labels: [String: String]
        var agent: String?
        var task: String?
        var from: Timestamp
        /// Nil while they run.
        var until: Timestamp?
        /// When an owner stops them at the latest.
        var deadline: Timestamp?
        /// The grace period of terminating pods.
        var stopsWithin: Int32?
        var part: Part = .gpus
        /// Only grants need it, and other runs are merged across nodes.
        var node: String?
        var isAssumed: Bool = false
        /// Which price to add, if an upper bound or nothing is charged.
        var missingPrice: String?
    }

    /// Pods that began before it are merged.
    let start: Timestamp
    private(set) var runs: [Run: WorkloadAmount] = [:]
    /// The same without the owners, by the labels that policies select by.
    private(set) var rates: [[String: String]: SpendRates] = [:]
    /// Whether not even an upper bound is known for some pod.
    private(set) var hasUnpriced: Bool = false
    /// What new nodes have cost until their first pod was bound. Only grants count this, because a ledger cannot charge past time.
    private(set) var startups: [(owner: WorkloadID, at: Timestamp, cost: Money)] = []

    init(
        _ section: WorkloadInventory.Section, since start: Timestamp, raised: [RaisedWorkload],
        _ pools: PoolRoom, prices: PriceTable, includesPools: Bool = false
    ) {
        self.start = start
        var meter = Meter(section, since: start, raised: raised, pools, prices: prices)
        meter.includesPools = includesPools
        for (name, pod) in section.workloads.pods { meter.add(pod, named: name, to: &runs) }
        for (name, pod) in section.workloads.deletedPods { meter.add(pod, named: name, to: &runs) }
        startups = meter.startups
        for (run, amount) in runs {
            let interval = NodeCostInterval(
                name: "", hourly: amount.hourly, from: run.from, until: run.until, agent: run.agent, task: run.task,
                isAssumed: run.isAssumed)
            rates[run.labels, default: SpendRates()].add(interval, in: section.namespace)
            if run.missingPrice != nil, amount.hourly == .zero { hasUnpriced = true }
        }
    }
}

private struct Meter {
    /// What pods with the same direct owner have in common.
    private struct Lineage {
        let top: WorkloadID
        let labels: [String: String]?
        let deadline: Timestamp?
        /// The latest first.
        let payers: [RaisedWorkload]
    }

    private let section: WorkloadInventory.Section
    private let start: Timestamp
    private let raised: [WorkloadID: [RaisedWorkload]]
    /// One for each period with its own prices, in order.
    private var periods: [(from: Timestamp, pricing: PodPricing)]
    private var lineages: [WorkloadID: Lineage] = [:]
    /// Whether pods on the nodes of pools cost their share, too, although the pool pays for the whole node.
    var includesPools: Bool = false
    private(set) var startups: [(owner: WorkloadID, at: Timestamp, cost: Money)] = []

    init(
        _ section: WorkloadInventory.Section, since start: Timestamp, raised: [RaisedWorkload],
        _ pools: PoolRoom, prices: PriceTable
    ) {
        self.section = section
        self.start = start
        self.raised = Dictionary(grouping: raised, by: \.id)
        let past = sequence(first: start, next: prices.nextChange(after:)).prefix { $0 <= max(start, prices.instant) }
        // Forecasts need the prices that are announced for later dates, too.
        let later = prices.timeline.dropFirst().filter { $0.instant > start }
        periods =
            past.map { ($0, PodPricing(section.workloads, pools, prices: prices.moved(to: $0))) }
            + later.map { ($0.instant, PodPricing(section.workloads, pools, prices: $0)) }
    }

    mutating func add(_ pod: PodRecord, named name: String, to runs: inout [PodCosts.Run: WorkloadAmount]) {
        guard let node = pod.node, let bound = pod.from, pod.until.map({ $0 > start }) ?? true || paysEmptyNode(pod)
        else { return }
        let lineage = lineage(of: pod, named: name)
        if includesPools, bound > start, let cost = periods[0].pricing.startupCost(of: pod) {
            startups.append((lineage.top, bound, cost))
        }
        let whole = PodCosts.Run(
            owner: lineage.top, labels: lineage.labels ?? pod.labels, from: max(bound, start), until: pod.until,
            deadline: lineage.deadline, stopsWithin: includesPools ? pod.stopsWithin : nil,
            node: includesPools ? node : nil)
        var edges: [Timestamp] = []
        if periods.count > 1 || !lineage.payers.isEmpty || pod.lastSeen != nil {
            let times = periods.map(\.from) + (lineage.payers.flatMap { [$0.from, $0.endedAt] } + [pod.lastSeen])
            edges = Set(times.compactMap(\.self)).filter { time in
                time > whole.from && pod.until.map { time < $0 } ?? true
            }.sorted()
        }
        var run = whole
        for index in 0...edges.count {
            let from = index == 0 ? whole.from : edges[index - 1]
            // An empty node is charged to whoever paid for the pod last.
            let time: Timestamp = pod.until.flatMap { $0 <= from ? $0 + .seconds(-1) : nil } ?? from
            let payer = lineage.payers.first { $0.since <= time.microseconds && $0.endedAt.map { time < $0 } ?? true }
            run.from = from
            run.until = index < edges.count ? edges[index] : whole.until
            run.agent = payer?.agent
            run.task = payer?.task
            run.isAssumed = pod.lastSeen.map { $0 <= from } ?? false
            if pod.until.map({ $0 > start }) ?? true, let (priced, amount) = price(run, of: pod, on: node) {
                runs[priced, default: .zero] += amount
            }
            addRest(of: pod, during: run, isLast: index == edges.count, to: &runs)
        }
    }

    private mutating func paysEmptyNode(_ pod: PodRecord) -> Bool {
        periods[0].pricing.rest(of: pod, includesPools: includesPools).last?.until.map { $0 > start } ?? false
    }

    private mutating func addRest(
        of pod: PodRecord, during run: PodCosts.Run, isLast: Bool, to runs: inout [PodCosts.Run: WorkloadAmount]
    ) {
        let period: Int = periods.lastIndex { $0.from <= run.from } ?? 0
        let existing: WorkloadInventory = periods[period].pricing.pools.commitments.existing
        for slice in periods[period].pricing.rest(of: pod, includesPools: includesPools) {
            var part: PodCosts.Run = run
            part.from = max(run.from, slice.from, existing.tenantsSince ?? run.from)
            part.until = [isLast ? nil : run.until, slice.until].compactMap(\.self).min()
            (part.part, part.deadline) = slice.isEmpty ? (.emptyNode, nil) : (.restOfNode, run.deadline)
            // Until pods were watched, others may have shared the node.
            let watched: Timestamp = max(part.from, existing.podsWatchedSince ?? part.from)
            var unseen: PodCosts.Run = part
            (unseen.until, unseen.isAssumed, part.from) = (min(watched, part.until ?? watched), true, watched)
            for piece in [unseen, part] where piece.until.map({ $0 > piece.from }) ?? true {
                runs[piece, default: .zero] += WorkloadAmount(gpuUnits: 0, hourly: slice.hourly)
            }
        }
    }

    /// Nil if the pod has no accelerator, or a pool pays for its node.
    private mutating func price(_ run: PodCosts.Run, of pod: PodRecord, on node: String)
        -> (PodCosts.Run, WorkloadAmount)?
    {
        var run = run
        let period = periods.lastIndex { $0.from <= run.from } ?? 0
        guard periods[period].pricing.knows(node: node) else {
            // A pod that has finished on a node which is gone ran while nothing was watched. The ledger assumes that cost.
            guard pod.until == nil else { return nil }
            let size = periods[period].pricing.estimate(of: 1, like: pod.template, in: section.namespace)
            run.isAssumed = true
            run.missingPrice = size.unknownPrice
            return size.gpusOutside > 0 ? (run, WorkloadAmount(size)) : nil
        }
        guard let holding = periods[period].pricing.holding(of: pod.template, on: node),
            holding.pool == nil || includesPools,
            holding.share.gpuUnits > 0
        else { return nil }
        if let end = holding.nodeDeletedAt { run.until = min(run.until ?? end, end) }
        run.missingPrice = holding.share.missingPrice
        run.isAssumed = run.isAssumed || run.missingPrice != nil
        return (run, WorkloadAmount(gpuUnits: holding.share.gpuUnits, hourly: holding.share.hourly))
    }

    private mutating func lineage(of pod: PodRecord, named name: String) -> Lineage {
        let id = WorkloadID(.pod, name)
        guard let owner = pod.owner, raised.isEmpty || raised[id] == nil else {
            return lineage(of: id, ownedBy: pod.owner)
        }
        if let known = lineages[owner] { return known }
        let found = lineage(of: owner, ownedBy: section.workloads.owner(of: owner))
        lineages[owner] = found
        return found
    }

    private func lineage(of id: WorkloadID, ownedBy owner: WorkloadID?) -> Lineage {
        let workloads = section.workloads
        let chain = workloads.chain(from: id, ownedBy: owner) { raised[$0]?.contains(where: \.isCreated) == true }
        let records = chain.compactMap { workloads.objects[$0] }
        let deadlines = records.compactMap { record in
            record.shape?.deadline.flatMap { limit in record.startedAt.map { $0 + limit.duration } }
        }
        return Lineage(
            top: chain.last ?? id, labels: records.last?.labels, deadline: deadlines.min(),
            payers: chain.flatMap { raised[$0] ?? [] }.sorted { $0.since > $1.since })
    }
}
