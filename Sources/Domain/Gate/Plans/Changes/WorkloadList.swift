import InterlockAPI
import JSON
import KubeCore

/// The workloads that agents have scaled up, and the recent increases and operations, as listed in their ledger. This
/// is a pure value type. See `docs/contributing/decisions/0023`.
public struct WorkloadList: Sendable, Hashable {
    public internal(set) var entries: [CountedWorkload]
    package internal(set) var increases: [RecentIncrease] = []
    package internal(set) var operations: [RecentOperation] = []
    package var leases: [WorkloadLease] = []
    package private(set) var grants: [GrantPeriod] = []

    public init(_ entries: [CountedWorkload]) { self.entries = entries }

    package init(_ ledger: SpendLedgerStatus) {
        (entries, increases, operations) = (ledger.workloads, ledger.increases, ledger.operations)
        (leases, grants) = (ledger.leases, ledger.grants)
    }

    package init(_ commitments: Commitments) {
        (entries, increases, operations) = (commitments.workloads, commitments.increases, commitments.operations)
        leases = commitments.leases
    }

    /// How long the API server can take to store a write after its admission. It gives up after 34 seconds.
    package static let writeTime: Duration = .seconds(45)

    /// What was found out about a counted workload.
    public struct Reading: Sendable {
        /// The workload, unchanged; nil if it does not exist.
        let live: TargetChange?
        /// Of a Job.
        let startedAt: Timestamp?
        /// Whether a task may still give it the admitted size.
        let mayStillBeWritten: Bool

        public init(live: TargetChange?, startedAt: Timestamp? = nil, mayStillBeWritten: Bool) {
            self.live = live
            self.startedAt = startedAt
            self.mayStillBeWritten = mayStillBeWritten
        }
    }

    /// False if the admission of a request leaves the list as it is.
    package static func mayRecord(_ request: ChangeRequest, under policies: PolicySet) -> Bool {
        // Rates and the action Revert can apply to any kind.
        let rated = policies.policies.lazy.flatMap(\.allowances.entries).filter {
            $0.isWritten && ($0.allowance.maxPerHour != nil || $0.allowance.actions.contains(.revert))
        }
        return request.changes.contains { change in rated.contains { $0.applies(to: change.kind) } }
            || request.changes.contains {
                $0.kind == .gpuNodePool
                    ? policies.mayReadCost
                    : [.node, .horizontalPodAutoscaler, .grant, .claim].contains($0.kind)
                        || policies.workloadKinds.mayRunPods($0.kind)
            }
    }

    /// For checks of files, which have no snapshot of a cluster.
    @discardableResult
    package mutating func admit(
        _ request: ChangeRequest, isApproved: Bool, jobs: [String: String], in context: GateContext
    ) -> Hold {
        guard Self.mayRecord(request, under: context.policies) else { return Hold() }
        return admit(GateInput(request, in: context), isApproved: isApproved, jobs: jobs)
    }

    /// Counts the workloads of a request that is being admitted, each with the larger of its two sizes, and its increases.
    ///
    /// - Parameter jobs: the names of the Jobs, by their changes.
    @discardableResult
    package mutating func admit(_ input: GateInput, isApproved: Bool, jobs: [String: String]) -> Hold {
        guard Self.mayRecord(input.request, under: input.context.policies) else { return Hold() }
        var hold: Hold = count(input, isApproved: isApproved, jobs: jobs)
        grants.admit(input, isApproved: isApproved)
        // The lease of an approved write starts when its requester makes it.
        guard input.request.isWriteWithoutTask || input.request.changes.allSatisfy({ $0.direct == nil }) else {
            return hold
        }
        hold.entries += admitLeases(input, names: jobs)
        return hold
    }

