import InterlockAPI
import JSON
import KubeCore

/// The leases of workloads, as listed in their ledger.
extension [WorkloadLease] {
    /// How long after its admission a task may take to write a workload.
    private static let taskTime: Duration = .seconds(86_400)

    private static let mostEnded: Int = 200

    /// Adds or renews the leases of a request whose changes are about to be written.
    ///
    /// - Parameter names: of the objects that the request creates, by their changes.
    mutating func admit(_ input: GateInput, names: [String: String]) {
        let (request, now) = (input.request, input.context.now.withoutFraction)
        for decoded in input.changes where !request.defers(decoded.change) {
            let change: TargetChange = decoded.change
            guard change.through == nil else {
                if let place = firstIndex(where: { $0.grant != nil && $0.isAbout(change, in: request.namespace) }) {
                    self[place].grow(to: decoded, input)
                    if request.changes.allSatisfy({ $0.direct == nil }), self[place].from != nil {
                        self[place].writer = input.asked.taskName
                    }
                }
                continue
            }
            self += input.context.leases(inheritedThrough: change, in: request.namespace)
            let pendingUntil: Timestamp = now + (change.direct == nil ? Self.taskTime : WorkloadList.writeTime)
            for index in indices
            where self[index].isFollowed && self[index].hasTarget(of: change, in: request.namespace) {
                self[index].note(change, under: request.grant, at: now)
            }
            guard let planned = change.state.lease else { continue }
            let new = WorkloadLease(of: change, named: names[change.name], in: request)
            let place: Int? = firstIndex {
                $0.policy == nil
                    && ($0.isAbout(change, in: request.namespace) || $0.isRepeated(by: new, of: input.asked.taskName))
            }
            var lease: WorkloadLease =
                place.map { self[$0] } ?? new
            if place == nil || lease.ending.patch != planned.ending.patch {
                lease.ending = planned.ending
                lease.ending.note(change.after, at: now, isFirst: true)
                if change.before != nil { lease.ending.note(change.before, at: now) }
            }
            if planned.start != .continued {
                if lease.ending.suspends, change.isResumption { lease.isResumed = true }
                if lease.dueAt != nil || lease.postponedUntil != nil { lease.withdrawEnd() }
            }
            let hasNothingYet: Bool =
                change.targetUID != nil && change.before != nil && (place == nil || lease.isUnwritten == true)
                && lease.ending.remainder(for: change.before) == nil
            let isOwnStep: Bool = change.direct == nil && !change.state.isWrittenAtOnce && !change.state.isGranted
            lease.isUnwritten = hasNothingYet && isOwnStep ? true : nil
            lease.pendingUntil = pendingUntil
            lease.version = change.replacesVersion ? change.state.resourceVersion : nil
            lease.lastingShare = decoded.workload?.lastingShare
            if let grant = request.grant, change.state.isGranted {
                (lease.task, lease.endsWithTask, lease.grant) = (grant.task, true, grant.status.id)
                lease.writer = change.direct == nil ? input.asked.taskName : nil
                if change.direct == nil { lease.pendingUntil = now + Grant.longest.duration }
                if planned.isShortened { lease.duration = planned.length }
                if planned.isShortened || lease.duration == nil { lease.until = now + planned.length.duration }
                lease.grow(to: decoded, input)
                lease.isQueued = decoded.waitsInQueue ? true : nil
                if !decoded.waitsInQueue { lease.release() }
            } else if planned.start != .continued {
                lease.duration = planned.length
                (lease.grant, lease.size, lease.noticeAt, lease.message) = (nil, nil, nil, nil)
                lease.task = change.direct == nil ? request.taskName : nil
                lease.endsWithTask = change.direct == nil && request.task?[path: "spec", "lease"] != nil ? true : nil
                // A direct write can come an hour after its approval, so the time of a new lease starts when it is seen.
                lease.until = change.direct == nil || place != nil ? now + planned.length.duration : nil
            }
            if let place { self[place] = lease } else { append(lease) }
        }
        if let grant = request.grant {
            self = GrantRoom(of: grant.status, in: request.namespace, self, input.context).withHolds
        }
    }

    /// Whether a lease of these changes waits for the write of this task.
    package func areUnwritten(_ changes: [TargetChange], by task: ObjectKey) -> Bool {
        contains { $0.isUnwritten(changes, by: task) }
    }

    /// Stored before the write, because neither the task nor its status may be there afterward.
    package mutating func noteWrite(of changes: [TargetChange], by task: ObjectKey) {
        for index in indices where self[index].isUnwritten(changes, by: task) { self[index].isUnwritten = nil }
    }

    /// The lease keeps the earlier UIDs, so that it finds its workload even if the leader changes before the outcome is known.
    mutating func moveCreation(from old: String, to new: String, at now: Timestamp) {
        // Attempts that were judged at the same time have a lease each.
        guard !contains(where: { $0.uid == new }),
            let index = firstIndex(where: { $0.isWaiting(forUID: old) })
        else { return }
        self[index].earlierUIDs = (self[index].earlierUIDs + [self[index].uid ?? old]).filter { $0 != new }
            .suffix(WorkloadLease.maximumEarlierUIDs)
        self[index].uid = new
        self[index].pendingUntil = now.withoutFraction + WorkloadList.writeTime
    }

