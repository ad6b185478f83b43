import InterlockAPI
import KubeCore

/// The cumulative increase from a requester's recent unapproved changes, excluding the steps already counted for this
/// request's own targets.
///
/// Many small changes to different targets must not avoid an approval that one large change would require. An increase
/// counts until its window ends, and only to the extent that its target still costs more than before.
struct RequesterSum: Sendable {
    private(set) var hourly: Money = .zero
    /// Outside of pools.
    private(set) var pods: Int = 0
    /// When the earliest increase leaves the window.
    private(set) var until: Timestamp?
    let window: DurationString

    /// Nil if the request adds no cost, or if there are no recent increases to add to it.
    init?(of request: ChangeRequest, _ changes: [DecodedChange], in context: GateContext) {
        let own = request.isAdmitted ? [] : context.commitments.increases.filter { $0.isBy(request) }
        guard !own.isEmpty else { return nil }
        let raising = changes.filter { RecentIncrease(of: $0, in: request, context) != nil }
        guard let window = raising.map({ StepSum.window(for: $0.change, of: request, in: context) }).max() else {
            return nil
        }
        self.window = window
        let recent = own.filter { $0.isWithin(window, at: context.now) }
        for increases in Dictionary(grouping: recent, by: \.target).values {
            let all = increases.dropFirst().reduce(increases[0]) { $0.merged(with: $1) }
            let change = changes.first {
                all.namespace == request.namespace && $0.change.kind == all.kind && $0.change.target == all.name
                    && $0.change.operation != .run
            }
            let rest = all.rest(before: change, in: context) - (change?.ownSum(at: context.prices) ?? .zero)
            guard rest > .zero else { continue }
            hourly = hourly + rest
            pods += Int((Double(all.pods) * Double(rest.millionths) / Double(all.hourly.millionths)).rounded(.up))
            // The cap keeps a very long window from overflowing the timestamp.
            let ends = increases.compactMap(\.at).map { $0 + min(window.duration, StepSum.longestWindow) }
            until = (ends + [until].compactMap(\.self)).min()
        }
        guard hourly > .zero else { return nil }
    }

    /// For the plan: `+80.00 USD per hour, including the requester's other unapproved changes within 1h`.
    ///
    /// - Parameter total: with the request.
    func summary(total: Money, currency: String) -> String {
        "\(total.signedText) \(currency) per hour, including the requester's other unapproved changes within \(window)"
    }
}

extension DecodedChange {
    /// What the earlier steps of this target add by themselves, whoever requested them.
    fileprivate func ownSum(at prices: PriceTable) -> Money {
        if let workload, let start = workload.start { return max(.zero, workload.before.hourly - start.hourly) }
        guard let sum, sum.isGrowth, case .pool(let before, _) = content else { return .zero }
        return Money(clamping: max(0, prices.knownMillionths(of: before) - prices.knownMillionths(of: sum.start)))
    }

    /// The least and the most that the target costs before the change.
    fileprivate func hourlyBefore(at prices: PriceTable) -> (least: Money, most: Money) {
        if let workload { return (workload.least.before.hourly, workload.most.before.hourly) }
        guard case .pool(let before, _) = content else { return (.zero, .zero) }
        let cost = Money(clamping: prices.knownMillionths(of: before))
        return (cost, cost)
    }
}

extension RecentIncrease {
    /// Nil if the change adds no known cost.
    init?(of change: DecodedChange, in request: ChangeRequest, _ context: GateContext) {
        self.init()
        (minHourlyBefore, hourlyBefore) = change.hourlyBefore(at: context.prices)
        if let workload = change.workload, workload.raises {
            hourly = workload.after.hourly - workload.before.hourly
            pods = max(0, workload.after.pods - workload.before.pods)
        } else if let pool = change.pool {
            hourly = Money(clamping: context.prices.knownMillionths(of: pool)) - hourlyBefore
        }
        guard hourly > .zero else { return nil }
        (requester, agent, at) = (request.requester, request.agent?.name, context.now.withoutFraction)
        (namespace, kind, name) = (request.namespace, change.change.kind, change.change.target)
    }

    /// Matches by user or by agent, so that switching either one does not reset the cumulative total.
    fileprivate func isBy(_ request: ChangeRequest) -> Bool {
        (requester != nil && requester == request.requester)
            || (agent != nil && agent == request.agent?.name && namespace == request.namespace)
    }

    fileprivate func isWithin(_ window: DurationString, at now: Timestamp) -> Bool {
        window.milliseconds > 0 && at.map { now - $0 < window.duration } ?? true
    }

