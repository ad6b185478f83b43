import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers
import Synchronization

/// Measures the grants of one namespace, and ends the workloads whose lease or grant is over. See
/// `docs/contributing/decisions/0046`.
struct WorkloadLeaseReconciler: Reconciler {
    /// What the last reconcile of each namespace has read.
    final class Memory: Sendable {
        fileprivate let passes: Mutex<[String: Pass]> = Mutex([:])
    }

    fileprivate struct Pass {
        var costs: LeaseCosts?
        /// When all workloads with a running lease were read, and when those that are kept stopped.
        var readAt: (running: Timestamp?, stopped: Timestamp?)
        /// When the pods of a grant's Jobs last changed, by the names of those whose status may not show that yet.
        var changedJobs: [String: Timestamp]
    }

    /// How often the cache is asked whether the pods of a workload have changed, which is a reason to read it.
    private static let watchingInterval: Duration = .seconds(10)
    /// The cache shows neither annotations nor pods without GPUs, so every workload is also read this often.
    private static let readingInterval: Duration = .seconds(60)
    /// How long the status of a Job can lag behind its finished pods, whose room only that status frees.
    private static let statusLag: Duration = .seconds(15)
    private static let stoppingInterval: Duration = .seconds(3)
    /// Workloads that are ended at the same time, so that a slow webhook of one does not delay all.
    private static let width: Int = 8
    /// A task that a restore is about to create again looks deleted for a moment.
    private static let noticeWithoutTask: Duration = .seconds(60)

    let pipeline: AdmissionPipeline
    var memory: Memory = Memory()

    var context: ControllerContext { pipeline.context }

