import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Planning
import Providers

/// Keeps the admitted spec of an object in effect, and asks the gate if the object's own spec differs from it. See
/// `docs/contributing/decisions/0005`.
struct GuardedReconciler<Actuating: Actuator>: Reconciler {
    typealias Resource = Actuating.Resource

    let context: ControllerContext
    let approvals: ApprovalVerifier
    let pipeline: AdmissionPipeline
    let informer: Informer<Resource>
    let actuator: Actuating

    var admission: AdmissionService { pipeline.admission }
    var writer: GuardedStatusWriter<Actuating> { GuardedStatusWriter(admission: admission, actuator: actuator) }

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        let found = informer.store[key]
        if context.isAhead(of: found, key) { return .outdatedCache }
        guard let cached = found else { return .done }
        switch cached.content {
        case .failure(let failure):
            guard context.role.contains(.carryingOut) else { return .waitForChange }
            try await context.reportUndecodable(Resource.kind, key: key, failure: failure)
            return .waitForChange
        case .success(let resource):
            do {
                return resource.metadata.isBeingDeleted
                    ? try await actuator.finalize(resource) : try await advance(resource)
            } catch let error as ControllerError where error == .outdatedPolicies {
                return .outdatedPolicies
            } catch let error as ControllerError where error.isOutdatedRead {
                return .requeue
            }
        }
    }

    private func advance(_ resource: Resource) async throws -> Outcome {
        let now = context.now()
        if resource.status.admitted == nil, resource.metadata.annotations[RestoreKey.restoredFrom] != nil {
            return try await writer.wait(
                "waiting for its status from a backup; run interlock restore again, or remove the annotation \(RestoreKey.restoredFrom)",
                reason: ConditionReason.waiting, for: .seconds(5), resource, earlier: resource.status, now: now)
        }
        if let outcome = try await actuator.advanceLeases(of: resource, now: now) { return outcome }
        if context.role == .admitting { return try await admitPendingSpec(of: resource, now: now) }
        var status = resource.status
        status.observedGeneration = resource.metadata.generation
        // The previous spec is about to be replaced, so skip reading its provider.
        if let source = justWrittenSpec(of: resource, now: now) {
            return try await adopt(resource, status, by: source, now: now)
        }
        var ready: ReadyState?
        var failure: Status?
        if let admitted = status.admitted {
            markBounds(admitted, of: resource, &status, now: now)
            do {
                ready = try await actuator.apply(admitted, of: resource, &status)
            } catch let error as Status {
                failure = error
                ready = ReadyState(
                    progress: .reconciling, reason: ConditionReason.failed,
                    message:
                        "the API server refused to apply the admitted spec, and the controller will retry: \(error)")
            }
        }
        let nextReview = await writer.breakGlass.review(of: resource, .editor, &status, now: now)
        var outcome = try await compare(resource, status: status, ready: ready, now: now)
        for delay in [nextReview, ready?.retry, actuator.nextEvent(of: resource, after: now)] {
            if let delay { outcome = outcome.atLatest(after: delay) }
        }
        // The status shows the error, and the queue's back-off decides when to try again.
        if let failure { throw failure }
        return outcome
    }

    /// Asks the gate if the spec is not admitted.
    private func compare(
        _ resource: Resource, status: Resource.Status, ready: ReadyState?, now: Timestamp
    ) async throws -> Outcome {
        let pending = pendingSpec(of: resource)
        guard context.role.contains(.admitting) else {
            return pending == .edit
                ? try await leave(resource, earlier: status, ready: ready, now: now)
                : try await settle(resource, earlier: status, ready: ready, now: now)
        }
        if pending != nil, let adopted = try await adoptedSpec(of: resource, now: now) {
            // No budget is reserved for a rollback, so it needs its own admission.
            if adopted.isRollback { return try await admit(adopted, of: resource, status, now: now) }
            if let message = denial(of: adopted, at: now) {
                return try await waitForHalt(resource, earlier: status, message: message, now: now)
            }
            return try await adopt(resource, status, by: adopted.source, now: now)
        }
        guard pending == .edit else { return try await settle(resource, earlier: status, ready: ready, now: now) }
        return try await judge(resource, status, now: now)
    }

    /// A spec that is not admitted.
    enum PendingSpec {
        /// The spec differs from the admitted one.
        case edit
        /// The spec is admitted, but Interlock has scaled the pool down, and a task is requesting the nodes again.
        case scaledDownNodes
    }

    func pendingSpec(of resource: Resource) -> PendingSpec? {
        if resource.status.baseDigest != SpecDigest.of(resource.spec) { return .edit }
        guard resource.status.isScaledDown, let key = TaskAdoption.claimedTask(of: resource.metadata),
            context.cluster.tasks.store[key]?.phase == .applying
        else { return nil }
        return .scaledDownNodes
    }

    /// Records that the whole spec is admitted.
    private func settle(
        _ resource: Resource, earlier: Resource.Status, ready: ReadyState?, now: Timestamp
    ) async throws -> Outcome {
        var status = earlier
        markSettled(&status, of: resource, ready: ready, now: now)
        let written = try await writer.save(status, of: resource)
        return written == .outdated ? .requeue : (ready?.progress == .reconciling ? .after(.seconds(30)) : .done)
    }

    func markSettled(_ status: inout Resource.Status, of resource: Resource, ready: ReadyState?, now: Timestamp) {
        status.withdrawPlan()
        // Store the proof for the current admission policies, so that the editors of later changes can be verified.
        status.remember(approvals.provenance(of: resource, .editor, resource.status.approvals).proof)
        status.admittedBy?.generation = resource.metadata.generation
        if let ready { status.set(ready, generation: resource.metadata.generation, at: now) }
    }
}