    fileprivate var target: String { "\(namespace)/\(kind.rawValue)/\(name ?? "")" }
    private var author: [String?] { [requester, agent, agent.map { _ in namespace }] }

    /// The sum of both increases, dated at the later time so that merging never allows more.
    fileprivate func merged(with other: RecentIncrease) -> RecentIncrease {
        var both = self
        if target != other.target { both.name = nil }
        both.at = [at, other.at].compactMap(\.self).max()
        (both.hourly, both.pods) = (hourly + other.hourly, pods + other.pods)
        both.hourlyBefore = min(hourlyBefore, other.hourlyBefore)
        both.minHourlyBefore = min(minHourlyBefore, other.minHourlyBefore)
        return both
    }

    /// The part that its target still costs.
    ///
    /// - Parameter change: the request's change of the same target, if there is one.
    fileprivate func rest(before change: DecodedChange?, in context: GateContext) -> Money {
        guard let name else { return hourly }
        var present: (least: Money, most: Money) = (.zero, .zero)
        if kind == .gpuNodePool {
            let pool = context.commitments.entry(ObjectKey(namespace: namespace, name: name))
            present.most = Money(clamping: pool?.forecast(.cost, of: .all).now.peak ?? 0)
            // The request's own pool may be reserved for it already.
            if let change, change.hasChanges { present = change.hourlyBefore(at: context.prices) }
        } else if let change {
            present = change.hourlyBefore(at: context.prices)
        } else if let entry = context.commitments.workloads.first(where: {
            $0.endedAt == nil && $0.name == name && $0.kind == kind && $0.namespace == namespace
        }) {
            present = (entry.minHourly ?? entry.hourly, entry.hourly)
        }
        return min(hourly, max(present.most - hourlyBefore, present.least - minHourlyBefore))
    }

    fileprivate func hasSameAuthor(as other: RecentIncrease) -> Bool { author == other.author }
}

extension [RecentIncrease] {
    /// Records the increases of a request that is being admitted. An approval resets the cumulative total, because the
    /// approved plan showed it.
    ///
    /// - Parameter jobs: the names of the Jobs, by their changes.
    /// - Returns: the increases that were added.
    mutating func record(_ input: GateInput, isApproved: Bool, jobs: [String: String]) -> [RecentIncrease] {
        let (request, context) = (input.request, input.context)
        let added = input.changes.compactMap { change -> RecentIncrease? in
            guard change.workload != nil || context.policies.mayReadCost else { return nil }
            var increase = RecentIncrease(of: change, in: request, context)
            if let job = jobs[change.change.name] { increase?.name = job }
            return increase
        }
        guard !added.isEmpty, request.requester != nil || request.agent != nil else { return [] }
        let windows = context.policies.policies.compactMap(\.content.bounds?.scaleWindow)
        let longest = (windows + [PolicyBounds.defaultScaleWindow]).max() ?? PolicyBounds.defaultScaleWindow
        removeAll { !$0.isWithin(longest, at: context.now) || (isApproved && $0.isBy(request)) }
        guard !isApproved else { return [] }
        for increase in added {
            // Steps of one target within the same five minutes share an entry.
            let same = firstIndex {
                $0.target == increase.target && $0.hasSameAuthor(as: increase)
                    && $0.at.map { $0.second / 300 } == increase.at.map { $0.second / 300 }
            }
            if let same { self[same] = self[same].merged(with: increase) } else { append(increase) }
        }
        while count > RecentIncrease.maximumKept { mergeOldest() }
        return added
    }

    /// Takes back increases that `record` added.
    mutating func release(_ added: [RecentIncrease]) {
        for increase in added {
            guard let index = lastIndex(where: { $0.target == increase.target && $0.hasSameAuthor(as: increase) })
            else { continue }
            self[index].hourly = Swift.max(.zero, self[index].hourly - increase.hourly)
            self[index].pods = Swift.max(0, self[index].pods - increase.pods)
            if self[index].hourly == .zero, self[index].pods == 0 { remove(at: index) }
        }
    }

    private mutating func mergeOldest() {
        for first in indices {
            guard let second = self[(first + 1)...].firstIndex(where: self[first].hasSameAuthor) else { continue }
            self[first] = self[first].merged(with: self[second])
            remove(at: second)
            return
        }
        // Nothing can be merged, because every entry has a different requester, so the oldest is dropped.
        removeFirst()
    }
}