    static func keys(in cluster: ClusterCache) -> [ObjectKey] {
        Set(
            cluster.workloadLeases.map(\.namespace) + cluster.cachedOpenGrants.map(\.key.namespace)
                + cluster.orderedEnds.map { String($0.prefix { $0 != "/" }) }
        ).map {
            ObjectKey(name: $0)
        }
    }

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        let namespace: String = key.name
        guard context.role.contains(.admitting),
            !leases(in: namespace).isEmpty || Self.keys(in: context.cluster).contains(key)
        else {
            memory.passes.withLock { $0[namespace] = nil }
            return .done
        }
        do {
            try context.cluster.requireKindsForEnds()
            let ordered: Set<String> = context.cluster.orderedEnds
            var revocation: WorkloadLedger.Receipt?
            if ordered.contains(where: { $0.hasPrefix(namespace + "/") }) {
                // The order itself is stored, so the pods need not wait until the ledger has it too.
                revocation = try await beginUpdate { $0.revoke(ordered, in: namespace, at: context.now()) }
            }
            let (grants, meters, failure) = await context.grantTurns.lock(of: namespace).withLock {
                await measureGrants(in: namespace)
            }
            let now: Timestamp = context.now()
            let costs: LeaseCosts? = try await followChanged(in: namespace, grants: grants, at: now)
            let hasQueuedWork: Bool = leases(in: namespace).contains { $0.isQueued == true && $0.endedAt == nil }
            let snapshot: Snapshot? = hasQueuedWork ? context.cluster.snapshotForEnds(at: now) : nil
            try await update { list in
                if let snapshot {
                    for grant in grants.compactMap(\.status.grant) {
                        list.holdQueuedWork(of: grant, in: namespace, snapshot)
                    }
                }
                for (index, lease) in list.leases.enumerated()
                where lease.endedAt != nil && lease.namespace == namespace {
                    if let costs { list.leases[index].noteLeftovers(of: grant(of: lease, grants), costs, at: now) }
                }
                let open: Set<String> = context.cluster.openGrantIDs
                list.leases.forget(at: now) { lease in
                    lease.grant.map { meters[$0]?.hasCounted(lease) ?? !open.contains($0) } ?? true
                }
            }
            try await revocation?.wait()
            // Any other error would back off, and delay the ends of the whole namespace.
            if let failure, (failure as? ControllerError)?.isOutdatedRead == true { throw failure }
            return .after(delay(in: namespace, grants: grants, at: context.now()))
        } catch let error as ControllerError where error == .outdatedPolicies || error.isOutdatedRead {
            return error.isOutdatedRead ? .requeue : .outdatedPolicies
        } catch is NotReady {
            return .outdatedCache
        }
    }

    private func update(_ change: (inout WorkloadList) -> Void) async throws { try await beginUpdate(change)?.wait() }

    /// Most passes change nothing, and must not queue behind admissions for their lock. `change` can run twice.
    private func beginUpdate(_ change: (inout WorkloadList) -> Void) async throws -> WorkloadLedger.Receipt? {
        guard let status = context.cluster.workloadLedger.current?.status else { return nil }
        var list = WorkloadList(status)
        change(&list)
        return list.leases == status.leases ? nil : try await pipeline.ledgers.beginUpdateOfWorkloads(change)
    }

    private func leases(in namespace: String) -> [WorkloadLease] {
        context.cluster.workloadLeases.filter { $0.namespace == namespace }
    }

    private func costs(in namespace: String) -> LeaseCosts? {
        context.cluster.snapshotForEnds(at: context.now()).flatMap {
            LeaseCosts(of: leases(in: namespace), in: namespace, $0)
        }
    }

    /// Takes the next step for each lease that may have one.
    private func followChanged(in namespace: String, grants: [AgentTask], at now: Timestamp) async throws -> LeaseCosts?
    {
        let last: Pass? = memory.passes.withLock { $0[namespace] }
        let costs: LeaseCosts? = costs(in: namespace)
        let readsRunning: Bool = last?.readAt.running.map { now - $0 >= Self.readingInterval } ?? true
        let readsStopped: Bool = last?.readAt.stopped.map { now - $0 >= Self.readingInterval * 10 } ?? true
        var changedJobs: [String: Timestamp] = last?.changedJobs.filter { now - $0.value < Self.statusLag } ?? [:]
        try await follow(in: namespace, grants: grants, costs: costs) { lease in
            let hasChanged: Bool = costs?.differs(from: last?.costs, for: lease) == true
            if lease.kind == .job, lease.grant != nil, lease.endedAt == nil, lease.size?.pods ?? 0 > 1 {
                if hasChanged { changedJobs[lease.name] = now }
                if changedJobs[lease.name] != nil { return true }
            }
            if lease.isChangingQueue || hasChanged { return true }
            if let endedAt = lease.endedAt {
                return costs?.hasPods(of: lease) == true || readsStopped
                    || (readsRunning && now - endedAt < .seconds(3_600))
            }
            return readsRunning || lease.from == nil || lease.pendingUntil != nil || isDue(lease, grants, at: now)
        }
        let pass = Pass(
            costs: costs,
            readAt: (readsRunning ? now : last?.readAt.running, readsStopped ? now : last?.readAt.stopped),
            changedJobs: changedJobs
        )
        memory.passes.withLock { $0[namespace] = pass }
        return costs
    }

    /// Reads the workloads of some leases, and takes the next step for each.
    func follow(
        in namespace: String, grants: [AgentTask], costs known: LeaseCosts? = nil, where isRead: (WorkloadLease) -> Bool
    ) async throws {
        let reporter = LeaseReporter(context: context)
        var updates: [WorkloadLease: WorkloadLease] = [:]
        var chosen: [WorkloadLease] = leases(in: namespace).filter { $0.isFollowed && isRead($0) }
        if chosen.isEmpty { return }
        for lease in chosen where lease.endedAt == nil {
            guard let policy = lease.policy, context.cluster.compiledPolicy(policy)?.endsWorkloads != true else {
                continue
            }
            updates[lease] = reporter.canceled(lease, because: "policy \(policy) no longer ends workloads")
        }
        chosen.removeAll { updates[$0]?.endedAt != nil }
        let steps: [WorkloadLease: LeaseStep] = try await steps(
            for: chosen, in: namespace, grants, known ?? costs(in: namespace))
        var stored: [LeaseStep?] = []
        try await update { list in
            stored = []
            // An entry that an admission has changed meanwhile is read again.
            for index in list.leases.indices where list.leases[index].namespace == namespace {
                let old: WorkloadLease = list.leases[index]
                guard let new = steps[old]?.lease ?? updates[old] else { continue }
                list.leases[index] = new
                stored.append(steps[old])
                // An end that was canceled has taken nothing back.
                if steps[old] == nil { continue }
                // Added replicas also end without a message, when their owner removes them.
                let wasAdded: Bool = new.isUnwritten == true || (new.from != nil && new.ending.isCreated != true)
                if old.endedAt == nil, new.endedAt != nil, new.policy != nil || new.message != nil || wasAdded {
                    list.forgetEnding(of: new)
                }
            }
        }
        for case let step? in stored { reporter.report(step) }
    }

    private func steps(for chosen: [WorkloadLease], in namespace: String, _ grants: [AgentTask], _ costs: LeaseCosts?)
        async throws -> [WorkloadLease: LeaseStep]
    {
        let reader = LeaseReader(
            context, in: namespace,
            routine: chosen.filter {
                $0.pendingUntil == nil && $0.noticeAt == nil && !isDue($0, grants, at: context.now())
            })
        @Sendable func step(_ lease: WorkloadLease, isNeighborShrinking: Bool = false) async throws -> LeaseStep? {
            var present: WorkloadLease = current(lease, grants)
            var term: LeaseStep.Term? = term(of: lease, grants, at: context.now())
            if term != nil, lease.stoppedAt == nil, grant(of: lease, grants) == nil,
                await !confirmEndWithTask(of: &present, reader)
            {
                term = nil
            }
            return try await WorkloadEnder(
                stored: lease, lease: present, pipeline: pipeline, reader: reader, costs: costs
            )
            .step(term: term, isNeighborShrinking: isNeighborShrinking)
        }
        var steps: [WorkloadLease: LeaseStep] = [:]
        try await withThrowingTaskGroup(of: (WorkloadLease, LeaseStep?).self) { group in
            for (index, lease) in chosen.filter({ $0.ending.isCreated == true }).enumerated() {
                if index >= Self.width, let (lease, step) = try await group.next() { steps[lease] = step }
                group.addTask { (lease, try await step(lease)) }
            }
            for try await (lease, step) in group { steps[lease] = step }
        }
        // One after the other, because they can share a disruption budget.
        var isShrinking: Bool = leases(in: namespace).contains {
            $0.ending.isCreated != true && $0.stoppedAt.map { context.now() - $0 < Self.stoppingInterval } == true
        }
        for lease in chosen where lease.ending.isCreated != true {
            steps[lease] = try await step(lease, isNeighborShrinking: isShrinking)
            if let stop = steps[lease]?.lease.stoppedAt, stop != lease.stoppedAt { isShrinking = true }
        }
        return steps
    }

    /// The lease with what has become of its grant or its task.
    private func current(_ stored: WorkloadLease, _ grants: [AgentTask]) -> WorkloadLease {
        var lease: WorkloadLease = stored
        if let grant = grant(of: lease, grants), lease.duration == nil { lease.until = grant.until }
        // A task writes nothing more under a grant that has stopped.
        if lease.writer != nil, let stop = grant(of: lease, grants)?.stoppedAt {
            lease.pendingUntil = lease.pendingUntil.map { min($0, stop + WorkloadList.writeTime) }
        }
        if let task = lease.grant == nil ? lease.task : lease.writer,
            lease.from == nil || lease.writer != nil || lease.isUnwritten == true,
            context.cluster.tasks.store[ObjectKey(namespace: lease.namespace, name: task)]?.hasEnded ?? true
        {
            lease.pendingUntil = nil
        }
        return lease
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
        // Other agents were promised the lease's own end for what they added.
        let isShared: Bool = context.cluster.countedWorkloads.contains {
            $0.uid == lease.uid && $0.endedAt == nil && $0.hasShares(above: lease.ending.patch, besides: lease.agent)
        }
        if isShared, lease.ending.isCreated != true { return nil }
        return LeaseStep.Term(
            until: now, noticeAt: now, shortestNotice: Self.noticeWithoutTask,
            cause: "its task was deleted, so its time ends")
    }

    private func isDue(_ lease: WorkloadLease, _ grants: [AgentTask], at now: Timestamp) -> Bool {
        guard let term = lease.term(within: term(of: lease, grants, at: now)) else { return false }
        if lease.isStopping { return true }
        return lease.noticeAt == nil ? term.noticeAt <= now : term.until <= now
    }

    private func delay(in namespace: String, grants: [AgentTask], at now: Timestamp) -> Duration {
        let open: [GrantStatus] = grants.compactMap(\.status.grant).filter { $0.endedAt == nil }
        let followed: [WorkloadLease] = leases(in: namespace).filter(\.isFollowed)
        let leases: [WorkloadLease] = followed.filter { $0.endedAt == nil && $0.overdueAt == nil }
        let terms: [LeaseStep.Term] =
            open.map { $0.term(at: now) } + leases.compactMap { $0.term(within: term(of: $0, grants, at: now)) }
        var delays: [Duration] = terms.flatMap { [$0.noticeAt, $0.until] }.filter { $0 > now }.map { $0 - now }
        if !open.isEmpty || terms.contains(where: { $0.until <= now }) { delays.append(GrantMeter.interval) }
        if leases.contains(where: { $0.isStopping || $0.isChangingQueue }) { delays.append(Self.stoppingInterval) }
        // A direct write is stored within moments. A task can take longer.
        for lease in leases where lease.pendingUntil != nil {
            delays.append((lease.grant == nil ? lease.task : lease.writer) != nil ? GrantMeter.interval : .seconds(1))
        }
        return delays.reduce(followed.isEmpty ? Self.readingInterval : Self.watchingInterval, min)
    }
}

extension CompiledPolicy {
    var endsWorkloads: Bool { enforcement == .enforce && spec?.budget?.exhaustion == .endWorkloads }
}
