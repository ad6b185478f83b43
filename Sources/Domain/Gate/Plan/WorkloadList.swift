import InterlockAPI
import JSON
import KubeCore

/// The workloads that agents have scaled up, and the recent increases and operations, as listed in their ledger. This
/// is a pure value type. See `docs/decisions/0023`.
public struct WorkloadList: Sendable, Hashable {
    public private(set) var entries: [CountedWorkload]
    package private(set) var increases: [RecentIncrease] = []
    package private(set) var operations: [RecentOperation] = []

    public init(_ entries: [CountedWorkload]) { self.entries = entries }

    package init(_ ledger: SpendLedgerStatus) {
        (entries, increases, operations) = (ledger.workloads, ledger.increases, ledger.operations)
    }

    package init(_ commitments: Commitments) {
        (entries, increases, operations) = (commitments.workloads, commitments.increases, commitments.operations)
    }

    /// How long the API server can take to store a write after its admission. It gives up after 34 seconds.
    package static let writeTime: Duration = .seconds(45)

    /// What one admission has added to the list.
    package struct Hold: Sendable {
        fileprivate var operations: [History.Step] = []
        fileprivate var increases: [History.Step] = []
        fileprivate var entries: [(before: CountedWorkload?, held: CountedWorkload)] = []

        package init() {}

        package var isEmpty: Bool { operations.isEmpty && increases.isEmpty && entries.isEmpty }
        package var addsWorkload: Bool { entries.contains { $0.before == nil } }
    }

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
        request.changes.contains {
            $0.kind == .gpuNodePool
                ? policies.mayReadCost
                : [.node, .horizontalPodAutoscaler].contains($0.kind) || policies.workloadKinds.mayRunPods($0.kind)
        }
    }

    /// Counts the workloads of a request that is being admitted, each with the larger of its two sizes, and its increases.
    ///
    /// - Parameter jobs: the names of the Jobs, by their changes.
    @discardableResult
    package mutating func admit(
        _ request: ChangeRequest, isApproved: Bool, jobs: [String: String], in context: GateContext
    ) -> Hold {
        var hold = Hold()
        guard Self.mayRecord(request, under: context.policies) else { return hold }
        let input = GateInput(request, in: context)
        hold.increases = increases.history.recordIncreases(of: input, isApproved: isApproved, jobs: jobs)
        let isAudited = context.policies.audits(request)
        // Rate limits are also counted in Audit mode, so that the verdicts match those of the enforced policy.
        let judged = isAudited ? GateInput(request, in: context.with(context.policies.enforcingAll)) : input
        hold.operations = judged.changes.flatMap { $0.routine?.records ?? [] }
        operations.history.record(hold.operations, isApproved: isApproved, keeping: RoutineReview.window)
        // No rule stops an audited write when the list is full.
        if isAudited, entries.count(where: { $0.endedAt == nil }) >= CountedWorkload.maximumKept { return hold }
        let changed = input.workloads.changed
        // A Job uses capacity on its pool even if it adds no cost.
        guard changed.contains(where: \.grows) else { return hold }
        let now = context.now.withoutFraction
        for workload in changed where !workload.most.after.isUncountable {
            // A workload that the request scales down freed the budget for its other changes, so it is tracked from now
            // on too.
            guard
                workload.grows
                    || (workload.counted == nil && workload.most.before.gpusOutside > 0 && !workload.isRestored)
            else { continue }
            var entry = CountedWorkload(workload.change, in: request.namespace)
            entry.name = jobs[workload.change.name] ?? entry.name
            entry.set(workload.grows ? workload.most.after : workload.most.before)
            entry.setMinimum(workload.grows ? workload.least.after : workload.least.before)
            entry.scaler = workload.scaler ?? workload.counted?.scaler
            entry.running = workload.counted?.running ?? .zero
            entry.from = now
            if workload.grows { entry.raise(workload, by: request, isApproved: isApproved, at: now) }
            if request.isWriteWithoutTask { entry.reserve(until: now + Self.writeTime) }
            // If two writes race for one object, either can win, so the larger size is reserved.
            if let other = workload.counted, other.isReserved(at: now),
                other.gpus > entry.gpus || other.hourly > entry.hourly
            {
                (entry.gpus, entry.hourly) = (max(other.gpus, entry.gpus), max(other.hourly, entry.hourly))
                entry.reservedUntil = entry.reservedUntil ?? other.reservedUntil
            }
            replace(workload.counted, by: entry, at: now)
            hold.entries.append((workload.counted, entry))
        }
        return hold
    }

    /// Takes back what the admission of a write added, because the API server did not store the write.
    package mutating func release(_ hold: Hold, at now: Timestamp) {
        operations.history.release(hold.operations)
        increases.history.release(hold.increases)
        for (before, held) in hold.entries {
            // An entry that a later write has replaced is that write's.
            let current = entries.first {
                $0.endedAt == nil && $0.title == held.title && $0.reservedUntil == held.reservedUntil
                    && $0.unapproved == held.unapproved && $0.gpus == held.gpus
            }
            if let current { replace(current, by: before, at: now.withoutFraction) }
        }
    }

    /// Updates an entry from the workload's current state. Does nothing if the entry has changed since it was read.
    public mutating func follow(_ entry: CountedWorkload, _ reading: Reading, in context: GateContext) {
        let live = reading.live
        guard entries.contains(entry) else { return }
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
            let pool = entry.kind == .job ? entry.pool?.split(separator: "/").last.map(String.init) : nil
            let key = pool.map { ObjectKey(namespace: entry.namespace, name: $0) }
            return WorkloadSize(of: shape, bound, in: entry.namespace, on: key, pools, prices: context.prices)
        }
        let most = size(.most)
        let isStored = live != nil && most.gpusOutside >= entry.gpus && most.hourly >= entry.hourly
        let isReserved = entry.isReserved(at: now) && !isStored
        let keepsAdmittedSize = reading.mayStillBeWritten || isReserved
        guard keepsAdmittedSize || most.isUnbound else { return replace(entry, by: nil, at: now) }
        var next = entry
        if !isReserved { next.reservedUntil = nil }
        next.labels = live?.labels ?? entry.labels
        if !keepsAdmittedSize {
            next.set(most)
            next.setMinimum(size(.least))
            next.until = nil
        }
        if let deadline = shape?.deadline, !keepsAdmittedSize || entry.kind == .job {
            next.until = (reading.startedAt ?? now) + deadline.duration
        }
        // If the price is missing, the last known cost continues to apply.
        if most.problem == nil { next.running = size(.current).hourly } else { next.hourly = entry.hourly }
        replace(entry, by: next, at: now)
    }

    /// Removes the ended entries that every ledger has counted, and the oldest beyond the most that are kept.
    public mutating func forget(endedBefore time: Timestamp) {
        entries.removeAll { $0.endedAt.map { $0 <= time } ?? false }
        let surplus = entries.indices.filter { entries[$0].endedAt != nil }.dropLast(CountedWorkload.maximumKept)
        for index in surplus.reversed() { entries.remove(at: index) }
    }

    /// Replaces an entry. If its cost or owner changes, the spend so far is preserved in an ended entry.
    private mutating func replace(_ old: CountedWorkload?, by new: CountedWorkload?, at now: Timestamp) {
        var new = new
        guard let old, let index = entries.firstIndex(of: old) else { return entries += [new].compactMap(\.self) }
        let isSame = new.map { $0.running == old.running && $0.agent == old.agent && $0.task == old.task } ?? false
        new?.from = isSame ? old.from : now
        entries.replaceSubrange(index...index, with: [new].compactMap(\.self))
        guard !isSame, old.running > .zero else { return }
        var ended = old
        ended.endedAt = now
        ended.unapproved = []
        entries.append(ended)
    }
}

