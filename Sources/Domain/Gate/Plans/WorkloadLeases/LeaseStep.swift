import InterlockAPI
import JSON
import KubeCore

/// What to do next about the lease of one workload. A lease is active, has a notice, is stopping, and then is ended or overdue.
/// It has ended only when its pods are gone. See `docs/contributing/decisions/0046`.
package struct LeaseStep: Sendable {
    package enum Write: Sendable, Hashable {
        /// A merge patch for the workload.
        case patch(JSONValue)
        case suspend(job: JSONValue)
        case scaleToZero(replicaSet: JSONValue)
        case delete(pod: JSONValue)
        case shortenGrace(ofPod: JSONValue)
        /// For a Workload of Kueue.
        case setActive(JSONValue, Bool)
    }

    /// When a lease ends, and with how much notice.
    package struct Term: Sendable, Hashable {
        package var until: Timestamp
        package var noticeAt: Timestamp
        /// The least time between the notice and the end, even if the notice is late.
        package var shortestNotice: Duration
        /// `its lease ends`.
        package var cause: String
        /// An estimate gives notice, but ends nothing, even if its time has passed while the workload was read.
        var isEstimate: Bool = false

        package init(until: Timestamp, noticeAt: Timestamp, shortestNotice: Duration, cause: String) {
            (self.until, self.noticeAt, self.shortestNotice, self.cause) = (until, noticeAt, shortestNotice, cause)
        }

        func end(announcedAt notice: Timestamp) -> Timestamp { max(until, notice + shortestNotice) }
    }

    package let earlier: WorkloadLease
    /// As it is if all writes succeed.
    package internal(set) var lease: WorkloadLease
    package internal(set) var writes: [Write] = []
    /// The announcement of the end, in the step that gives it.
    package private(set) var notice: String?
    let now: Timestamp

    /// - Parameter outer: nil unless something other than its own time ends the lease.
    package init(_ earlier: WorkloadLease, _ reading: LeaseReading, term outer: Term?, at now: Timestamp) {
        self.init(earlier, at: now)
        let isPending: Bool = lease.pendingUntil.map { now < $0 } ?? false
        // Whatever the workload has gained since the admission is somebody else's.
        guard lease.isUnwritten != true else {
            if !isPending || lease.isRevoked == true { close() }
            return
        }
        guard let live = reading.live,
            lease.uid == nil || lease.uid == live.objectUID || lease.isWaiting(forUID: live.objectUID)
        else {
            guard lease.from != nil || !isPending else { return }
            // Another object has the name, so the creation has failed.
            if lease.from == nil, reading.live != nil { lease.isForeign = true }
            if lease.from != nil, lease.endedAt == nil, let other = reading.live, !reading.isAdmittedAgain,
                lease.ending.isCreated == true || hasWork(other, nil)
            {
                leave(because: .replaced, reading)
            }
            if reading.hasLeftPods { leave(because: .orphaned, reading) }
            close()
            return
        }
        // Only some labels decide who owns an object. One that is still or again with its owner ends with that, or is kept with it.
        if lease.hasOwner(live) {
            if isPending { return }
            if lease.uid != nil, lease.endedAt == nil, !reading.isAdmittedAgain { leave(because: .adopted, reading) }
            close()
            return
        }
        let pods: LeasedPods? = reading.surroundings.map { LeasedPods(of: live, lease, among: $0) }
        // An agent cannot add such an autoscaler, so this is a person's, or the leased one was not deleted after all.
        if lease.hasLostAutoscaler, lease.endedAt == nil, pods?.isKeptByAutoscaler == true {
            if isPending { return }
            if !reading.isAdmittedAgain { leave(because: .autoscaled, reading) }
            close()
            return
        }
        if lease.isResumed == true, let pods { requeue(pods) }
        guard lease.endedAt == nil || isKeptStopped else {
            lease.stoppedAt = nil
            return
        }
        let hasWork: Bool = hasWork(live, pods)
        // Once the version has moved on, the last write is stored or will be judged again.
        let isSettled: Bool =
            !isPending || (lease.version.map { live[path: "metadata", "resourceVersion"] != .string($0) } ?? hasWork)
        guard lease.from != nil || hasWork || lease.ending.isCreated == true else {
            if isSettled { close() }
            return
        }
        lease.uid = live.objectUID
        lease.earlierUIDs = []
        lease.from = lease.from ?? start
        lease.until = lease.until ?? lease.duration.map { start + $0.duration }
        if hasFinished(live) {
            close()
            return
        }
        price(live, pods, reading.costs)
        if isSettled, !settle(live, pods, reading) { return }
        let term: Term? = lease.term(within: outer)
        if isSettled, !hasWork, lease.ending.isCreated != true, lease.dueAt == nil, lease.noticeAt == nil {
            close()
        } else if isDue(term, needsNotice: hasWork), isSettled || hasWork {
            stop(live, pods, reading)
        } else if lease.isHeld == true, let pods {
            keepInQueue(pods)
        }
    }

    /// For a workload that cannot be read. Its time runs all the same.
    package init(_ earlier: WorkloadLease, unreadableBecause reason: String, term outer: Term?, at now: Timestamp) {
        self.init(earlier, at: now)
        guard lease.endedAt == nil, lease.isUnwritten != true else { return }
        lease.until = lease.until ?? lease.duration.map { start + $0.duration }
        if isDue(lease.term(within: outer), needsNotice: true) { wait(because: reason) }
    }

    private init(_ earlier: WorkloadLease, at now: Timestamp) {
        (self.earlier, lease, self.now) = (earlier, earlier, now)
        lease.ending.upgrade()
        if lease.isBlockedSinceUpgrade {
            (lease.postponedUntil, lease.noticeAt, lease.message) = (now + WorkloadLease.fullNotice, nil, nil)
        }
    }

    /// Whether the step needs the `surroundings` of its reading.
    package static func needsSurroundings(
        _ lease: WorkloadLease, of live: JSONValue, term outer: Term?, at now: Timestamp
    ) -> Bool {
        var upgraded: WorkloadLease = lease
        upgraded.ending.upgrade()
        return lease.isResumed == true || lease.isHeld == true || lease.hasLostAutoscaler
            || lease.term(within: outer).map { $0.noticeAt <= now } == true
            || upgraded.isTakenOver(live)
    }

    /// When the direct write was allowed. A controller that is busy or down sees it later, which must not lengthen the lease.
    private var start: Timestamp { min(now, earlier.pendingUntil.map { $0 + (.zero - WorkloadList.writeTime) } ?? now) }

    /// The owner of a workload can scale it with any tool, so replicas that return later are not the lease's.
    private var isKeptStopped: Bool {
        lease.stoppedAt != nil && (lease.ending.isCreated == true || now - (lease.endedAt ?? now) < Self.quietTime)
    }

    private func hasFinished(_ live: JSONValue) -> Bool {
        // What it leaves behind shows only when it is gone.
        let isOrphaning: Bool = live[path: "metadata", "finalizers"]?.arrayValue?.contains("orphan") == true
        let isDeleted: Bool = live[path: "metadata", "deletionTimestamp"] != nil && lease.dueAt == nil && !isOrphaning
        return isDeleted || live["status"].hasCondition("Complete") || (lease.kind == .job && live.isFinishedJob)
            || (lease.kind == .pod && PodView(live).isFinished)
    }

    /// The Jobs of a suspended CronJob keep running, and a suspended Job can wait in a queue.
    private func hasWork(_ live: JSONValue, _ pods: LeasedPods?) -> Bool {
        lease.ending.remainder(for: live["spec"]) != nil || lease.kind == .pod || pods?.runningJobs.isEmpty == false
            || pods?.activeInQueue.isEmpty == false
    }

    /// - Returns: whether the end stays.
    private mutating func settle(_ live: JSONValue, _ pods: LeasedPods?, _ reading: LeaseReading) -> Bool {
        // The ledger has an admission before the task's status does.
        let holdsRoom: Bool = reading.awaitedTasks.contains {
            lease.grant != nil && ($0.status.admission != nil || $0.metadata.name == lease.writer)
        }
        (lease.pendingUntil, lease.version) = (holdsRoom ? lease.pendingUntil : nil, nil)
        if lease.grant != nil {
            // Kubeflow can leave workers running after a job has ended, so only the pods show that its room is free.
            let isOver: Bool =
                ["Succeeded", "Failed"].contains { live["status"].hasCondition($0) }
                && reading.costs?.hasPods(of: lease) == false
            let size: LeasedSize? =
                holdsRoom ? reading.size?.combined(with: lease.size, by: max) : reading.size
            lease.size = isOver && lease.kind.group == "kubeflow.org" ? LeasedSize() : size ?? lease.size
            lease.graceSeconds = WorkloadEnding.pod(in: live["spec"])?["terminationGracePeriodSeconds"]?.integerValue
                .map { Int(Int32(clamping: $0)) }
        }
        var takeover: WorkloadEnding.Takeover? = lease.ending.takeover(of: live)
        // No autoscaler raises a workload from zero.
        if takeover == .raised, pods?.isAutoscaled == true, lease.ending.sizes["/replicas"] != 0 { takeover = nil }
        if lease.stoppedAt != nil, pods?.isRequeuedByPerson == true { takeover = .requeued }
        if earlier.uid == nil, earlier.from == nil, lease.ending.isUnknown(live["spec"]) { takeover = .replaced }
        if pods?.hasKeptAutoscaler == true { takeover = takeover ?? .keptAutoscaler }
        if reading.isScaledWorkloadKept { takeover = .keptWorkload }
        guard let takeover else {
            // A task returns its fields to their earlier managers, so only the noted size tells its write from a person's.
            let isJustNoted: Bool = lease.ending.knownAt.map { now - $0 < WorkloadList.writeTime } ?? false
            let isAwaited: Bool = reading.awaitedTasks.contains { $0.status.admission != nil || isJustNoted }
            let noted: [String: Int] = isAwaited ? lease.ending.sizes : [:]
            lease.ending.accept(live["spec"], at: now)
            lease.ending.sizes.merge(noted, uniquingKeysWith: max)
            return true
        }
        leave(because: takeover, reading)
        if earlier.stoppedAt != nil { lease.message? += pods?.jobRemarks ?? "" }
        return false
    }

    private mutating func leave(because takeover: WorkloadEnding.Takeover, _ reading: LeaseReading) {
        lease.withdrawEnd()
        lease.release()
        (lease.endedAt, lease.isForeign) = (now, true)
        lease.message = "Interlock leaves it running, because \(takeover.reason)"
        if takeover == .kept, reading.live?.owners.contains(where: { $0.kind == AgentTask.kind.kind }) == true {
            lease.message? += "; its own deadline, or the deletion of its task, still ends it"
        }
        if takeover == .orphaned, lease.kind == .horizontalPodAutoscaler {
            lease.message = "it was deleted, so its workload keeps the leased replicas"
        }
        // Its new pods may not run yet.
        let isStarting: Bool =
            reading.live.map {
                $0.number(at: "status", "readyReplicas") < $0.number(at: "spec", "replicas")
                    || (takeover == .raised && $0.number(at: "status", "ready") < $0.number(at: "spec", "parallelism"))
                    || (takeover == .raised && !OperatorSpec($0["spec"]).counts.isEmpty)
            } ?? false
        let measured: Money? = lease.hourly == .zero ? nil : lease.hourly
        if measured == nil || isStarting {
            let estimate: Money? = reading.requestedHourly ?? reading.costs?.estimates[lease.id]
            lease.hourly = [measured, estimate].compactMap(\.self).max()
        }
        // The old pods of a rollout are about to go, and an autoscaler can reach its maximum at any time.
        if takeover == .rewritten || reading.isAutoscaled, let requested = reading.requestedHourly {
            lease.hourly = requested
        }
        lease.currency = lease.currency ?? reading.currency
    }

    /// Gives or withdraws the notice, and begins the end after it.
    private mutating func isDue(_ term: Term?, needsNotice: Bool) -> Bool {
        guard let term, term.noticeAt <= now else {
            lease.withdrawEnd()
            return false
        }
        let end: Timestamp = needsNotice ? term.end(announcedAt: lease.noticeAt ?? now) : term.until
        if end > now || term.isEstimate {
            if lease.dueAt != nil { lease.withdrawEnd() }
            guard needsNotice, lease.noticeAt == nil else { return false }
            lease.noticeAt = now
            notice =
                "\(term.cause) at \(end.withoutFraction); Interlock then \(lease.ending.words()), unless a person sets the annotation \(InterlockKey.keep)"
            // The end of a deleted task comes before the time that the lease shows.
            if term.shortestNotice > .zero, end < lease.until ?? end { lease.message = notice }
            return false
        }
        guard lease.dueAt == nil else { return true }
        // A budget may have been raised while no controller ran, so it must be measured again after the notice.
        guard lease.policy == nil || lease.confirmedAt.map({ $0 >= end }) == true else { return false }
        (lease.dueAt, lease.cause) = (end, term.cause)
        return true
    }

    /// The message is set once a reading shows that Kueue cannot start it.
    private mutating func keepInQueue(_ pods: LeasedPods) {
        // Kueue can start a workload before Interlock has deactivated it.
        writes =
            pods.activeInQueue.map { .setActive($0, false) } + pods.falseStarts.map { .shortenGrace(ofPod: $0.object) }
        let isKnownToKueue: Bool = !pods.queued.isEmpty || now - (lease.from ?? now) > WorkloadList.writeTime
        lease.message =
            writes.isEmpty && isKnownToKueue && pods.pods.allSatisfy(\.isBeingDeleted)
            ? "it waits until its grant has room for it" : nil
    }

    /// Activates what Interlock had deactivated. The flag stays until a reading shows that.
    private mutating func requeue(_ pods: LeasedPods) {
        // The Jobs of a resumed CronJob stay suspended, with or without a queue.
        let own: [JSONValue] = lease.kind == .cronJob ? [] : pods.queued
        writes = own.filter { $0[path: "metadata", "annotations", InterlockKey.deactivated] != nil }.map {
            .setActive($0, true)
        }
        // Kueue suspends a resumed Job once more, until it has quota.
        if lease.grant != nil, !own.isEmpty { writes += pods.falseStarts.map { .shortenGrace(ofPod: $0.object) } }
        if writes.isEmpty { lease.isResumed = nil }
    }

    private mutating func price(_ live: JSONValue, _ pods: LeasedPods?, _ costs: LeaseCosts?) {
        // A new leader reads the pods late, and a notification that it sends meanwhile must still name the cost.
        guard let costs else { return }
        var (id, size) = (lease.id, max(live.number(at: "spec", "replicas"), live.number(at: "spec", "parallelism")))
        if let target = live["spec"]?.scaleTarget {
            (id, size) = (target, live.number(at: "status", "currentReplicas"))
        }
        (lease.hourly, lease.currency) = (costs.hourly(of: id), costs.currency)
        guard lease.ending.isCreated != true, let lasting = lease.ending.patch.compactMap(\.value.integerValue).max()
        else { return }
        let all = Int64(max(1, size + (pods?.surplus.count ?? 0)))
        lease.hourly = lease.hourly?.scaled(by: max(0, all - max(0, lasting)), over: all)
    }

    /// For a workload that nothing can start again.
    private mutating func close() {
        if lease.endedAt == nil { finish() }
        (lease.stoppedAt, lease.isResumed) = (nil, nil)
    }
}
