import InterlockAPI
import KubeCore

/// What the targets of a request cost before and after it.
struct CostEstimate: Sendable {
    let currency: String?
    /// Whether a target has a cost.
    private var hasCosts = false
    /// A message for each target whose price is missing after the change. If there is one, the sums are too low.
    private(set) var problems: [ChangeProblem] = []
    /// A message for each target whose cost is known only after a Terraform plan is applied.
    private(set) var unproven: [ChangeProblem] = []
    /// A message for each workload with GPUs whose pods cannot be counted.
    private(set) var uncountable: [String] = []
    /// What Jobs cost per hour, and until their deadlines.
    private var jobs: (hourly: Int128, total: ExactAmount) = (0, .zero)
    private var scheduled: ScheduledCost = ScheduledCost()
    /// The same for workloads with a lease, and for a grant.
    private var leased: (hourly: Int128, total: ExactAmount) = (0, .zero)
    /// What the autoscaled nodes of all these can cost after the end.
    private var overrun: Money = .zero
    /// The first workload whose cost rises, and that nothing ends.
    private(set) var endless: String?
    private var assumption: String?
    /// One phrase for each assumption behind a pool's cost.
    private var remarks: [String] = []
    /// What the request adds per hour, from each date on which a price changes.
    private var deltas: [(from: Timestamp, delta: Int128)] = []
    private let removal: RemovalCost
    private let now: Timestamp
    private var millionthsBefore: Int128 = 0
    private var millionthsAfter: Int128 = 0
    /// What the requester has recently added per hour to other targets, without approval.
    var earlier: Money = .zero

    /// - Parameters:
    ///   - isSum: whether workloads count from their size before the recent steps without approval.
    ///   - now: the time of the prices by default.
    init(
        of changes: [DecodedChange], isLease: Bool = false, isSum: Bool = false, prices: PriceTable,
        at now: Timestamp? = nil
    ) {
        removal = RemovalCost(of: changes, isLease: isLease, prices: prices)
        currency = prices.currency
        self.now = now ?? prices.instant
        deltas = prices.timeline.map { table in
            (table.instant, changes.reduce(0) { $0 + Self.delta(of: $1, at: table) })
        }
        let hasIncrease = changes.contains { $0.workload?.raises == true || Self.delta(of: $0, at: prices) > 0 }
        for workload in changes.compactMap(\.workload) { add(workload, isSum: isSum, besideIncrease: hasIncrease) }
        enforcedTotal = (jobs.total + leased.total).money + overrun
        for grant in changes.compactMap(\.grant) { add(grant) }
        for change in changes {
            guard case .pool(let before, let after) = change.content else { continue }
            hasCosts = true
            if let after { add(after, of: change, prices: prices) }
            millionthsBefore += prices.knownMillionths(of: before)
            if let object = change.released {
                millionthsAfter += prices.knownMillionths(of: before)
                remarks.append("\(object) goes on costing, and Interlock limits it no longer")
            }
        }
        if millionthsAfter >= Int128(Int64.max) {
            problems.append(
                ChangeProblem("the total cost of the targets is too large to calculate; request fewer nodes"))
        }
    }

