import InterlockAPI
import JSON
import KubeCore

/// The steps from the end of the notice until the pods are gone.
extension LeaseStep {
    /// How long the workload's own controller gets to delete the pods.
    private static let controllerTime: Duration = .seconds(10)
    /// How long an error or a remaining pod is normal.
    private static let patience: Duration = .seconds(30)
    /// From this many stops in a row, something else works against the end.
    private static let contestedStops: Int = 4
    /// How long a contested workload must stay down before it has ended.
    static let quietTime: Duration = .seconds(120)
    private static let contested: String = "another controller keeps starting its pods again"

    private var sinceStop: Duration { now - (lease.stoppedAt ?? lease.dueAt ?? now) }
    private var isContested: Bool { lease.stops ?? 0 >= Self.contestedStops }

    mutating func stop(_ live: JSONValue, _ pods: LeasedPods?, _ reading: LeaseReading) {
        (writes, lease.isResumed) = ([], nil)
        let rest: JSONValue? = lease.ending.remainder(for: live["spec"])
        let (queued, jobs) = (pods?.activeInQueue ?? [], pods?.runningJobs ?? [])
        let isStopped: Bool = rest == nil && queued.isEmpty && jobs.isEmpty
        if lease.endedAt != nil {
            guard !isStopped || (lease.ending.isCreated == true && pods?.pods.isEmpty == false) else { return }
            // The lease's replicas are gone, and the owner's autoscaler has chosen these.
            if lease.ending.isCreated != true, pods?.isAutoscaled == true { return }
            if sinceStop > Self.quietTime * 5 { lease.stops = nil }
            (lease.endedAt, lease.stoppedAt) = (nil, now)
        }
        if isStopped { return awaitPods(pods, reading) }
        let spec: JSONValue? = live["spec"]
        if spec?[path: "persistentVolumeClaimRetentionPolicy", "whenScaled"] == "Delete",
            spec?["volumeClaimTemplates"] != nil
        {
            return hold(because: "its retention policy would delete volumes")
        }
        if lease.grant == nil, WorkloadEnding.hasEphemeralVolume(spec ?? [:]) {
            return hold(because: "stopping its pods would delete their ephemeral volumes")
        }
        guard lease.ending.isCreated == true else { return shrink(live, by: rest ?? [:], pods, reading) }
        if isContested, sinceStop < Self.controllerTime { return hold(because: Self.contested) }
        // Kueue suspends the Job itself, and would undo a suspension until it has seen the deactivation.
        writes = queued.isEmpty ? jobs.map { .suspend(job: $0) } : queued.map { .setActive($0, false) }
        if let rest, queued.isEmpty || lease.kind == .cronJob { patch(live, with: rest) }
        noteStop(counts: queued.isEmpty || lease.stoppedAt != nil)
    }

    /// Takes back replicas of a workload that is not the agent's to lose.
    private mutating func shrink(_ live: JSONValue, by rest: JSONValue, _ pods: LeasedPods?, _ reading: LeaseReading) {
        if let halt = reading.halt, lease.isRevoked != true { return hold(because: halt) }
        // Each further round would only disrupt the owner's pods.
        if isContested { return hold(because: Self.contested) }
        guard let pods else { return wait(because: reading.problem) }
        // An autoscaler can go down to its minimum as soon as that is back.
        let fields: [String] = ["replicas", "minReplicas", "maxReplicas"].filter { rest[$0]?.integerValue != nil }
        let shrinking: LeasedPods? = fields.isEmpty ? nil : fields.first == "replicas" ? pods : scaledPods(in: reading)
        if reading.isNeighborShrinking, let need = shrinking?.disruptionNeed, need.isShared {
            return wait(because: need.text)
        }
        guard let field = fields.first, let wanted = rest[field].podCount,
            let floor = field == "replicas" ? pods.floor(above: wanted) : shrinking?.floorOfReadyPods(above: wanted)
        else {
            patch(live, with: rest)
            return noteStop(counts: true)
        }
        let (fewest, present): (Int, Int) = (floor.replicas, live.number(at: "spec", field))
        if fewest < present {
            var rest: JSONValue = rest
            for name in fields { rest[name] = max(fewest, rest[name].podCount ?? 0).json }
            // Only the replicas that stay are overdue.
            lease.hourly = lease.hourly?.scaled(by: Int64(fewest - wanted), over: Int64(present - wanted))
            patch(live, with: rest)
            noteStop(counts: Int64(present) > earlier.ending.sizes["/\(field)"] ?? 0)
        }
        if floor.isTemporary, earlier.overdueAt == nil { wait(because: floor.text) } else { hold(because: floor.text) }
    }

    private func scaledPods(in reading: LeaseReading) -> LeasedPods? {
        guard let (workload, surroundings) = reading.scaled, let scaled = lease.lease(scaledBy: reading.live) else {
            return nil
        }
        return LeasedPods(of: workload, scaled, among: surroundings)
    }

