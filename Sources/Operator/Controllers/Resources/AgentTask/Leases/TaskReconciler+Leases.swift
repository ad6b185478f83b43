import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

extension TaskReconciler {
    /// Follows the lease of an ended task: warns before its end, and records the end when the pools have returned the
    /// nodes.
    func followLease(of task: AgentTask, _ earlier: AgentTaskStatus, now: Timestamp) async throws -> Update {
        guard let lease = earlier.lease, lease.endedAt == nil, let term = lease.term else {
            return Update(status: earlier)
        }
        var update = Update(status: earlier)
        let hasFailed = earlier.phase == .failed || earlier.phase == .rolledBack || earlier.endsLeaseItself
        // A task that has failed can leave its workloads as they are, and their lease then runs on.
        let isOver = hasFailed && task.spec.leasesPools
        if let next = term.nextEvent(after: now), !isOver {
            update.status.conditions.mark(
                ConditionType.leaseEnding, reason: ConditionReason.leaseEnding,
                message: term.isEnding(at: now)
                    ? "the lease ends at \(term.until); edit spec.lease to request more time" : nil,
                generation: task.metadata.generation, at: now)
            update.outcome = .after(max(next - now, .zero))
            return update
        }
        let workloads: [WorkloadLease] = context.cluster.workloadLeases.filter {
            $0.namespace == task.key.namespace && $0.task == task.key.name
        }
        guard workloads.allSatisfy({ $0.endedAt != nil }) else {
            return Update(status: earlier, outcome: .after(.seconds(5)))
        }
        let targets = self.targets(of: task)
        for change in task.spec.changes where change.target.kind == .gpuNodePool {
            let pool = try await targets.livePool(change.target)
            guard pool?.status.activeLeases.contains(where: { $0.taskUID == task.metadata.uid }) != true else {
                update.outcome = .after(.seconds(5))
                return update
            }
        }
        update.status.lease?.endedAt = now
        update.status.conditions.remove(ConditionType.leaseEnding)
        if earlier.phase == .succeeded {
            let kept: [String] = workloads.filter { $0.isForeign == true }.map { "\($0.kind.name) \($0.name)" }
            let remark: String = kept.isEmpty ? "" : "; taken over and left running: \(kept.joined(separator: ", "))"
            update.status.enter(
                .succeeded,
                message: "all changes were applied, and the lease ended at \(min(term.until, now))\(remark)",
                generation: task.metadata.generation, at: now)
        }
        return update
    }
}
