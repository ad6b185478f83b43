import Evidence
import Gate
import InterlockAPI
import KubeCore

/// Counts the calls of each task for its status.
struct AgentCallCounts {
    /// Every ledger sees a cost before this time has passed, and counts it then.
    static let delay = Duration.seconds(60)
    /// After its first calls, a task is written at most this often.
    private static let interval = Duration.seconds(30)
    /// Older costs of a task are merged.
    private static let maximumCosts = 48
    /// An exporter repeats only the batch that got no answer.
    private static let maximumSpans: Int = 128
    private static let maximumModels = 16

    private struct Count {
        var key: ObjectKey
        var calls: ReportedCalls
        /// Not in a status yet.
        var cost = Money.zero
        var isNew = false
        var triedAt: Timestamp?

        /// A policy may let the task wait for its first calls, so they are written at once.
        func isDue(at now: Timestamp) -> Bool {
            guard isNew, let triedAt else { return isNew }
            // The clock may have been set back.
            return !(Duration.zero..<AgentCallCounts.interval ~= now - triedAt)
        }
    }

    private var counts: [String: Count] = [:]
    private var distinct: DistinctCalls = DistinctCalls()

    /// - Parameter earlier: what an earlier process with the same name counted.
    /// - Returns: the number of the task's calls, and what this span has added.
    mutating func add(
        _ match: AgentCallMatcher.Match, earlier: @autoclosure () -> ReportedCalls?, at prices: PriceTable
    ) -> (number: Int, addition: DistinctCalls.Addition) {
        let object = match.task
        var count =
            counts[object.uid]
            ?? Count(
                key: ObjectKey(namespace: object.namespace, name: object.name), calls: earlier() ?? ReportedCalls())
        let call = match.call
        let cost = call.tokens.flatMap { prices.cost(of: $0, model: call.name, requested: call.requested) }
        let addition = distinct.add(call, cost: cost ?? .zero)
        count.isNew = true
        count.calls.agent = match.agent
        if cost != nil { count.calls.lastSpans = (count.calls.lastSpans + [call.span]).suffix(Self.maximumSpans) }
        if !addition.isRepeated {
            if call.kind == .tool { count.calls.tools += 1 } else { count.calls.models += 1 }
        }
        count.calls.inputTokens = Self.sum(count.calls.inputTokens, addition.input)
        count.calls.outputTokens = Self.sum(count.calls.outputTokens, addition.output)
        count.cost = count.cost + addition.cost
        if cost != nil {
            count.calls.currency = prices.currency
        } else if call.tokens != nil, !count.calls.withoutPrice.contains(call.name),
            count.calls.withoutPrice.count < Self.maximumModels
        {
            count.calls.withoutPrice.append(call.name)
        }
        counts[object.uid] = count
        return (count.calls.models + count.calls.tools, addition)
    }

    mutating func add(_ earlier: AgentCallMatcher.Earlier) {
        let task = earlier.task
        guard counts[task.uid] == nil else { return }
        var count = Count(key: ObjectKey(namespace: task.namespace, name: task.name), calls: ReportedCalls())
        count.calls.earlierTask = earlier.name
        count.isNew = true
        counts[task.uid] = count
    }

    /// An agent can report any number.
    private static func sum(_ total: Int, _ added: Int64) -> Int {
        let (sum, overflows) = total.addingReportingOverflow(Int(clamping: added))
        return overflows ? .max : sum
    }

    mutating func remove(uid: String) { counts[uid] = nil }

    /// The calls of each task that is to be written now, by its UID.
    ///
    /// - Parameter isLast: whether the process ends, so that nothing may wait.
    func unwritten(at now: Timestamp, isLast: Bool = false) -> [String: (key: ObjectKey, calls: ReportedCalls)] {
        counts.filter { isLast ? $0.value.isNew : $0.value.isDue(at: now) }.mapValues { count in
            var calls = count.calls
            if count.cost > .zero {
                var cost = ReportedCost()
                cost.at = now.withoutFraction + Self.delay
                cost.amount = count.cost
                calls.costs.append(cost)
                if calls.costs.count > Self.maximumCosts {
                    calls.costs[1].amount = calls.costs[0].amount + calls.costs[1].amount
                    calls.costs.removeFirst()
                }
            }
            return (count.key, calls)
        }
    }

    /// A write has failed, and is repeated later.
    mutating func markFailed(uid: String, at now: Timestamp) { counts[uid]?.triedAt = now }

    /// Remembers that a task's status has these calls. More may have arrived meanwhile.
    mutating func markWritten(_ calls: ReportedCalls, uid: String, at now: Timestamp) {
        guard var count = counts[uid] else { return }
        count.triedAt = now
        let added = calls.costs.last?.amount ?? .zero
        if calls.costs != count.calls.costs { count.cost = count.cost - added }
        count.calls.costs = calls.costs
        count.isNew = count.cost > .zero || count.calls != calls
        counts[uid] = count
    }
}
