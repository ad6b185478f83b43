import InterlockAPI
import KubeCore
import Text

/// Measures the pods of a grant, with the meter of the ledgers, and decides when the grant stops and ends.
package struct GrantMeter: Sendable {
    /// The times of a pod reach the controller a moment late, so the last seconds are measured but not stored yet.
    private static let lag: Duration = .seconds(5)
    /// How often the status is written while pods run, and while none do.
    package static let interval: Duration = .seconds(5)
    private static let idleInterval: Duration = .seconds(60)

    package private(set) var status: GrantStatus
    /// The workloads that still have pods with GPUs; nil if that is unknown.
    private var running: Set<WorkloadID>?
    /// Up to now, without assumptions.
    private var measured: Money

    /// While its pods or their nodes are unread, nothing is measured. A later measurement includes that time.
    ///
    /// - Parameter leases: of the grant, including the ended ones.
    package init(_ earlier: GrantStatus, in namespace: String, leases: [WorkloadLease], _ snapshot: Snapshot) {
        let context: GateContext = snapshot.context
        status = earlier
        measured = earlier.spent
        let now: Timestamp = context.now.withoutFraction
        status.gpus = leases.filter { $0.endedAt == nil }.reduce(0) { $0 + ($1.size?.gpus ?? 0) }
        guard context.unread(forPodsIn: { $0 == namespace }).isEmpty,
            let watchedSince = context.commitments.existing.podsWatchedSince
        else { return }
        var running: Set<WorkloadID> = []
        let through: Timestamp = max(earlier.through, now + (.zero - Self.lag))
        var (hourly, atStart, unsettled) = (Money.zero, Money.zero, Money.zero)
        let owners = Set(leases.filter(\.isMeasured).map(\.id))
        for (run, amount) in context.runs(apart: owners, in: namespace, since: earlier.through)
        where owners.contains(run.owner) {
            func cost(until end: Timestamp) -> Money {
                amount.hourly.scaled(by: max(0, min(end, run.until ?? end).second - run.from.second), over: 3_600)
            }
            // The stored rate includes the pods that had started within the lag.
            if run.from <= earlier.through + Self.lag { atStart = atStart + amount.hourly }
            if run.from <= now, run.until.map({ $0 > now }) ?? true {
                hourly = hourly + amount.hourly
            } else {
                unsettled = unsettled + cost(until: now) - cost(until: through)
            }
            if run.until.map({ $0 > through }) ?? true { running.insert(run.owner) }
            guard !run.isAssumed else {
                status.assumed = status.assumed + cost(until: through)
                continue
            }
            measured = measured + cost(until: now)
            status.spent = status.spent + cost(until: through)
            let title: String = "\(run.owner.kind.name) \(run.owner.name)"
            if cost(until: through) > .zero {
                status.costs[title] = status.costs[title, default: .zero] + cost(until: through)
            }
        }
        // Pods that were deleted while no controller watched may have run until it did.
        let gap: Int64 = max(0, min(watchedSince, now).second - earlier.through.second)
        status.assumed = status.assumed + max(.zero, earlier.hourly - atStart).scaled(by: gap, over: 3_600)
        // The last controller knew the final seconds of pods that this one may never have seen.
        if watchedSince >= earlier.through + Self.lag { status.assumed = status.assumed + (earlier.unsettled ?? .zero) }
        (status.through, status.hourly, status.unsettled) = (through, hourly, unsettled > .zero ? unsettled : nil)
        self.running = running
        let active = Set(running.map { "\($0.kind.name) \($0.name)" })
        for (title, _) in status.mostExpensive.filter({ !active.contains($0.key) }).dropFirst(GrantStatus.maximumCosts)
        {
            status.costs[title] = nil
        }
    }

    /// Whether the ledger can forget an ended lease of the grant.
    package func hasCounted(_ lease: WorkloadLease) -> Bool {
        !lease.isMeasured
            || (lease.endedAt.map { $0 < status.through } ?? false && running?.contains(lease.id) == false)
    }

    /// Only the clock, measured cost or a revocation stop a grant. Assumed cost never does.
    ///
    /// - Parameter revoker: the approver who has revoked it, if any.
    package mutating func decide(isRevoked: Bool, by revoker: String?, leases: [WorkloadLease], at now: Timestamp) {
        for lease in leases where lease.isForeign == true && lease.from != nil {
            guard status.objects.removeValue(forKey: lease.uid ?? "") != nil else { continue }
            status.takenOver = (status.takenOver + [lease.title]).suffix(GrantStatus.maximumCosts)
        }
        if status.stoppedAt == nil {
            let isExhausted: Bool = status.terms.gpus > 0 && status.terms.budget.map { measured >= $0 } == true
            let isRevoked: Bool = isRevoked || leases.contains { $0.isRevoked == true && $0.endedAt == nil }
            status.endReason = isRevoked ? .revoked : status.until <= now ? .expired : isExhausted ? .exhausted : nil
            if status.endReason != nil { (status.stoppedAt, status.revokedBy) = (now.withoutFraction, revoker) }
            if status.term(at: now).noticeAt <= now { status.noticeAt = status.noticeAt ?? now.withoutFraction }
        }
        let late: [WorkloadLease] = leases.filter {
            $0.overdueAt != nil || ($0.postponedUntil != nil && $0.dueAt == nil && $0.endedAt == nil)
        }
        status.delay = late.first.map {
            "\($0.title): \($0.summary)" + (late.count > 1 ? ", and \(late.count - 1) more are late" : "")
        }
        guard status.stoppedAt != nil, leases.allSatisfy({ $0.endedAt != nil && hasCounted($0) }) else { return }
        (status.endedAt, status.hourly, status.gpus) = (now.withoutFraction, .zero, 0)
        (status.report, status.delay) = (status.reportText, nil)
    }

    /// An idle grant is written less often, although its time moves.
    package func isWorthWriting(over earlier: GrantStatus) -> Bool {
        var rest: GrantStatus = status
        (rest.through, rest.spent, rest.assumed, rest.costs) = (
            earlier.through, earlier.spent, earlier.assumed, earlier.costs
        )
        let isIdle: Bool = status.spent == earlier.spent && status.assumed == earlier.assumed && status.stoppedAt == nil
        return rest != earlier || status.through - earlier.through >= (isIdle ? Self.idleInterval : Self.interval)
    }
}

