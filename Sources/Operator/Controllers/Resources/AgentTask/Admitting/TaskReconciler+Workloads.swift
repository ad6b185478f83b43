import Gate
import InterlockAPI
import KubeCore
import Planning

extension TaskReconciler {
    /// Makes a request wait if another task is scaling up one of its workloads. Otherwise refreshes the ledger's
    /// workloads in its namespace.
    func withWorkloads(_ planning: TaskPlanning) async throws -> TaskPlanning {
        let kinds = context.cluster.policySetNow.workloadKinds
        guard case .request(let request, _) = planning, request.changes.contains(where: { kinds.mayRunPods($0.kind) })
        else { return planning }
        if let other = ledgers.task(raising: request) {
            return .waiting(
                "AgentTask \(other.name) is changing \(other.workload); this task is waiting for it to finish")
        }
        // A preview writes nothing.
        if marksTargets { try await ledgers.followWorkloads(in: request.namespace) }
        return planning
    }

    /// The names that the Jobs of a task have, or will get.
    func jobNames(of task: AgentTask, _ status: AgentTaskStatus) -> [String: String] {
        var names: [String: String] = [:]
        for change in task.spec.allChanges where change.operation == .run {
            names[change.name] =
                status.steps.first { $0.name == change.name }?.job?.name
                ?? TargetAccess.jobName(of: change, task: task.metadata.uid, session: status.session?.id ?? "")
        }
        return names
    }
}
