import Gate
import InterlockAPI
import JSON
import KubeCore

/// A workload with one check, its task, and its pool. Decides what is next.
struct WorkloadSituation: Sendable {
    var workload: QueuedWorkload
    var check: NodeCheck
    /// Nil if none was created, or it was deleted.
    var task: AgentTask?
    var pool: GPUNodePool?
    /// The pods of other workloads that run in the pool, or for which nodes were leased.
    var others: [PodSet]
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
        guard let state = workload.checks[check.name]?.state, !workload.isOver else {
            return task == nil ? .rest(nil) : .release
        }
        guard check.problem == nil else { return .rest(nil) }
        guard workload.isActive else { return stopped }
        if workload.waitsFor != nil, task?.status.phase == .denied { return .restart }
        guard workload.hasQuota, !workload.isEvicted else { return withoutQuota }
        switch state {
        case .pending: return pending
        case .ready: return running
        case .retry, .rejected: return .rest(nil)
        }
    }

    /// Starts it again when it may have its nodes, unless somebody else has stopped it.
    private var stopped: WorkloadAction {
        guard workload.waitsFor != nil else { return task == nil ? .rest(nil) : .release }
        // Without its task, the workload would wait for ever.
        guard let task else { return .activate }
        if task.isRefused { return .restart }
        return switch task.status.phase {
        case .applying, .verifying, .succeeded, .failed, .rollingBack, .rolledBack: .activate
        case .denied: workload.waitsFor == denial(of: task) ? .rest(nil) : .deactivate(denial(of: task))
        case .awaitingApproval, .planning, .stalled, .suspended, nil: .rest(nil)
        }
    }

    /// Kueue ignores answers now.
    private var withoutQuota: WorkloadAction {
        guard let task, let phase = task.status.phase else { return .rest(nil) }
        if phase.isFailure { return .release }
        guard let admitted = task.status.admission?.at else { return .rest(nil) }
        let end = max(workload.withoutQuotaSince ?? now, admitted) + Self.longestWithoutQuota
        return end <= now ? .release : .rest(end - now)
    }

    private var pending: WorkloadAction {
        guard let pool, let admitted = pool.status.admitted, let own = pool.status.withoutLeases?.desiredReplicas else {
            return .answer(
                .retry, "GPUNodePool \(check.poolKey(for: workload.key)) does not exist or is not admitted",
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
        switch task.status.phase {
        case .succeeded:
            guard admitted.desiredReplicas >= needed else { return .change(nodes: needed) }
            return isReady(needed, of: pool)
        case .applying, .verifying:
            // The task also waits for the pool to be Ready. The pods need only the limit.
            if podsDecideNodes(of: pool), admitted.desiredReplicas >= needed { return isReady(needed, of: pool) }
            return waiting("\(needed) \(admitted.sizeUnit) of \(title(pool)) are being provisioned")
        case .denied where task.isRefused:
            // A limit on asking passes by itself, so the workload needs no person.
            let since = task.status.session?.lastProgressAt ?? now
            return since + Self.retry <= now ? .release : again(after: task)
        case .denied: return .deactivate(denial(of: task))
        case .failed, .rollingBack, .rolledBack: return again(after: task)
        case .awaitingApproval: return deactivated(task)
        case .planning, .stalled, .suspended, nil:
            let since = task.status.session?.startedAt ?? now
            return since + Self.patience <= now
                ? deactivated(task) : waiting("Interlock is evaluating the request for \(needed) \(admitted.sizeUnit)")
        }
    }

    /// Of this workload.
    var gpus: Int { pool?.status.admitted.map { workload.pods.gpus(on: $0, devices) } ?? 0 }

    /// For this workload and the others; nil if one of its own pods fits no node.
    private func neededSize(of pool: GPUNodePoolSpec) -> Int? {
        // After a change of the pool's type, the pods of an earlier workload may fit no more.
        (others.filter { [$0].size(of: pool, devices) != nil } + workload.pods).size(of: pool, devices)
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
    private func deactivated(_ task: AgentTask) -> WorkloadAction {
        let reason = task.status.needs.map { "the approval of \($0)" } ?? task.status.message ?? "a decision"
        return .deactivate("AgentTask \(task.key): \(reason)")
    }

    /// The workload stays as it is until somebody activates it.
    private func denial(of task: AgentTask) -> String {
        let reason = (task.status.message ?? "").prefix(500)
        return "AgentTask \(task.key) is denied: \(reason); activate the workload to ask again"
    }

    private func waiting(_ message: String) -> WorkloadAction {
        workload.checks[check.name]?.message == message ? .rest(.seconds(10)) : .answer(.pending, message)
    }

    /// Keeps the lease as long as the workload runs, and returns nodes that ended workloads needed.
    private var running: WorkloadAction {
        let later = WorkloadAction.rest(.seconds(60))
        // The lease has ended with its task.
        if let task, task.status.phase == .failed { return again(after: task) }
        guard let task, let pool, task.status.phase == .succeeded else { return later }
        if task.status.lease?.term?.isEnding(at: now) == true { return .renew }
        // People approved exactly this number. Asking them again for fewer would only be noise.
        guard task.status.approvals?.given.isEmpty ?? true, let own = pool.status.withoutLeases?.desiredReplicas,
            let needed = pool.status.admitted.flatMap(neededSize), isCounted(on: pool),
            needed < task.leasedNodes ?? 0
        else { return later }
        return needed > own ? .change(nodes: needed) : .release
    }

    /// A claim may have been deleted after its pods have started. Their nodes then stay.
    private func isCounted(on pool: GPUNodePool) -> Bool {
        guard let admitted = pool.status.admitted else { return false }
        return (others + workload.pods).map { $0.accelerators(on: admitted, devices) }.allSatisfy {
            $0.total > 0 || $0.unknown == nil
        }
    }

    private func title(_ pool: GPUNodePool) -> String { "GPUNodePool \(pool.metadata.name)" }
}

extension AgentTask {
    fileprivate var isRefused: Bool { status.refusal != nil && status.observedGeneration == metadata.generation }

    /// The size of the pool that it asks for.
    var leasedNodes: Int? { spec.changes.first?.spec?["replicas"]?.integerValue.map { Int(clamping: $0) } }
}
