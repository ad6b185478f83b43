import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Planning
import Providers

/// Adopts the leases of admitted tasks, warns before they end, and ends them. Each writes the pool's status once; the
/// provider gets the new size at the next reconcile.
struct PoolLeases: Sendable {
    let context: ControllerContext
    let pipeline: AdmissionPipeline

    private var admission: AdmissionService { pipeline.admission }

    /// Does what is due; nil if nothing is.
    func reconcile(_ pool: GPUNodePool, now: Timestamp) async throws -> Outcome? {
        if context.role.contains(.carryingOut) {
            if let outcome = try await endLeases(of: pool, now: now) { return outcome }
            if let outcome = try await endOwnLease(of: pool, now: now) { return outcome }
        }
        return context.role.contains(.admitting) ? try await adoptLeases(for: pool, now: now) : nil
    }

    private func endLeases(of pool: GPUNodePool, now: Timestamp) async throws -> Outcome? {
        var status = pool.status
        var events: [ResourceEvent] = []
        var ended: Set<String> = []
        status.activeLeases = status.activeLeases.map { reconnected($0, in: pool) }
        // The task of a restored lease may be restored later, or never. The lease then lasts until its end.
        for lease in status.activeLeases
        where lease.isRunning(at: now) && (lease.poolUID ?? pool.metadata.uid) == pool.metadata.uid {
            if try await isWithdrawn(lease, from: pool) { ended.insert(lease.taskUID) }
        }
        let endedLeases = status.endLeases(of: ended, at: now)
        for lease in endedLeases { events.append(LeaseEvents.ended(lease, status)) }
        for index in status.activeLeases.indices where status.activeLeases[index].warnedAt == nil {
            guard let term = status.activeLeases[index].term, term.isEnding(at: now) else { continue }
            status.activeLeases[index].warnedAt = now
            events.append(LeaseEvents.ending(status.activeLeases[index], term: term, status: status))
        }
        if let own = LeaseEvents.ownEnding(status, at: now), !LeaseEvents.isReported(own, pool.status) {
            events.append(own)
        }
        status.conditions.mark(
            ConditionType.leaseEnding, reason: ConditionReason.leaseEnding,
            message: LeaseEvents.endingMessage(status, at: now),
            generation: pool.metadata.generation, at: now)
        guard status != pool.status else { return nil }
        if let first = endedLeases.first { status.report(LeaseEvents.ended(first, status), on: pool, now: now) }
        guard try await context.write(status, of: pool) == .written else { return .requeue }
        context.record(pool, events)
        return .waitForChange
    }

    /// Leases that were admitted after the end of the pool's own lease stay, however late the end is noticed.
    private func endOwnLease(of pool: GPUNodePool, now: Timestamp) async throws -> Outcome? {
        guard let term = pool.status.ownLease, term.hasEnded(at: now), let base = pool.status.admittedBase else {
            return nil
        }
        let written = try await admission.applyScaleDown(
            pool, .leaseEnded, to: base.floor,
            message: "the pool's own lease (spec.lease) ended at \(term.until); edit its spec to start it again",
            since: term.until, at: now)
        switch written {
        case .written: return .waitForChange
        case .outdated: return .requeue
        case .unchanged: return nil
        }
    }

    /// The lease with the new UIDs, if the pool and its task were both restored with their statuses.
    private func reconnected(_ lease: ActiveLease, in pool: GPUNodePool) -> ActiveLease {
        guard lease.poolUID != pool.metadata.uid,
            let task = taskKey(of: lease, in: pool).flatMap({ context.cluster.tasks.store[$0]?.value }),
            lease.poolUID != nil || task.metadata.uid != lease.taskUID,
            task.status.admission?.digest == lease.digest || lease.from != nil && task.status.lease?.from == lease.from,
            !pool.status.activeLeases.contains(where: { $0 != lease && $0.taskUID == task.metadata.uid })
        else { return lease }
        var lease = lease
        (lease.taskUID, lease.poolUID) = (task.metadata.uid, pool.metadata.uid)
        return lease
    }