    private mutating func add(_ workload: WorkloadChange, isSum: Bool, besideIncrease: Bool) {
        if let problem = workload.problem {
            if workload.after.isUncountable {
                uncountable.append(problem)
            } else {
                problems.append(ChangeProblem(problem, of: workload.change))
            }
        }
        guard workload.isPriced else { return }
        hasCosts = true
        assumption = assumption ?? workload.after.assumption.map { "\(workload.title): \($0)" }
        // Lowering an autoscaler's maximum may not stop any running pod, so only savings from its minimum can offset an
        // increase.
        let usesLeast = workload.isAboutLeast || (besideIncrease && workload.least.growth > workload.most.growth)
        let sizes = usesLeast ? workload.least : workload.most
        let start = (isSum && usesLeast == workload.isAboutLeast ? workload.start?.hourly : nil) ?? sizes.before.hourly
        // The earlier cost would have ended, so all of it is added again, as when a lease is extended.
        let before = workload.outlastsDeadline ? 0 : Int128(min(start, sizes.before.hourly).millionths)
        let after = Int128(sizes.after.hourly.millionths)
        // A rollback may never happen, so what it saves pays for nothing.
        if workload.isInRollback, after <= before { return }
        millionthsBefore += before
        millionthsAfter += after
        if workload.raises, after > before, workload.duration == nil, workload.lease == nil {
            endless = endless ?? workload.title
        }
        if workload.raises, workload.duration != nil || workload.lease != nil, let nodes = sizes.after.nodes {
            overrun = overrun + nodes.overrun(at: Money(clamping: max(0, after - before)))
        }
        if let lease = workload.lease, workload.raises, workload.duration.map({ $0 > lease.shownLength }) ?? true {
            let total = ExactAmount(rate: max(0, after - before), seconds: lease.shownLength.milliseconds / 1_000)
            leased.hourly += after - before
            leased.total += lease.mostTotal.map { min(total, ExactAmount(Balance($0))) } ?? total
        } else if let duration = workload.duration, workload.raises {
            jobs.hourly += after - before
            jobs.total += ExactAmount(rate: after, seconds: duration.milliseconds / 1_000)
        } else if workload.duty != nil || workload.dutyBefore != nil {
            scheduled.add(workload, before: before, after: after)
        } else {
            for index in deltas.indices { deltas[index].delta += after - before }
        }
    }

    /// A grant counts as its largest change: all of its GPUs at once.
    private mutating func add(_ grant: RequestedGrant) {
        if let problem = grant.problem { problems.append(ChangeProblem(problem)) }
        guard grant.terms.gpus > 0 else { return }
        hasCosts = true
        assumption = assumption ?? grant.assumption
        overrun = overrun + grant.overrun
        millionthsAfter += Int128(grant.hourly.millionths)
        leased.hourly += Int128(grant.hourly.millionths)
        leased.total += ExactAmount(Balance(grant.terms.budget ?? .zero))
    }

    private static func delta(of change: DecodedChange, at prices: PriceTable) -> Int128 {
        guard case .pool(let before, let after) = change.content else { return 0 }
        return prices.knownMillionths(of: after) - prices.knownMillionths(of: change.released == nil ? before : nil)
    }

    private mutating func add(_ spec: GPUNodePoolSpec, of change: DecodedChange, prices: PriceTable) {
        func isNeeded(_ unproven: UnprovenField) -> Bool {
            ["replicas", "gpuClass", "gpusPerNode", "capacityType"].contains(unproven.field)
                || unproven.field == "region" && !prices.isSameEverywhere(spec)
        }
        if let field = change.change.unproven.first(where: isNeeded) {
            unproven.append(
                ChangeProblem("\(change.title): its cost is unknown, because \(field.reason)", of: change.change))
            return
        }
        switch prices.hourly(of: spec) {
        case .success(let cost):
            millionthsAfter += Int128(cost.millionths)
            if let mix = Self.dearestMix(of: spec, prices) {
                remarks.append("\(change.title) costs most as \(mix)")
            }
        case .failure(let problem):
            // A change that changes nothing needs no price.
            if change.hasChanges {
                problems.append(
                    ChangeProblem(
                        "\(change.title): \(change.change.standIn?.missingPrice ?? problem.message)", of: change.change)
                )
            }
        }
    }

    /// `2 × p5.48xlarge OnDemand and 1 × g6.xlarge OnDemand`; nil for a pool of one machine, or without nodes.
    private static func dearestMix(of spec: GPUNodePoolSpec, _ prices: PriceTable) -> String? {
        guard spec.isMixed, case .success(let mix) = prices.dearestMix(of: spec), !mix.isEmpty else { return nil }
        return mix.map {
            "\($0.desiredReplicas) × \(($0.instanceType ?? $0.gpuClass).shown) \($0.capacityType.rawValue)"
        }
        .joined(separator: " and ")
    }

