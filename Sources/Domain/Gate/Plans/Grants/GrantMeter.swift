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
    /// How long the report of a grant that has nothing left to end waits for the pods and nodes to be read.
    private static let reportPatience: Duration = .seconds(300)

    package private(set) var status: GrantStatus
    /// The workloads that still have pods with GPUs; nil if that is unknown.
    private var running: Set<WorkloadID>?
    /// What the nodes that they have left can still cost.
    private var emptyNodes: [WorkloadID: Money] = [:]
    private var bill: EmptyNodeBill = EmptyNodeBill()
    /// What the agent's workloads that it does not end pay per hour for accelerator nodes.
    private var keptNodes: [WorkloadID: Money] = [:]
    /// Up to now, without assumptions.
    private var measured: Money

    /// Without a snapshot, only the clock or a revocation can stop the grant.
    package init(unmeasured earlier: GrantStatus) { (status, measured) = (earlier, earlier.spent) }

    /// While its pods or their nodes are unread, nothing is measured. A later measurement includes that time.
    ///
    /// - Parameter leases: of the grant, including the ended ones.
    package init(_ earlier: GrantStatus, in namespace: String, leases: [WorkloadLease], _ snapshot: Snapshot) {
        let context: GateContext = snapshot.context
        status = earlier
        measured = earlier.spent
        let now: Timestamp = context.now.withoutFraction
        let room = GrantRoom(of: earlier, in: namespace, leases, context)
        (status.gpus, status.queued) = (
            room.used.gpus - room.leaving.gpus, room.waiting.isEmpty ? nil : room.waiting.count
        )
        guard context.unread(forPodsIn: { $0 == namespace }).isEmpty,
            let watchedSince = context.commitments.existing.podsWatchedSince
        else { return }
        // A creation can fail because another workload has the name, so the count waits until each new one was read.
        let unread: [WorkloadLease] = leases.filter {
            $0.from == nil && $0.endedAt == nil && $0.writer == nil && $0.pendingUntil ?? now > now
        }
        let starts: [Timestamp] = unread.compactMap(\.pendingUntil).map { $0 + (.zero - WorkloadList.writeTime) }
        let through: Timestamp = max(earlier.through, starts.reduce(now + (.zero - Self.lag), min))
        var (present, atStart, unsettled) = (WorkloadAmount.zero, Money.zero, Money.zero)
        var running: Set<WorkloadID> = []
        let owners = Set(leases.filter { $0.isMeasured && !unread.contains($0) }.map(\.id))
        let unleased: Set<WorkloadID> = earlier.unleasedWorkloads.subtracting(owners)
        let costs: PodCosts? = context.costs(apart: owners.union(unleased), in: namespace, since: earlier.through)
        for (run, amount) in costs?.runs ?? [:] where unleased.contains(run.owner) && run.until == nil {
            keptNodes[run.owner] = keptNodes[run.owner, default: .zero] + amount.hourly
        }
        for (run, amount) in costs?.runs ?? [:]
        where owners.contains(run.owner) && (run.part == .gpus || earlier.countsNodes == true) {
            func cost(until end: Timestamp) -> Money {
                amount.hourly.scaled(by: max(0, min(end, run.until ?? end).second - run.from.second), over: 3_600)
            }
            // The stored rate includes the pods that had started within the lag.
            if run.from <= earlier.through + Self.lag { atStart = atStart + amount.hourly }
            if run.isRunning(at: now) {
                present += amount
            } else {
                unsettled = unsettled + cost(until: now) - cost(until: through)
            }
            if run.part == .emptyNode, let until = run.until, until > through {
                emptyNodes[run.owner] =
                    emptyNodes[run.owner, default: .zero] + cost(until: until) - cost(until: through)
            } else if run.until.map({ $0 > through }) ?? true {
                running.insert(run.owner)
            }
            if run.isAssumed {
                status.assumed = status.assumed + cost(until: through)
            } else {
                charge(cost(until: through), to: run.owner, untilNow: cost(until: now))
            }
        }
        for (owner, time, cost) in costs?.startups ?? [] where owners.contains(owner) && earlier.countsNodes == true {
            charge(time <= through ? cost : .zero, to: owner, untilNow: cost)
        }
        if earlier.countsNodes == true { assumeEmptyNodes(of: owners, in: namespace, through: through, costs, context) }
        // A person's autoscaler can add more than was admitted. The pods of an ended workload are about to go.
        if room.used.gpus > 0 { status.gpus = max(status.gpus, Accelerators.gpus(inUnits: present.gpuUnits)) }
        // Pods that were deleted while no controller watched may have run until it did.
        let gap: Int64 = max(0, min(watchedSince, now).second - earlier.through.second)
        status.assumed = status.assumed + max(.zero, earlier.hourly - atStart).scaled(by: gap, over: 3_600)
        // The last controller knew the final seconds of pods that this one may never have seen.
        if watchedSince >= earlier.through + Self.lag { status.assumed = status.assumed + (earlier.unsettled ?? .zero) }
        // The next pass must not take this controller's own amount for that.
        unsettled = watchedSince >= through + Self.lag ? .zero : unsettled + bill.deferred
        (status.through, status.hourly, status.unsettled) = (
            through, present.hourly, unsettled > .zero ? unsettled : nil
        )
        self.running = running
        let active = Set(running.map { "\($0.kind.name) \($0.name)" })
        for (title, _) in status.mostExpensive.filter({ !active.contains($0.key) }).dropFirst(GrantStatus.maximumCosts)
        {
            status.costs[title] = nil
        }
    }

    private mutating func assumeEmptyNodes(
        of owners: Set<WorkloadID>, in namespace: String, through: Timestamp, _ costs: PodCosts?, _ context: GateContext
    ) {
        let runs: [PodCosts.Run: WorkloadAmount] = costs?.runs.filter { owners.contains($0.key.owner) } ?? [:]
        // The lease of a deleted workload can be forgotten before its node has even started.
        let titles: Set<String> = Set(status.objects.values)
        // Another grant can have a later workload of the same name.
        let others: [WorkloadLease] = context.commitments.leases.filter {
            $0.namespace == namespace && $0.endedAt == nil && $0.grant != nil && $0.grant != status.id
        }
        bill = EmptyNodeBill(of: status, through: through, measured: runs, context) { pod in
            pod.namespace == namespace
                && !others.contains { pod.chain.contains($0.id) && $0.from ?? context.now <= pod.until ?? context.now }
                && pod.chain.contains { owners.contains($0) || titles.contains("\($0.kind.name)/\($0.name)") }
        }
        (status.assumed, status.emptyNodes) = (status.assumed + bill.due, bill.nodes)
        (status.usedNodes, status.waitedAt) = (bill.usedNodes, bill.waitedAt)
    }

    private mutating func charge(_ cost: Money, to owner: WorkloadID, untilNow: Money) {
        measured = measured + untilNow
        status.spent = status.spent + cost
        let title: String = "\(owner.kind.name) \(owner.name)"
        if cost > .zero { status.costs[title] = status.costs[title, default: .zero] + cost }
    }

    /// Whether the ledger can forget an ended lease of the grant.
    package func hasCounted(_ lease: WorkloadLease) -> Bool {
        hasCountedPods(of: lease) && (status.endedAt != nil || emptyNodes[lease.id] == nil)
    }

    private func hasCountedPods(of lease: WorkloadLease) -> Bool {
        !lease.isMeasured
            || (lease.endedAt.map { $0 < status.through } ?? false && running?.contains(lease.id) == false)
    }

    /// Only the clock, measured cost or a revocation stop a grant. Assumed cost never does.
    ///
    /// - Parameter revoker: the approver who has revoked it, if any.
    package mutating func decide(isRevoked: Bool, by revoker: String?, leases: [WorkloadLease], at now: Timestamp) {
        for lease in leases where lease.isForeign == true && lease.from != nil {
            if status.objects.removeValue(forKey: lease.uid ?? "") == nil {
                // A task's workload can be taken over before any measurement has found its lease.
                guard lease.writer != nil, !status.takenOver.contains(lease.title),
                    status.takenOver.count < GrantStatus.maximumCosts
                else { continue }
                (status.workloadCount, status.writeCount) = (status.workloadCount + 1, status.writeCount + 1)
            }
            status.takenOver = (status.takenOver + [lease.title]).suffix(GrantStatus.maximumCosts)
        }
        // A workload that a task or an approved write has started is known only by its lease.
        for lease in leases
        where lease.isForeign != true && lease.from != nil && status.objects.count < GrantStatus.maximumObjects {
            guard let uid = lease.uid,
                status.objects.updateValue("\(lease.kind.name)/\(lease.name)", forKey: uid) == nil,
                lease.formerOwner == nil
            else { continue }
            (status.workloadCount, status.writeCount) = (status.workloadCount + 1, status.writeCount + 1)
        }
        if status.stoppedAt == nil {
            let isExhausted: Bool = status.terms.gpus > 0 && status.terms.budget.map { measured >= $0 } == true
            // A halt can end a workload before this status is stored. Only a later approval overrules that.
            let isRevoked: Bool =
                isRevoked
                || leases.contains { $0.isRevoked == true && $0.endedAt.map { $0 > status.approvedAt } ?? true }
            status.endReason = isRevoked ? .revoked : status.until <= now ? .expired : isExhausted ? .exhausted : nil
            if status.endReason != nil { (status.stoppedAt, status.revokedBy) = (now.withoutFraction, revoker) }
            if status.term(at: now).noticeAt <= now { status.noticeAt = status.noticeAt ?? now.withoutFraction }
        }
        let late: [WorkloadLease] = leases.filter {
            $0.overdueAt != nil || ($0.postponedUntil != nil && $0.dueAt == nil && $0.endedAt == nil)
                // A run that a person keeps.
                || ($0.kind == .cronJob && $0.endedAt != nil && $0.message != nil && running?.contains($0.id) == true)
        }
        status.delay = late.first.map {
            "\($0.title): \($0.summary)" + (late.count > 1 ? ", and \(late.count - 1) more are late" : "")
        }
        guard let stop = status.stoppedAt, leases.allSatisfy({ $0.endedAt != nil && hasCountedPods(of: $0) }) else {
            return
        }
        // The report is final, and a new leader does not know yet which nodes stay.
        if !isUnsureOfNodes || now - stop >= Self.reportPatience { end(at: now) }
    }

    private var isUnsureOfNodes: Bool { running == nil && (status.workloadCount > 0 || !status.unleased.isEmpty) }

    private mutating func end(at now: Timestamp) {
        (status.endedAt, status.hourly, status.gpus) = (now.withoutFraction, .zero, 0)
        // An empty node can stay for hours, and the report must not wait for it.
        status.assumed = emptyNodes.values.reduce(status.assumed + bill.deferred + bill.later, +)
        (status.emptyNodes, status.unsettled) = (bill.nodes, nil)
        let kept: [String] = keptNodes.sorted { $0.value > $1.value }.prefix(3).map {
            "\($0.kind.name) \($0.name), which it does not end, keeps an accelerator node for \($1.text) \(status.currency ?? "") per hour"
        }
        var parts: [String] = [status.reportText] + bill.remarks(in: status.currency ?? "") + kept
        if isUnsureOfNodes {
            parts.append("Interlock could not read which nodes stay, so check whether any still cost money")
        }
        (status.report, status.delay) = (parts.joined(separator: "; "), nil)
    }

    /// An idle grant is written less often, although its time moves.
    package func isWorthWriting(over earlier: GrantStatus) -> Bool {
        var rest: GrantStatus = status
        (rest.through, rest.spent, rest.assumed, rest.costs) = (
            earlier.through, earlier.spent, earlier.assumed, earlier.costs
        )
        if earlier.waitedAt != nil, rest.waitedAt != nil { rest.waitedAt = earlier.waitedAt }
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
        let own = LeaseTerm(from: approvedAt, until: until)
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
                var term = LeaseStep.Term(
                    until: end, noticeAt: end + (.zero - notice), shortestNotice: .zero,
                    cause: "at the present rate, the money of its grant runs out")
                term.isEstimate = true
                return term
            }
        }
        // The agent has known this end since the approval, so a late notice does not move it.
        return LeaseStep.Term(until: until, noticeAt: own.warning, shortestNotice: .zero, cause: "its grant ends")
    }

    fileprivate var approvedAt: Timestamp { until + (.zero - terms.duration.duration) }

    fileprivate var unleasedWorkloads: Set<WorkloadID> {
        Set(
            unleased.compactMap { objects[$0]?.split(separator: "/") }.compactMap { parts in
                TargetKind.grantable.first { $0.name[...] == parts.first }.map {
                    WorkloadID($0, String(parts.last ?? ""))
                }
            })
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
