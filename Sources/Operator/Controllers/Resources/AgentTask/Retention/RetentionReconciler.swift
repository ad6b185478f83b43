import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Providers

/// Deletes an ended task when a policy's `retention` says so, and nothing needs the task any more.
///
/// It has a queue of its own, so that thousands of old tasks delay no new one.
struct RetentionReconciler: Reconciler {
    let context: ControllerContext
    let admission: AdmissionService
    /// Whether a notification about the task with this UID may still have to be sent.
    let owesNotification: @Sendable (ObjectKey, _ uid: String) -> Bool

    /// The polling interval for conditions that clear without a change to the task.
    private static let later: Outcome = .after(.seconds(30))

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        // The process that admits has the ledgers and sends the notifications.
        guard context.role.contains(.admitting), let cached = context.cluster.tasks.store[key], cached.hasEnded,
            !cached.isBeingDeleted, let task = cached.value, let due = deletion(of: task)?.due
        else { return .done }
        let now = context.now()
        guard due <= now else { return .after(min(due - now, .seconds(86_400))) }
        guard context.cluster.notReadyReason() == nil, !isInUse(task),
            try await !task.hasRunningJob(by: context.client), await context.journal?.problem() == nil
        else { return Self.later }
        // Confirm the policy cache: a policy with a longer retention may have been written together with the cached
        // one.
        guard try await admission.knowsAllPolicies() else { return .outdatedPolicies }
        guard context.cluster.settlingPolicies(at: now) == nil else { return Self.later }
        guard let (policy, confirmed) = deletion(of: task), confirmed <= now else { return .requeue }
        guard try await !isFollowed(task) else { return Self.later }
        do {
            return try await delete(task, by: policy, now: now)
        } catch let error as ControllerError where error == .outdatedPolicies {
            return .outdatedPolicies
        }
    }

    /// Nil if the task stays until it, its agent, its namespace or a policy changes.
    private func deletion(of task: AgentTask) -> (policy: String, due: Timestamp)? {
        var request = admission.request(of: task, for: [])
        request.agent = context.cluster.agent(task.spec.agent, in: task.metadata.namespace)
        guard let (policy, time) = context.cluster.policySetNow.retention(of: task.spec, requestedAs: request),
            case .due(let due) = TaskRemoval(of: task, keptFor: time)
        else { return nil }
        return (policy, due)
    }

    private func isInUse(_ task: AgentTask) -> Bool {
        let cluster = context.cluster
        // A task with an objective takes its result from this one, so keep this one until that task has finished.
        if let objective = ProposedTask.objective(of: task.key), cluster.tasks.store[objective]?.hasEnded == false {
            return true
        }
        return isUncounted(task) || owesNotification(task.key, task.metadata.uid)
    }

    /// Whether the task with the objective is open at the API server. The cache may not show an edit that restarted it.
    private func isFollowed(_ task: AgentTask) async throws -> Bool {
        guard let key = ProposedTask.objective(of: task.key),
            let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key))
        else { return false }
        guard let objective = try? AgentTask(json: json) else { return true }
        return objective.status.phase?.isEnd != true
            || objective.status.observedGeneration != objective.metadata.generation
    }

    /// Whether a ledger still has to count one of the task's Jobs, which are deleted with it, or one of its model
    /// calls.
    private func isUncounted(_ task: AgentTask) -> Bool {
        let cluster = context.cluster
        if task.status.steps.contains(where: { $0.job != nil }),
            cluster.countedWorkloads.contains(where: {
                $0.kind == .job && $0.taskUID == task.metadata.uid && $0.endedAt == nil
            })
        {
            return true
        }
        guard let last = task.status.calls.values.flatMap(\.costs).compactMap(\.at).max() else { return false }
        return cluster.openLedgersNow.contains { $0.status.through.map { $0 <= last + .seconds(1) } ?? true }
    }

    /// Only this version of the task is deleted: an edit starts it again.
    private func delete(_ task: AgentTask, by policy: String, now: Timestamp) async throws -> Outcome {
        let write = GatedWrite.deleteTask(uid: task.metadata.uid, resourceVersion: task.metadata.resourceVersion)
        switch try await WriteGate(context: context, admission: admission).perform(write, for: task, at: now) {
        case .written:
            if let phase = task.status.phase { context.metrics.count(deleted: phase) }
            context.logger.info("deleted a finished task", metadata: ["task": "\(task.key)", "policy": "\(policy)"])
            return .done
        // A newer version of the task, or the end of the halt, reconciles it earlier.
        case .outdated, .held: return .after(.seconds(600))
        case .refused(let reason), .differs(let reason):
            context.logger.warning(
                "cannot delete a finished task", metadata: ["task": "\(task.key)", "reason": "\(reason)"])
            return .after(.seconds(600))
        }
    }
}
