import Gate
import InterlockAPI
import JSON
import KubeCore

/// A workload with a check that names a pool, its task, and its pool. Decides what is next.
struct WorkloadSituation: Sendable {
    var workload: QueuedWorkload
    var check: NodeCheck
    /// Nil if none was created, or it was deleted.
    var task: AgentTask?
    var pool: GPUNodePool?
    /// The pods of the other workloads that keep their quota, and run in the pool or have a lease on it.
    var others: [PodSet]
    var use: PoolUse = PoolUse()
    /// What the PriceBooks say about devices.
    var devices: PriceTable
    var now: Timestamp

    /// A leased node costs money. So it is returned if the workload has no quota for this long.
    static let longestWithoutQuota = Duration.seconds(600)
    /// How long until another attempt. Kueue keeps the quota meanwhile.
    static let retry = Duration.seconds(120)
    /// The gate answers within seconds.
    private static let patience = Duration.seconds(30)

    var action: WorkloadAction {
        guard !workload.isDone(with: check) else { return release }
        guard check.problem == nil else { return .rest(nil) }
        guard workload.isActive else { return stopped }
        if workload.waitsFor != nil, task?.status.phase == .denied { return .restart }
        guard workload.keepsQuota, let state = workload.checks[check.name]?.state else { return withoutQuota }
        switch state {
        case .pending: return pending
        case .ready: return running
        case .retry, .rejected: return .rest(nil)
        }
    }

    private var release: WorkloadAction { task.map { .handOver($0, from: pool, use) } ?? .rest(nil) }

    /// Starts it again when it may have its nodes, unless somebody else has stopped it.
    private var stopped: WorkloadAction {
        guard workload.waitsFor != nil else { return release }
        // Without its task, the workload would wait for ever.
        guard let task else { return .activate }
        if task.isRefused { return .restart }
        return switch task.status.phase {
        case .applying, .verifying, .succeeded, .failed, .rollingBack, .rolledBack: .activate
        case .denied: workload.waitsFor == task.denialReason ? .rest(nil) : .deactivate(task.denialReason)
        case .awaitingApproval, .planning, .stalled, .suspended, nil: .rest(nil)
        }
    }

    /// Kueue ignores answers now.
    private var withoutQuota: WorkloadAction {
        guard let task, let phase = task.status.phase else { return .rest(nil) }
        if phase.isFailure { return .release }
        guard let admitted = task.status.admission?.at else { return .rest(nil) }
        let since = workload.hasQuota ? now : workload.quotaChangedAt ?? now
        let end = max(since, admitted) + Self.longestWithoutQuota
        return end <= now ? release : .rest(end - now)
    }

    private var pending: WorkloadAction {
        guard let pool, let admitted = pool.status.admitted, let own = pool.status.withoutLeases?.desiredReplicas else {
            let name = check.poolKey(for: workload.key)?.description ?? ""
            return .answer(
                .retry, "GPUNodePool \(name) does not exist or is not admitted",
                requeueAfter: Self.retry)
        }
        if let objection = objection(toPodsIn: pool, admitted) { return objection }
        if case .failure(let problem) = devices.machines(of: admitted) {
            return .answer(
                .retry, "the instance types of \(title(pool)) are unknown: \(problem.message)", requeueAfter: Self.retry
            )
        }
        guard let size = workload.pods.size(of: admitted, devices), let needed = neededSize(of: admitted) else {
            let most = admitted.isMixed ? "any node" : "the \(admitted.gpusPerNode) of a node"
            return .answer(.rejected, "a pod requests more GPUs than \(most) in \(title(pool))")
        }
        if size == 0 { return .answer(.ready, "the workload requests no GPUs") }
        // A lease would be denied, and the workload would then wait for a person instead of the budget.
        if admitted.desiredReplicas < needed, let closing = pool.status.scaleDowns.first(where: \.isBudgetClosing) {
            return .answer(.retry, "a budget has closed \(title(pool)): \(closing.message)", requeueAfter: Self.retry)
        }
        guard needed > own else { return isReady(needed, of: pool) }
        guard let task else { return .ask(nodes: needed) }
        let evaluating = waiting("Interlock is evaluating the request for \(needed) \(admitted.sizeUnit)")
        guard !task.isEdited else { return evaluating }
        // The lease of another workload does not count, because it ends with that workload.
        let isLeased = task.leasedNodes ?? 0 >= needed && admitted.desiredReplicas >= needed
        switch task.status.phase {
        case .succeeded:
            if task.status.lease?.term?.hasEnded(at: now) == true { return .release }
            guard isLeased else { return .change(nodes: needed) }
            return isReady(needed, of: pool)
        case .applying, .verifying:
            // The task also waits for the pool to be Ready. The pods need only the limit.
            if podsDecideNodes(of: pool), isLeased { return isReady(needed, of: pool) }
            return waiting("\(needed) \(admitted.sizeUnit) of \(title(pool)) are being provisioned")
        case .denied where task.isRefused:
            // A limit on asking passes by itself, so the workload needs no person.
            let since = task.status.session?.lastProgressAt ?? now
            return since + Self.retry <= now ? .release : again(after: task)
        case .denied: return .deactivate(task.denialReason)
        case .failed, .rollingBack, .rolledBack: return again(after: task)
        case .awaitingApproval: return deactivated(task)
        case .planning, .stalled, .suspended, nil:
            let since = task.status.session?.startedAt ?? now
            return since + Self.patience <= now ? deactivated(task) : evaluating
        }
    }

