import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// With several shards, one process admits changes and others put them into effect.
extension GuardedReconciler {
    /// The part of the admitting process: it does nothing for an admitted spec.
    ///
    /// A task's spec is admitted again, because another process may release the task's reservation too early.
    func admitPendingSpec(of resource: Resource, now: Timestamp) async throws -> Outcome {
        var status = resource.status
        status.observedGeneration = resource.metadata.generation
        guard let pending = pendingSpec(of: resource) else { return .waitForChange }
        if let adopted = try await adoptedSpec(of: resource, now: now) {
            return try await admit(adopted, of: resource, status, now: now)
        }
        return pending == .edit ? try await judge(resource, status, now: now) : .waitForChange
    }

    /// The part of the other processes for a spec that is not admitted: they keep the admitted spec in effect. They
    /// write a message about the new spec only if no process admits changes.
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