extension WorkloadChange {
    /// Whether it needs more outside of pools, or more room on a pool that its pods are not bound to.
    fileprivate var grows: Bool { raises || (most.after.isUnbound && most.after.gpusOnPool > most.before.gpusOnPool) }
}

extension CountedWorkload {
    /// Reserves the size until `end`, because a direct write has no task to keep it reserved.
    fileprivate mutating func reserve(until end: Timestamp) {
        (task, taskUID, change, reservedUntil) = (nil, nil, nil, end)
    }

    fileprivate func isReserved(at now: Timestamp) -> Bool { reservedUntil.map { $0 > now } ?? false }

    fileprivate mutating func setMinimum(_ size: WorkloadSize) { minHourly = size.hourly < hourly ? size.hourly : nil }

    fileprivate mutating func raise(
        _ workload: WorkloadChange, by request: ChangeRequest, isApproved: Bool, at now: Timestamp
    ) {
        agent = request.agent?.name
        task = request.taskName
        taskUID = request.uid
        change = workload.change.stepName
        until = workload.duration.map { now + $0.duration }
        guard workload.change.operation != .run else { return }
        unapproved = workload.counted?.unapproved ?? []
        unapproved.history.record([workload.step(at: now)], isApproved: isApproved)
    }

    /// What it has cost, and will cost if nothing changes. Its account has the kind and the name in place of a pool.
    public var usage: PoolUsage {
        // All Jobs share one key. Each Job has a unique name and would otherwise get its own account and metric series.
        let key = ObjectKey(namespace: namespace, name: "\(kind.rawValue)/\(kind == .job ? "*" : name)")
        let nodes = from.map {
            NodeCostInterval(name: name, hourly: running, from: $0, until: endedAt ?? until, agent: agent, task: task)
        }
        return PoolUsage(key: key, nodes: [nodes].compactMap(\.self))
    }
}