    private mutating func count(_ input: GateInput, isApproved: Bool, jobs: [String: String]) -> Hold {
        let request: ChangeRequest = input.request
        let context: GateContext = input.context
        var hold = Hold()
        let isAudited = context.policies.audits(request)
        // A grant has its own limits. Its writes neither add to the requester's sums, nor reset them as an approval does.
        if request.grant == nil {
            hold.increases = increases.history.recordIncreases(of: input, isApproved: isApproved, jobs: jobs)
            if !isApproved { hold.increases += increases.history.recordTotal(of: input) }
        }
        if input.asked.grant == nil {
            // Rate limits are also counted in Audit mode, so that the verdicts match those of the enforced policy.
            let judged = isAudited ? input.enforcingAll : input
            hold.operations = judged.changes.flatMap { $0.allowances.records }
            operations.history.record(hold.operations, isApproved: isApproved, keeping: AllowanceReview.window)
            // An agent can also stop what it has started with an approval.
            if isApproved { operations.history.record(hold.operations.filter(\.isOwnCreation)) }
        }
        operations.history.record(input.syncedSizes, keeping: AllowanceReview.window)
        // No rule stops an audited write when the list is full.
        if isAudited, entries.count(where: { $0.endedAt == nil }) >= CountedWorkload.maximumKept { return hold }
        let changed = input.workloads.changed.filter { !request.defers($0.change) }
        for workload in changed where workload.isOrphaning { passOn(workload.counted, in: context) }
        for workload in changed where request.agent != nil && !workload.grows {
            noteLowering(of: workload, in: request.namespace)
        }
        for workload in changed where !workload.grows { stopAwaitingWrite(before: workload, in: request) }
        // A Job uses capacity on its pool even if it adds no cost.
        guard changed.contains(where: \.grows) else { return hold }
        let now = context.now.withoutFraction
        for workload in changed where workload.grows && !workload.most.after.isUncountable {
            var entry = CountedWorkload(workload.change, in: request.namespace)
            entry.name = jobs[workload.change.name] ?? entry.name
            entry.set(workload.most.after)
            entry.setMinimum(workload.least.after)
            entry.scaler = workload.scaler ?? workload.counted?.scaler
            // An object that was created empty or suspended got no entry then.
            let isFirst = workload.most.before.gpus == 0 && workload.most.before.hourly == .zero
            entry.isCreated = isFirst ? true : workload.counted?.isCreated
            entry.isWaiting = workload.isWaiting ? true : nil
            entry.from = now
            entry.uid = workload.change.targetUID ?? workload.change.state.newUID
            entry.raise(workload, by: request, isApproved: isApproved || request.grant != nil, at: now)
            entry.note(ownReplicas: workload.ownReplicas, after: workload.change)
            entry.ending = workload.ending(context.policies.workloadKinds, at: now)
            entry.addShare(of: workload)
            entry.hasLargerPods = workload.outgrows(entry.ending, context.policies.workloadKinds) ? true : nil
            if request.isWriteWithoutTask { entry.reserve(until: now + Self.writeTime, under: request.grant) }
            // If two writes race for one object, either can win, so the larger size is reserved.
            if let other = workload.counted, other.isReserved(at: now),
                other.gpus > entry.gpus || other.hourly > entry.hourly
            {
                (entry.gpus, entry.hourly) = (max(other.gpus, entry.gpus), max(other.hourly, entry.hourly))
                entry.reservedUntil = entry.reservedUntil ?? other.reservedUntil
            }
            replace(workload.counted, by: entry, at: now)
            hold.entries.append(Hold.Entry(before: workload.counted, held: entry))
        }
        return hold
    }

    /// A change that starts from the reserved size proves that the write of that size was stored. A later reading could not tell,
    /// because the change takes it away again.
    private mutating func stopAwaitingWrite(before workload: WorkloadChange, in request: ChangeRequest) {
        let stored: WorkloadAmount = WorkloadAmount(workload.most.before)
        for (index, entry) in entries.enumerated()
        where entry.isTarget(of: workload.change, in: request) && entry.uid == workload.change.targetUID
            && entry.amount.beyond(stored) == .zero && entry.gpusOnPool ?? 0 <= workload.most.before.gpusOnPool
        {
            entries[index].reservedUntil = nil
        }
    }