    /// Removes ended entries. That of a grant stays until the grant has counted its pods.
    package mutating func forget(at now: Timestamp, isCounted: (WorkloadLease) -> Bool) {
        removeAll { lease in
            guard let ended = lease.endedAt, !lease.isFollowed else { return false }
            return (lease.message == nil || now - ended > .seconds(3_600)) && isCounted(lease)
        }
        guard count(where: { $0.endedAt != nil }) > Self.mostEnded else { return }
        // Each write of an agent pays for the size of the ledger. Nothing but a queue resumes a Job, so those go before others.
        func rank(_ index: Int) -> (Int, Int) {
            (!self[index].isFollowed ? 0 : self[index].kind == .job ? 1 : 2, index)
        }
        let ended: [Int] = indices.filter { self[$0].endedAt != nil && isCounted(self[$0]) }.sorted {
            rank($0) < rank($1)
        }
        for index in ended.dropLast(Self.mostEnded).sorted(by: >) { remove(at: index) }
    }
}

extension WorkloadLease {
    fileprivate init(of change: TargetChange, named created: String?, in request: ChangeRequest) {
        self.init()
        namespace = request.namespace
        kind = change.kind
        apiVersion = change.apiVersion ?? "v1"
        name = created ?? change.target
        uid = change.targetUID ?? change.state.newUID
        agent = request.agent?.name ?? request.task?[path: "spec", "agent"]?.stringValue
        user = request.requester
    }

    /// Whether its workload has not been seen yet, and an attempt to create it had this UID.
    func isWaiting(forUID attempt: String) -> Bool {
        from == nil && endedAt == nil && (uid == attempt || earlierUIDs.contains(attempt))
    }

    fileprivate func isUnwritten(_ changes: [TargetChange], by writer: ObjectKey) -> Bool {
        isUnwritten == true && task == writer.name && changes.contains { isAbout($0, in: writer.namespace) }
    }

    /// Whether the same creation is admitted again, as after a conflict or an edit of its task.
    fileprivate func isRepeated(by new: WorkloadLease, of task: String?) -> Bool {
        endedAt == nil && id == new.id && namespace == new.namespace
            && (new.uid == nil ? writer != nil && writer == task : uid == new.uid)
    }

    /// The write may be lost, so only a reading of the workload lowers its size.
    fileprivate mutating func grow(to change: DecodedChange, _ input: GateInput) {
        if let spec = LeasedSize(of: change, input.context.policies.workloadKinds) {
            var peak: LeasedSize = change.peak(at: spec, after: size).combined(with: size, by: max)
            peak.oldPodMilliGPUs = peak.oldPodMilliGPUs ?? size?.oldPodMilliGPUs
            size = peak
        }
        if let workload = change.workload, workload.mayGrow { nodes = workload.most.after.leasedNodes }
    }

    /// Notes an admitted change of the workload, so that it counts neither as a takeover nor as a return.
    fileprivate mutating func note(_ change: TargetChange, under active: ActiveGrant?, at now: Timestamp) {
        if change.operation != .delete { ending.note(change.after, at: now) }
        // It exists, so from now on its absence means that it is gone, and not that it has yet to come.
        if ending.isCreated == true, uid != nil { from = from ?? now }
        // The lease stays until the autoscaler has acted on its lower limits, because deleting it before would keep the replicas.
        if kind == .horizontalPodAutoscaler, endedAt == nil, ending.remainder(for: change.before) != nil,
            change.after != nil, ending.remainder(for: change.after) == nil
        {
            (pendingUntil, version) = (now + WorkloadList.writeTime, nil)
        }
        guard ending.isRaised(by: change) else { return }
        guard endedAt != nil else {
            if change.replacesVersion {
                (pendingUntil, version) = (now + WorkloadList.writeTime, change.state.resourceVersion)
            }
            return
        }
        stoppedAt = nil
        if ending.suspends, change.state.lease == nil { isResumed = true }
        if active?.status.id != grant { grant = nil }
    }

    /// The end of a workload under an exhausted budget; nil if no agent has added anything that can be taken back.
    package init?(ending entry: CountedWorkload, forBudgetOf policy: String, at now: Timestamp) {
        guard entry.ending != nil, entry.endedAt == nil, entry.agent != nil else { return nil }
        self.init(entry)
        self.policy = policy
        from = now
        confirmedAt = now
        until = now + Self.fullNotice
    }

    /// Whether it is the lease of that workload, or of its autoscaler.
    func isOn(_ entry: CountedWorkload) -> Bool {
        entry.isScaled(by: self)
            || (entry.namespace == namespace && entry.id == id && entry.uid ?? uid == uid ?? entry.uid)
    }

    /// False if agents had added more to the workload before the lease.
    func takesAllBack(of entry: CountedWorkload) -> Bool {
        ending.isCreated == true || entry.ending.map { $0.remainder(for: .object(ending.patch)) == nil } ?? true
    }

    /// Without a time.
    package init(_ entry: CountedWorkload) {
        self.init()
        namespace = entry.namespace
        kind = entry.kind
        apiVersion = entry.apiVersion
        name = entry.name
        (agent, user) = entry.shares.first.map { ($0.agent, $0.user) } ?? (entry.agent, entry.user)
        formerOwner = entry.formerOwner
        uid = entry.uid
        ending = entry.ending ?? WorkloadEnding()
    }
}

extension TargetChange {
    /// Whether its target keeps its present version until it is written. A reading of that version must not replace what the
    /// lease has noted about the change, or the change would later pass for a person's.
    fileprivate var replacesVersion: Bool { direct != nil || state.isWrittenAtOnce }
}
