import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// With several shards, one process admits changes and the others put them into effect. See
/// `docs/contributing/decisions/0013`.
extension GuardedReconciler {
    /// The work of the admitting process, which has nothing to do for an admitted spec.
    ///
    /// A spec that a task wrote is admitted again, because another process may release the task's reservation too
    /// early.
    func admitPendingSpec(of resource: Resource, now: Timestamp) async throws -> Outcome {
        var status = resource.status
        status.observedGeneration = resource.metadata.generation
        guard let pending = pendingSpec(of: resource) else { return .waitForChange }
        if let adopted = try await adoptedSpec(of: resource, now: now) {
            return try await admit(adopted, of: resource, status, now: now)
        }
        return pending == .edit ? try await judge(resource, status, now: now) : .waitForChange
    }

    /// The work of the other processes while a spec is not admitted: they keep the admitted spec in effect. They report
    /// on the new spec only if no process is admitting changes.
    func leave(
        _ resource: Resource, earlier: Resource.Status, ready: ReadyState?, now: Timestamp
    ) async throws -> Outcome {
        var status = earlier
        status.observedGeneration = resource.status.observedGeneration
        let isObserved = resource.status.observedGeneration == resource.metadata.generation
        if !isObserved, !context.hasAdmittingLeader() {
            status.set(
                ReadyState(progress: .reconciling, reason: ConditionReason.waiting, message: MissingLeader.message),
                generation: resource.metadata.generation, at: now)
        }
        guard try await writer.save(status, of: resource) != .outdated else { return .requeue }
        if !isObserved { return .after(.seconds(10)) }
        return ready?.progress == .reconciling ? .after(.seconds(30)) : .waitForChange
    }
}