extension WorkloadLease {
    /// The pods of a workload that a person has taken over, or that existed under the name before, are not the grant's.
    fileprivate var isMeasured: Bool { isForeign != true }
}

extension GrantStatus {
    /// When its workloads end: at its time, or when the money runs out at the present rate.
    package func term(at now: Timestamp) -> LeaseStep.Term {
        let own = LeaseTerm(from: until + (.zero - terms.duration.duration), until: until)
        let notice: Duration = until - own.warning
        if let stoppedAt, endReason != .expired {
            return LeaseStep.Term(until: stoppedAt, noticeAt: stoppedAt, shortestNotice: .zero, cause: endText)
        }
        let rest: Money? = terms.budget.map { max(.zero, $0 - spent) }
        if stoppedAt == nil, let rest, hourly > .zero {
            let seconds = Int64(min(Int128(rest.millionths) * 3_600 / Int128(hourly.millionths), 1 << 31))
            // Only a measurement ends the workloads, so the estimate always lies ahead.
            let end: Timestamp = max(through + .seconds(seconds), now + .seconds(1))
            if end < until {
                return LeaseStep.Term(
                    until: end, noticeAt: end + (.zero - notice), shortestNotice: .zero,
                    cause: "at the present rate, the money of its grant runs out")
            }
        }
        // The agent has known this end since the approval, so a late notice does not move it.
        return LeaseStep.Term(until: until, noticeAt: own.warning, shortestNotice: .zero, cause: "its grant ends")
    }

    fileprivate var mostExpensive: [(key: String, value: Money)] {
        costs.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
    }

    fileprivate var reportText: String {
        var text: String =
            "\(endText): \(NumberText.count(writeCount, "write")) started \(NumberText.count(workloadCount, "workload"))"
        if let budget = terms.budget, terms.gpus > 0 {
            text += ", which cost \(spent.text) of \(budget.text) \(currency ?? "")"
            if assumed > .zero { text += ", and up to \(assumed.text) more that was not measured" }
        }
        let dearest: [String] = mostExpensive.prefix(3).map { "\($0.key) (\($0.value.text))" }
        if !dearest.isEmpty { text += "; most expensive: \(dearest.joined(separator: ", "))" }
        return text + (takenOver.isEmpty ? "" : "; taken over and left running: \(takenOver.inWords)")
    }
}
