import InterlockAPI
import KubeCore

/// What the bound pods of one namespace have cost since some time, by top owner and payer.
struct PodCosts: Sendable {
    /// Pods that ran for the same time.
    struct Run: Sendable, Hashable {
        let owner: WorkloadID
        let labels: [String: String]
        var agent: String?
        var task: String?
        var from: Timestamp
        /// Nil while they run.
        var until: Timestamp?
        /// When an owner stops them at the latest.
        let deadline: Timestamp?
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

    init(
        _ section: WorkloadInventory.Section, since start: Timestamp, raised: [RaisedWorkload],
        _ pools: PoolRoom, prices: PriceTable, includesPools: Bool = false
    ) {
        self.start = start
        var meter = Meter(section, since: start, raised: raised, pools, prices: prices)
        meter.includesPools = includesPools
        for (name, pod) in section.workloads.pods { meter.add(pod, named: name, to: &runs) }
        for (name, pod) in section.workloads.deletedPods { meter.add(pod, named: name, to: &runs) }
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
        guard let node = pod.node, let bound = pod.from, pod.until.map({ $0 > start }) ?? true else { return }
        let lineage = lineage(of: pod, named: name)
        let whole = PodCosts.Run(
            owner: lineage.top, labels: lineage.labels ?? pod.labels, from: max(bound, start), until: pod.until,
            deadline: lineage.deadline)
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
            let payer = lineage.payers.first { $0.since <= from.microseconds && $0.endedAt.map { from < $0 } ?? true }
            run.from = from
            run.until = index < edges.count ? edges[index] : whole.until
            run.agent = payer?.agent
            run.task = payer?.task
            run.isAssumed = pod.lastSeen.map { $0 <= from } ?? false
            if let (priced, amount) = price(run, of: pod, on: node) { runs[priced, default: .zero] += amount }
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
