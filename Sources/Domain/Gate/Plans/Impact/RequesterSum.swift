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
        guard !request.isAdmitted else { return nil }
        let author = History.Step(.cost, by: request, at: context.now)
        let own: History = context.commitments.increases.history.filter {
            $0.subject == .cost && author.hasRequester(of: $0)
        }
        guard !own.steps.isEmpty else { return nil }
        let raising = changes.filter { $0.increase(in: request, context) != nil }
        guard let window = raising.map({ StepSum.window(for: $0.change, of: request, in: context) }).max() else {
            return nil
        }
        self.window = window
        for steps in Dictionary(grouping: own.within(window, at: context.now).steps, by: \.target).values {
            guard let all = History(steps: steps).sum else { continue }
            let change = changes.first {
                all.namespace == request.namespace && $0.change.kind == all.kind && $0.change.target == all.name
                    && $0.change.operation != .run
            }
            let rest = all.rest(before: change, in: context) - (change?.ownSum(at: context.prices) ?? .zero)
            guard rest > .zero else { continue }
            hourly = hourly + rest
            pods += Int((Double(all.pods) * Double(rest.millionths) / Double(all.hourly.millionths)).rounded(.up))
            until = [until, all.end(of: window)].compactMap(\.self).min()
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

    /// The step by which it raises its requester's sum; nil if it adds no known cost.
    func increase(in request: ChangeRequest, _ context: GateContext) -> History.Step? {
        var step = History.Step(.cost, by: request, at: context.now)
        step.kind = change.kind
        step.name = change.target
        (step.minHourlyBefore, step.hourlyBefore) = hourlyBefore(at: context.prices)
        if let workload, workload.raises {
            step.hourly = workload.after.hourly - workload.before.hourly
            step.pods = max(0, workload.after.pods - workload.before.pods)
        } else if let pool {
            step.hourly = Money(clamping: context.prices.knownMillionths(of: pool)) - step.hourlyBefore
        }
        return step.hourly > .zero ? step : nil
    }
}

extension History.Step {
    /// The part that its target still costs, or all of it if that is unknown.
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
        } else {
            let known: (least: Money, most: Money)? =
                change?.hourlyBefore(at: context.prices) ?? context.presentHourly(of: kind, named: name, in: namespace)
            guard let known else { return hourly }
            present = known
        }
        return min(hourly, max(present.most - hourlyBefore, present.least - minHourlyBefore))
    }
}

extension History {
    /// Records the increases of a request that is being admitted.
    ///
    /// - Parameter jobs: the names of the Jobs, by their changes.
    /// - Returns: the steps that were added.
    mutating func recordIncreases(of input: GateInput, isApproved: Bool, jobs: [String: String]) -> [Step] {
        let (request, context) = (input.request, input.context)
        guard request.requester != nil || request.agent != nil else { return [] }
        let added = input.changes.compactMap { change -> Step? in
            guard change.workload != nil || context.policies.mayReadCost else { return nil }
            var increase = change.increase(in: request, context)
            if let job = jobs[change.change.name] { increase?.name = job }
            return increase
        }
        let windows = context.policies.policies.compactMap(\.content.bounds?.scaleWindow)
        record(added, isApproved: isApproved, keeping: (windows + [PolicyBounds.defaultScaleWindow]).max())
        return isApproved ? [] : added
    }
}