    var hourlyBefore: Money { Money(millionths: Int64(clamping: millionthsBefore)) }
    var hourlyAfter: Money { Money(millionths: Int64(clamping: millionthsAfter)) }
    var hourlyDelta: Money { hourlyAfter - hourlyBefore + earlier }
    /// The most that its workloads cost which a lease or a deadline ends.
    var enforcedTotal: Money = .zero
    var hourlyOfJobs: Money { Money(clamping: jobs.hourly) }
    var isKnown: Bool { problems.isEmpty && unproven.isEmpty && uncountable.isEmpty }

    /// Why the cost is not known; nil if it is.
    var unknown: String? { problems.first?.message ?? unproven.first?.message ?? uncountable.first }

    /// Why the worst case has no limit; nil if it has one.
    var unlimited: String? { removal.unlimited ?? endless.map { "nothing ends \($0)" } }

    /// The cost of the increase over `window`, including nodes that are removed late; nil if it is unlimited.
    func worstCase(over window: DurationString) -> Money? {
        unlimited == nil ? cost(over: window) : nil
    }

    private func cost(over window: DurationString) -> Money {
        increase(over: window)
            + (removal.afterLease + jobs.total + leased.total + scheduled.increase(over: window)).money
    }

    /// The cost of the increase over `window`. A decrease counts as zero, and old nodes are assumed to run alongside
    /// their replacements for the whole window.
    private func increase(over window: DurationString) -> Money {
        let end = now + window.duration
        guard deltas.dropFirst().contains(where: { now < $0.from && $0.from < end }) else {
            let constant = Int128(hourlyDelta.millionths) - jobs.hourly - leased.hourly - scheduled.hourlyDelta
            let rate = Money(clamping: constant + removal.overlap)
            return max(.zero, rate).scaled(by: window.milliseconds, over: 3_600_000)
        }
        let sum = deltas.indices.reduce(ExactAmount.zero) { sum, index in
            let from = index == 0 ? now : max(now, deltas[index].from)
            let until = deltas.indices.contains(index + 1) ? min(end, deltas[index + 1].from) : end
            let rate = deltas[index].delta + Int128(earlier.millionths) + removal.overlap
            return sum + ExactAmount(rate: rate, seconds: until.secondRoundedUp - from.second)
        }
        return sum.money
    }

    /// The highest increase per hour at an announced price; nil if none within `window` is higher than today's.
    private func peak(within window: DurationString) -> (from: Timestamp, delta: Money)? {
        let later = deltas.dropFirst().filter { now < $0.from && $0.from < now + window.duration }
        guard let highest = later.max(by: { $0.delta < $1.delta }) else { return nil }
        let delta = Money(clamping: highest.delta + jobs.hourly + leased.hourly + scheduled.hourlyDelta)
        return delta > max(.zero, hourlyDelta) ? (highest.from, delta) : nil
    }

    /// For the plan; nil if no target has a price, or one is missing.
    func planCost(over window: DurationString) -> PlanCost? {
        guard hasCosts, isKnown, let currency else { return nil }
        var cost = PlanCost()
        cost.currency = currency
        cost.hourlyBefore = hourlyBefore
        cost.hourlyAfter = hourlyAfter
        cost.hourlyDelta = hourlyDelta
        cost.hourlyOverlap = removal.overlap > 0 ? Money(clamping: removal.overlap) : nil
        cost.worstCase = worstCase(over: window)
        if endless != nil, removal.unlimited == nil { cost.unnoticed = self.cost(over: window) }
        cost.overrun = overrun > .zero && cost.worstCase != nil ? overrun : nil
        scheduled.setMonths(of: &cost)
        var notes = [removal.note ?? assumption].compactMap(\.self) + (remarks + scheduled.remarks).prefix(3)
        if let peak = peak(within: window) {
            cost.peakHourlyDelta = peak.delta
            notes.append(
                "with the price from \(peak.from.withoutFraction), it adds \(peak.delta.text) \(currency) per hour")
        }
        cost.note = notes.isEmpty ? nil : notes.joined(separator: "; ")
        return cost
    }
}