    /// Makes the payer of a workload pay for its dependents, which are about to lose their owner.
    private mutating func passOn(_ entry: CountedWorkload?, in context: GateContext) {
        guard let entry, let workloads = context.commitments.existing[entry.namespace]?.workloads else { return }
        let known = Set(entries.filter { $0.endedAt == nil && $0.namespace == entry.namespace }.map(\.id))
        let room = max(0, CountedWorkload.maximumKept - entries.count { $0.endedAt == nil })
        for id in workloads.dependents(of: entry.id).filter({ !known.contains($0) }).prefix(room) {
            var heir = CountedWorkload()
            heir.namespace = entry.namespace
            heir.kind = id.kind
            heir.name = id.name
            heir.apiVersion = context.apiVersion(ofDependent: id.kind)
            heir.ending =
                entry.ending?.isCreated == true && entry.id.includes(named: id.name)
                ? WorkloadEnding(stopping: id.kind) : nil
            (heir.agent, heir.user, heir.formerOwner) = (entry.agent, entry.user, entry.name)
            heir.shares = heir.ending == nil ? [] : Array(entry.shares.prefix(1))
            heir.task = entry.task
            heir.from = entry.from
            entries.append(heir.observed)
        }
    }

    /// Notes that another attempt at a creation, which has its own UID, takes the place of an earlier one.
    package mutating func moveCreation(from old: String, to new: String, at now: Timestamp) {
        leases.moveCreation(from: old, to: new, at: now)
        operations.history.moveCreation(from: old, to: new)
        for index in entries.indices where entries[index].uid == old { entries[index].uid = new }
    }

    /// Ends the reservations that their workloads show by now, and the entries of workloads that are gone.
    package mutating func settle(in namespace: String?, _ snapshot: Snapshot) {
        let context: GateContext = snapshot.context
        let open = entries.filter { $0.endedAt == nil && (namespace == nil || $0.namespace == namespace) }
        for entries in Dictionary(grouping: open, by: { [$0.namespace, $0.kind.rawValue] }).values {
            guard let workloads = context.workloads(of: entries[0].kind, in: entries[0].namespace) else { continue }
            for entry in entries {
                let seen = workloads[entry.id]
                if entry.isObserved == true {
                    if seen == nil { replace(entry, by: nil, at: context.now.withoutFraction) }
                } else if entry.isShown(by: seen),
                    // An existing workload can have this estimate before the change, and pods that cost less.
                    entry.isCreated == true || entry.amount.beyond(seen?.whole ?? .zero) == .zero,
                    entry.gpus > 0 || entry.hourly > .zero
                {
                    replace(entry, by: entry.observed, at: context.now.withoutFraction)
                }
            }
        }
    }

    /// Updates a reservation that its workload does not show, from a reading of that workload. Does nothing if the entry
    /// has changed since it was read, or if its pods or nodes are unread.
    public mutating func follow(_ entry: CountedWorkload, _ reading: Reading, in context: GateContext) {
        let live = reading.live
        if entry.isObserved == true, !entry.shares.isEmpty {
            if let live { followShares(of: entry, spec: live.after, at: context.now) }
            return
        }
        guard entries.contains(entry), let workloads = context.workloads(of: entry.kind, in: entry.namespace) else {
            return
        }
        let now = context.now.withoutFraction
        var pools = PoolRoom(context.commitments)
        for other in entries where other.endedAt == nil && other != entry {
            pools.take(other.gpusOnPool ?? 0, of: other.pool)
        }
        let shape = live.flatMap { live in
            context.policies.workloadKinds.shapes(of: live).after?
                .scaled(least: live.state.minReplicasAfter, most: live.mostReplicas)
        }
        func size(_ bound: WorkloadShape.Bound) -> WorkloadSize {
            WorkloadSize(of: shape, bound, in: entry.namespace, on: entry.namedPool, pools, prices: context.prices)
        }
        let most = size(.most)
        let isStored = live != nil && most.gpusOutside >= entry.gpus && most.hourly >= entry.hourly
        // A Job that has finished before this reading never shows its size, and no write starts it again.
        let object: JSONValue = ["status": live?.state.status ?? [:]]
        let hasFinished: Bool = live?.targetUID == entry.uid && object.hasFinishedForGood(as: entry.kind)
        let isReserved = entry.isReserved(at: now) && !isStored && !hasFinished
        let keepsAdmittedSize = reading.mayStillBeWritten || isReserved
        let seen = workloads[entry.id]
        guard keepsAdmittedSize || most.isUnbound || seen?.hasPods == true else {
            return replace(entry, by: nil, at: now)
        }
        var next = entry
        if !isReserved { next.reservedUntil = nil }
        next.labels = live?.labels ?? entry.labels
        if !keepsAdmittedSize {
            next.set(most)
            next.setMinimum(size(.least))
            next.isWaiting = shape?.isWaiting == true ? true : nil
            next.until = nil
        }
        if let deadline = shape?.deadline, !keepsAdmittedSize || entry.kind == .job {
            next.until = (reading.startedAt ?? now) + deadline.duration
        }
        // If the price is missing, the last known cost continues to apply.
        if most.problem != nil { next.hourly = entry.hourly }
        let isShown = !keepsAdmittedSize && (next.isShown(by: seen) || !most.isUnbound)
        replace(entry, by: isShown ? next.observed : next, at: now)
    }

