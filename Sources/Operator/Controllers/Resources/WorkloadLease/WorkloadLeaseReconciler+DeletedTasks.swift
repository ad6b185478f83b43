import Gate
import InterlockAPI
import JSON
import KubeCore
import Logging
import Planning
import Providers

/// Decides whether a lease ends with a task that the cache no longer has.
extension WorkloadLeaseReconciler {
    /// A cache that lacks a task is no reason to end anything.
    ///
    /// An agent can delete its own task unasked, so that must not stop pods whose deletion would need a person because others depend on
    /// them. Such a lease keeps its own end from then on.
    func confirmEndWithTask(of lease: inout WorkloadLease, _ reader: LeaseReader) async -> Bool {
        let key: ObjectKey = ObjectKey(namespace: lease.namespace, name: lease.task ?? "")
        do {
            if let task = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key)) {
                return task[path: "status", "grant", "id"]?.stringValue != lease.grant
            }
            guard let loss = try await lossOfEarlyEnd(of: lease, reader) else { return true }
            lease.endsWithTask = nil
            LeaseReporter(context: context).reportOwnEnd(of: lease, because: loss)
        } catch {
            context.logger.warning(
                "cannot confirm that a lease ends with its task; it keeps its own end",
                metadata: ["task": "\(key)", "error": "\(error)"])
        }
        return false
    }

    /// Nil after the notice, which has promised the end. Added replicas shrink only as far as their disruption budgets allow.
    private func lossOfEarlyEnd(of lease: WorkloadLease, _ reader: LeaseReader) async throws -> String? {
        guard lease.grant == nil, lease.ending.isCreated == true, lease.noticeAt == nil, lease.endedAt == nil,
            let live = try await reader.workload(of: lease)
        else { return nil }
        var deletion: TargetChange = TargetChange(unchanged: live)
        (deletion.operation, deletion.after) = (.delete, nil)
        deletion.targetUID = live[path: "metadata", "uid"]?.stringValue
        deletion = try await WorkloadReader(context, in: lease.namespace)
            .withNeighbors(deletion, under: context.cluster.policySetNow)
        return try context.cluster.snapshot(at: context.now()).lossOfEarlyEnd(like: deletion, in: lease.namespace)
    }
}