    /// Of this workload.
    var gpus: Int { pool?.status.admitted.map { workload.pods.gpus(on: $0, devices) } ?? 0 }

    /// For this workload and the others; nil if one of its own pods fits no node.
    private func neededSize(of pool: GPUNodePoolSpec) -> Int? {
        (others.fitting(pool, devices) + workload.pods).size(of: pool, devices)
    }

    /// Nil if the pool's nodes have what the pods ask for.
    private func objection(toPodsIn pool: GPUNodePool, _ admitted: GPUNodePoolSpec) -> WorkloadAction? {
        let offered = devices.resources(of: admitted)
        for set in workload.pods where set.count > 0 {
            let pod = set.accelerators(on: admitted, devices)
            if let other = pod.foreignResource(besidesAny: offered) {
                let classes = admitted.allGPUClasses.joined(separator: ", ")
                return .answer(.rejected, "the workload's pods request \(other), but \(title(pool)) has \(classes)")
            }
            // A pod that names its GPUs gets nodes for these. Too few cost nothing: the pool never has more than is admitted.
            if pod.total == 0, let reason = pod.unknown {
                return .answer(
                    .retry, "the GPU requests of the workload's pods are unknown: \(reason)", requeueAfter: Self.retry)
            }
        }
        return nil
    }

    private func again(after task: AgentTask) -> WorkloadAction {
        .answer(.retry, "the workload did not get its nodes: \(task.status.message ?? "")", requeueAfter: Self.retry)
    }

    /// Such a provider makes nodes only for pods, and Kueue makes pods only after the answer.
    private func podsDecideNodes(of pool: GPUNodePool) -> Bool {
        pool.status.admitted?.isKarpenterLimit == true || pool.status.provider?.isAutoscaled == true
    }

    private func isReady(_ needed: Int, of pool: GPUNodePool) -> WorkloadAction {
        let unit = (pool.status.admitted ?? pool.spec).sizeUnit
        if podsDecideNodes(of: pool) {
            return pool.status.provider?.replicas ?? 0 >= needed
                ? .answer(.ready, "\(title(pool)) provisions nodes when the workload's pods are pending")
                : waiting("the provider of \(title(pool)) has not applied the limit of \(needed) \(unit) yet")
        }
        let ready = pool.status.readyReplicas ?? 0
        return ready >= needed
            ? .answer(.ready, "the workload's nodes in \(title(pool)) are ready")
            : waiting("\(ready) of \(needed) \(unit) of \(title(pool)) are ready")
    }

    /// Frees the quota for others. Only a deactivation does: with Retry, Kueue keeps it until the next attempt.
    private func deactivated(_ task: AgentTask) -> WorkloadAction { .deactivate(task.waitingReason) }

    private func waiting(_ message: String) -> WorkloadAction {
        workload.checks[check.name]?.message == message ? .rest(.seconds(10)) : .answer(.pending, message)
    }

    /// Keeps the lease as long as the workload runs, and returns nodes that ended workloads needed.
    private var running: WorkloadAction {
        let later = WorkloadAction.rest(.seconds(60))
        // The lease has ended with its task.
        if let task, task.status.phase == .failed { return again(after: task) }
        guard let task, let pool, task.status.phase == .succeeded, !task.isEdited else { return later }
        if task.status.lease?.term?.isEnding(at: now) == true { return .renew }
        // People approved exactly this number. Asking them again for fewer would only be noise.
        guard task.status.approvals?.given.isEmpty ?? true, let own = pool.status.withoutLeases?.desiredReplicas,
            use.size < task.leasedNodes ?? 0
        else { return later }
        return use.size > own ? .change(nodes: use.size) : .release
    }

    private func title(_ pool: GPUNodePool) -> String { "GPUNodePool \(pool.metadata.name)" }
}

extension WorkloadAction {
    /// Deletes the task of a workload that no longer needs it, as soon as no other workload is about to take its nodes.
    static func handOver(_ task: AgentTask, from pool: GPUNodePool?, _ use: PoolUse) -> WorkloadAction {
        guard let leased = pool?.leasedSize(of: task), use.needsLease(ofSize: leased) else { return .release }
        return .rest(.seconds(5))
    }
}