    private mutating func patch(_ live: JSONValue, with spec: JSONValue) {
        writes.insert(.patch(["metadata": Self.endedMetadata(of: live), "spec": spec]), at: 0)
        lease.ending.accept(live["spec"]?.merging(patch: spec), at: now)
    }

    private static func endedMetadata(of live: JSONValue) -> JSONValue {
        var metadata: JSONValue = ["resourceVersion": live[path: "metadata", "resourceVersion"] ?? .null]
        // Otherwise the agent's next increase would get the same lease without asking for it.
        if live[path: "metadata", "annotations", InterlockKey.lease] != nil {
            metadata["annotations"] = .object([InterlockKey.lease: .null])
        }
        return metadata
    }

    private mutating func noteStop(counts: Bool) {
        lease.stoppedAt = now
        if counts { lease.stops = (lease.stops ?? 0) + 1 }
        proceed()
    }

    private mutating func awaitPods(_ pods: LeasedPods?, _ reading: LeaseReading) {
        lease.stoppedAt = lease.stoppedAt ?? now
        guard let pods else { return wait(because: reading.problem) }
        let left: [PodView] = pods.surplus
        guard !left.isEmpty || pods.reportsSurplus else {
            if isContested, sinceStop < Self.quietTime { return hold(because: Self.contested) }
            // Kueue has suspended the Job, so no patch has removed the annotation.
            let metadata: JSONValue = Self.endedMetadata(of: reading.live ?? [:])
            if metadata["annotations"] != nil, lease.kind != .pod { writes = [.patch(["metadata": metadata])] }
            finish()
            lease.message? += pods.jobRemarks
            if reading.hasLeftPods { lease.message? += "; a pod that somebody has taken out of it keeps running" }
            return
        }
        if lease.kind == .pod || sinceStop >= Self.controllerTime {
            // A paused Deployment can leave its ReplicaSets alone, and they would replace each deleted pod.
            if lease.ending.isCreated == true, !pods.runningReplicaSets.isEmpty {
                writes = pods.runningReplicaSets.map { .scaleToZero(replicaSet: $0) }
                return wait(because: "its ReplicaSets keep their pods")
            }
            let removal = pods.removal
            if let halt = reading.halt, lease.isRevoked != true, !removal.pods.isEmpty { return hold(because: halt) }
            writes = removal.pods.map { .delete(pod: $0.object) }
            if let obstacle = removal.obstacle { return hold(because: obstacle) }
        }
        if left.isEmpty || left.contains(where: { $0.deadline == nil }) {
            wait(because: "its controller does not remove its pods")
        } else if left.contains(where: { now - ($0.deadline ?? now) > Self.patience }) {
            hold(because: "pods remain after their grace period, so check their nodes and finalizers")
        } else {
            proceed()
        }
    }

    /// Corrects the step for a write that has failed.
    ///
    /// - Parameter isLasting: whether another try would get the same answer.
    package mutating func fail(because reason: String, isLasting: Bool) {
        guard lease.isStopping else { return }
        (lease.ending, lease.stops) = (earlier.ending, earlier.stops)
        if earlier.endedAt == nil { lease.stoppedAt = earlier.stoppedAt }
        if isLasting { hold(because: reason) } else { wait(because: reason) }
    }

    // MARK: States

    private mutating func proceed() {
        if isContested { return hold(because: Self.contested) }
        (lease.overdueAt, lease.message) = (nil, "\(lease.cause ?? ""); Interlock is stopping its pods")
    }

    /// For an obstacle that usually passes.
    mutating func wait(because reason: String?) {
        if sinceStop > Self.patience { hold(because: reason ?? "its pods are unread") } else { proceed() }
    }

    private mutating func hold(because reason: String) {
        (lease.overdueAt, lease.message) = (earlier.overdueAt ?? now, "its end is overdue: \(reason)")
    }

    mutating func finish() {
        // A workload that was idle at its end, or that somebody else has stopped, needs no report.
        let hasActed: Bool = earlier.stoppedAt != nil
        (lease.endedAt, lease.overdueAt, lease.hourly) = (now.withoutFraction, nil, .zero)
        lease.message = hasActed ? "\(lease.cause ?? ""); Interlock \(lease.ending.words(isPast: true))" : nil
    }
}

extension WorkloadLease {
    /// Reports pods that outlast their grant although their workload is gone or finished, such as orphans.
    package mutating func noteLeftovers(of grant: GrantStatus?, _ costs: LeaseCosts, at now: Timestamp) {
        guard let endedAt, !isFollowed, isForeign != true else { return }
        if let stop = grant?.stoppedAt, grant?.endedAt == nil,
            now - max(stop, endedAt + .seconds(graceSeconds ?? 30)) > .seconds(45),
            costs.hasPods(of: self)
        {
            (overdueAt, hourly, currency) = (overdueAt ?? now, costs.hourly(of: id), costs.currency)
            message = "its end is overdue: it has left pods behind, which a person must delete"
        } else if overdueAt != nil {
            (overdueAt, message) = (nil, nil)
        }
    }
}