    private func taskKey(of lease: ActiveLease, in pool: GPUNodePool) -> ObjectKey? {
        let namespace = pool.metadata.namespace
        guard lease.task.hasPrefix(namespace + "/") else { return nil }
        return ObjectKey(namespace: namespace, name: String(lease.task.dropFirst(namespace.count + 1)))
    }

    /// Whether the task no longer has the lease. The cache's answer is confirmed with the API server before nodes are
    /// removed.
    private func isWithdrawn(_ lease: ActiveLease, from pool: GPUNodePool) async throws -> Bool {
        let name = pool.metadata.name
        guard let key = taskKey(of: lease, in: pool) else { return true }
        if let task = context.cluster.tasks.store[key]?.value, !lease.isOver(by: task, on: name) {
            return false
        }
        guard let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key)) else {
            return true
        }
        // An unreadable task keeps its lease, which expires automatically.
        return decodedTask(json, key).map { lease.isOver(by: $0, on: name) } ?? false
    }

    private func adoptLeases(for pool: GPUNodePool, now: Timestamp) async throws -> Outcome? {
        for cached in context.cluster.applyingTasks(for: .gpuNodePool, pool.key) {
            guard cached.phase == .applying, cached.isLeased,
                let task = cached.value,
                LeaseAdoption.activeLease(for: pool, by: task, at: now) != nil
            else { continue }
            if let outcome = try await adoptLease(of: cached.key, for: pool, now: now) { return outcome }
        }
        return nil
    }

    /// Nil if the lease does not begin now.
    private func adoptLease(of key: ObjectKey, for pool: GPUNodePool, now: Timestamp) async throws -> Outcome? {
        // The cache may not show that the task was edited or deleted.
        guard let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key)),
            let task = decodedTask(json, key), var lease = LeaseAdoption.activeLease(for: pool, by: task, at: now)
        else { return nil }
        let change: ChangeRequest = admission.request(forLease: lease.replicas, of: task, on: pool)
        // In either case, the task's reconciler finds the same, and shows the reason.
        do throws(NotReady) {
            if try admission.newGrant(leftBy: change, of: task, at: now) != nil { return nil }
        } catch {
            return nil
        }
        lease.poolUID = pool.metadata.uid
        var status = pool.status
        status.take(lease, at: now)
        let event = LeaseEvents.adopted(lease, status)
        status.report(event, on: pool, now: now)
        let request = AdmissionRequest(
            .lease, of: pool, change: change,
            basis: .admittedTask(task.status.changing, admission.agent(of: task)))
        let outcome = try await pipeline.admit(request, at: now) { _ in
            (status, .pool(pool.key, uid: pool.metadata.uid, version: pool.metadata.resourceVersion, status: status))
        } save: { status in
            try await context.write(status, of: pool)
        }
        switch outcome {
        case .admitted(_, .written):
            context.record(pool, [event])
            return .waitForChange
        case .admitted: return .requeue
        // The task shows why it is held.
        case .stopped: return nil
        }
    }

    private func decodedTask(_ json: JSONValue, _ key: ObjectKey) -> AgentTask? {
        do throws(DecodingFailure) {
            return try AgentTask(json: json)
        } catch {
            context.logger.warning("a task cannot be read", metadata: ["task": "\(key)", "error": "\(error)"])
            return nil
        }
    }
}

extension GPUNodePoolStatus {
    /// Sets the pool's message, unless a spec edit is pending, whose message takes priority.
    fileprivate mutating func report(_ event: ResourceEvent, on pool: GPUNodePool, now: Timestamp) {
        guard baseDigest == SpecDigest.of(pool.spec) else { return }
        set(
            ReadyState(progress: .reconciling, reason: event.reason, message: event.note),
            generation: pool.metadata.generation, at: now)
    }
}