    package mutating func follow(_ entry: CountedWorkload, _ reading: Reading, in snapshot: Snapshot) {
        follow(entry, reading, in: snapshot.context)
    }

    /// Removes the ended entries that every ledger has counted, and the oldest beyond the most that are kept.
    public mutating func forget(endedBefore time: Timestamp) {
        entries.removeAll { $0.endedAt.map { $0 <= time } ?? false }
        let surplus = entries.indices.filter { entries[$0].endedAt != nil }.dropLast(CountedWorkload.maximumKept)
        for index in surplus.reversed() { entries.remove(at: index) }
    }

    /// Replaces an entry. If its payer changes, an ended entry keeps the earlier one for the ledgers to charge.
    mutating func replace(
        _ old: CountedWorkload?, by new: CountedWorkload?, at now: Timestamp, keepingPayer: Bool = true
    ) {
        var new = new
        guard let old, let index = entries.firstIndex(of: old) else { return entries += [new].compactMap(\.self) }
        let isSame = new.map { $0.agent == old.agent && $0.task == old.task } ?? false
        new?.from = isSame ? old.from : now
        entries.replaceSubrange(index...index, with: [new].compactMap(\.self))
        guard !isSame, keepingPayer else { return }
        var ended = old
        ended.endedAt = now
        ended.unapproved = []
        entries.append(ended)
    }
}

extension JSONValue {
    /// Whether it is a Job or a pod that has succeeded or failed. Unlike the kinds of operators, these never run again.
    package func hasFinishedForGood(as kind: TargetKind) -> Bool {
        kind == .job ? isFinishedJob : kind == .pod && PodView(self).isFinished
    }
}

extension WorkloadChange {
    /// Whether it needs more outside of pools, or more room on a pool that its pods are not bound to.
    fileprivate var grows: Bool { raises || (most.after.isUnbound && most.after.gpusOnPool > most.before.gpusOnPool) }
}

extension CountedWorkload {
    /// Reserves the size until `end`, because a direct write has no task to keep it reserved.
    fileprivate mutating func reserve(until end: Timestamp, under grant: ActiveGrant?) {
        (task, taskUID, change, reservedUntil) = (grant?.task, nil, nil, end)
    }

    fileprivate func isShown(by seen: NamespaceSums.Workload?) -> Bool {
        // A pod that exists has its final size, and can be cheaper than its estimate.
        shown(by: seen).map { kind == .pod || amount.beyond($0) == .zero } ?? false
    }

    /// The same entry without its reservation.
    fileprivate var observed: CountedWorkload {
        var entry = self
        entry.isObserved = true
        entry.reservedUntil = nil
        entry.running = .zero
        return entry
    }

    fileprivate func isReserved(at now: Timestamp) -> Bool { reservedUntil.map { $0 > now } ?? false }

    fileprivate mutating func setMinimum(_ size: WorkloadSize) { minHourly = size.hourly < hourly ? size.hourly : nil }

    fileprivate mutating func raise(
        _ workload: WorkloadChange, by request: ChangeRequest, isApproved: Bool, at now: Timestamp
    ) {
        // Starting a queued workload carries out the request of whoever queued it.
        agent = (workload.isLeavingQueue ? workload.counted?.agent : nil) ?? request.agent?.name
        user = (workload.isLeavingQueue ? workload.counted?.user : nil) ?? request.requester
        task = request.taskName
        taskUID = request.uid
        change = workload.change.stepName
        let lease: DurationString? = workload.lastingShare == 0 ? workload.lease?.length : nil
        until = [workload.duration, lease].compactMap(\.self).min().map { now + $0.duration }
        guard workload.change.operation != .run else { return }
        unapproved = workload.counted?.unapproved ?? []
        unapproved.history.record([workload.step(at: now)], isApproved: isApproved)
    }
}
