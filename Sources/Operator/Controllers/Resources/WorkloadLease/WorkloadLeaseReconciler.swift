import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers
import Synchronization

/// Measures the grants of one namespace, and ends the workloads whose lease or grant is over. See `docs/decisions/0046`.
struct WorkloadLeaseReconciler: Reconciler {
    /// When the workloads of each namespace were last all read.
    final class Memory: Sendable {
        fileprivate let readings: Mutex<[String: Timestamp]> = Mutex([:])
    }

    /// Workloads are not watched for this, so those that nothing is due for are read this often, to notice a takeover.
    private static let readingInterval: Duration = .seconds(60)
    /// A task that a restore is about to create again looks deleted for a moment.
    private static let noticeWithoutTask: Duration = .seconds(60)

    let pipeline: AdmissionPipeline
    var memory: Memory = Memory()

    var context: ControllerContext { pipeline.context }

    static func keys(in cluster: ClusterCache) -> [ObjectKey] {
        Set(cluster.workloadLeases.map(\.namespace) + cluster.openGrants.map(\.key.namespace)).map {
            ObjectKey(name: $0)
        }
    }

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        let namespace: String = key.name
        guard context.role.contains(.admitting), Self.keys(in: context.cluster).contains(key) else {
            memory.readings.withLock { $0[namespace] = nil }
            return .done
        }
        do {
            try context.cluster.requireOwnKinds()
            let (grants, meters) = try await context.grantTurns.lock(of: namespace).withLock {
                try await measureGrants(in: namespace)
            }
            let now: Timestamp = context.now()
            let isThorough: Bool = memory.readings.withLock {
                $0[namespace].map { now - $0 >= Self.readingInterval } ?? true
            }
            try await follow(in: namespace, grants: grants) { lease in
                isThorough || lease.from == nil || lease.pendingUntil != nil || isDue(lease, grants, at: now)
            }
            if isThorough { memory.readings.withLock { $0[namespace] = now } }
            try await pipeline.ledgers.updateWorkloads { list in
                list.leases.forget(at: now) { lease in
                    guard let id = lease.grant else { return true }
                    let isOpen: Bool = context.cluster.openGrants.contains { $0.status.grant?.id == id }
                    return meters[id]?.hasCounted(lease) ?? !isOpen
                }
            }
            return .after(delay(in: namespace, grants: grants, at: context.now()))
        } catch let error as ControllerError where error == .outdatedPolicies || error.isOutdatedRead {
            return error.isOutdatedRead ? .requeue : .outdatedPolicies
        } catch is NotReady {
            return .outdatedCache
        }
    }

    // MARK: Grants

    /// - Returns: the tasks as they are now, and the meters whose status is stored.
    private func measureGrants(in namespace: String) async throws -> (tasks: [AgentTask], meters: [String: GrantMeter])
    {
        var (tasks, meters): ([AgentTask], [String: GrantMeter]) = ([], [:])
        for var task in context.cluster.grants(in: namespace) {
            defer { tasks.append(task) }
            guard task.status.grant?.endedAt == nil else { continue }
            // A series of writes under the grant keeps the cache behind, and must not keep the grant from being measured.
            guard let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: task.key)) else {
                continue
            }
            task = try AgentTask(json: json)
            guard let earlier = task.status.grant, earlier.endedAt == nil else { continue }
            let now: Timestamp = context.now()
            let leases: [WorkloadLease] = context.cluster.workloadLeases.filter { $0.grant == earlier.id }
            var meter = GrantMeter(earlier, in: namespace, leases: leases, try context.cluster.snapshot(at: now))
            let revocation = pipeline.admission.approvals.revocation(of: task)
            meter.decide(isRevoked: revocation.isRevoked, by: revocation.by, leases: leases, at: now)
            guard meter.isWorthWriting(over: earlier) else { continue }
            var status: AgentTaskStatus = task.status
            status.grant = meter.status
            guard try await context.write(status, of: task) != .outdated else {
                throw ControllerError.outdatedRead("AgentTask \(task.key)")
            }
            context.record(task, Self.events(from: earlier, to: meter.status, at: now))
            (task.status, meters[earlier.id]) = (status, meter)
        }
        return (tasks, meters)
    }

    private static func events(from old: GrantStatus, to new: GrantStatus, at now: Timestamp) -> [ResourceEvent] {
        if old.stoppedAt == nil, new.stoppedAt != nil { return [ResourceEvent(EventReason.grantStopped, new.endText)] }
        guard old.noticeAt == nil, new.noticeAt != nil else { return [] }
        let note: String = "the grant ends at about \(new.term(at: now).until.withoutFraction): \(new.summary(at: now))"
        return [ResourceEvent(EventReason.grantEnding, note, isWarning: true)]
    }

    // MARK: Leases

    /// Reads the workloads of some leases, and takes the next step for each.
    func follow(in namespace: String, grants: [AgentTask], where isRead: (WorkloadLease) -> Bool) async throws {
        var updates: [WorkloadLease: WorkloadLease] = [:]
        var failure: (any Error)?
        for lease in context.cluster.workloadLeases
        where lease.namespace == namespace && lease.endedAt == nil && isRead(lease) {
            // One workload that cannot be read must not keep the others running.
            do { updates[lease] = try await step(lease, grants) } catch { failure = failure ?? error }
        }
        try await pipeline.ledgers.updateWorkloads { list in
            // An entry that an admission has changed meanwhile is read again.
            for (index, old) in list.leases.enumerated() {
                guard let new = updates[old] else { continue }
                list.leases[index] = new
                if new.endedAt != nil, new.policy != nil || new.message != nil { list.forgetEnding(of: new) }
            }
        }
        if let failure { throw failure }
    }

    private func step(_ stored: WorkloadLease, _ grants: [AgentTask]) async throws -> WorkloadLease {
        var lease: WorkloadLease = stored
        let ender = WorkloadEnder(lease: lease, pipeline: pipeline)
        if let policy = lease.policy, context.cluster.compiledPolicy(policy)?.endsWorkloads != true {
            return ender.canceled(because: "policy \(policy) no longer ends workloads")
        }
        let term: LeaseStep.Term? = try await confirmedTerm(of: lease, grants)
        if let grant = grant(of: lease, grants) { lease.until = grant.until }
        if let task = lease.task, lease.grant == nil, lease.from == nil,
            context.cluster.tasks.store[ObjectKey(namespace: lease.namespace, name: task)]?.hasEnded ?? true
        {
            lease.pendingUntil = nil
        }
        let live: JSONValue?
        do { live = try await ender.read() } catch let status as Status where status.hasCode(.forbidden) {
            return ender.blocked(lease, because: "the controller may not read it; an administrator must grant that")
        }
        let size: LeasedSize? = lease.grant != nil && lease.pendingUntil != nil ? try await ender.size(of: live) : nil
        let step = LeaseStep(lease, live: live, size: size, term: term, at: context.now())
        return try await ender.perform(step, on: live, because: (term ?? step.lease.ownTerm)?.cause ?? "")
    }

    private func grant(of lease: WorkloadLease, _ grants: [AgentTask]) -> GrantStatus? {
        lease.grant.flatMap { id in grants.lazy.compactMap(\.status.grant).first { $0.id == id } }
    }

    /// Nil if only its own time ends the lease.
    private func term(of lease: WorkloadLease, _ grants: [AgentTask], at now: Timestamp) -> LeaseStep.Term? {
        if let grant = grant(of: lease, grants) { return grant.term(at: now) }
        guard lease.endsWithTask == true, let task = lease.task,
            lease.grant != nil || context.cluster.tasks.store[ObjectKey(namespace: lease.namespace, name: task)] == nil
        else { return nil }
        return LeaseStep.Term(
            until: now, noticeAt: now, shortestNotice: Self.noticeWithoutTask,
            cause: "its task was deleted, so its time ends")
    }

    /// A cache that lacks a task is no reason to end anything.
    private func confirmedTerm(of lease: WorkloadLease, _ grants: [AgentTask]) async throws -> LeaseStep.Term? {
        let term: LeaseStep.Term? = term(of: lease, grants, at: context.now())
        guard term != nil, grant(of: lease, grants) == nil else { return term }
        let key = ObjectKey(namespace: lease.namespace, name: lease.task ?? "")
        guard let task = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key)) else {
            return term
        }
        return task[path: "status", "grant", "id"]?.stringValue == lease.grant ? nil : term
    }

    private func isDue(_ lease: WorkloadLease, _ grants: [AgentTask], at now: Timestamp) -> Bool {
        guard let term = term(of: lease, grants, at: now) ?? lease.ownTerm else { return false }
        return lease.noticeAt == nil ? term.noticeAt <= now : term.until <= now
    }

    private func delay(in namespace: String, grants: [AgentTask], at now: Timestamp) -> Duration {
        let open: [GrantStatus] = grants.compactMap(\.status.grant).filter { $0.endedAt == nil }
        let leases: [WorkloadLease] = context.cluster.workloadLeases.filter {
            $0.namespace == namespace && $0.endedAt == nil
        }
        let terms: [LeaseStep.Term] =
            open.map { $0.term(at: now) } + leases.compactMap { term(of: $0, grants, at: now) ?? $0.ownTerm }
        var delays: [Duration] = terms.flatMap { [$0.noticeAt, $0.until] }.filter { $0 > now }.map { $0 - now }
        if !open.isEmpty || terms.contains(where: { $0.until <= now }) { delays.append(GrantMeter.interval) }
        // A direct write is stored within moments. A task can take longer.
        for lease in leases where lease.pendingUntil != nil {
            delays.append(lease.task != nil && lease.grant == nil ? GrantMeter.interval : .seconds(1))
        }
        return delays.reduce(Self.readingInterval, min)
    }
}

extension CompiledPolicy {
    var endsWorkloads: Bool { enforcement == .enforce && spec?.budget?.exhaustion == .endWorkloads }
}
